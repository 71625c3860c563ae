package io.landfall.bot;

import io.landfall.contract.answer.Replacing;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.text.SecretCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Offices that have links, and the events of their files. */
final class LinkedOffices {
    static final String SOUTH = "Юг";

    final Offices offices;

    LinkedOffices(Offices offices) throws InterruptedException {
        this.offices = offices;
        offices.look();
    }

    /** Gives a sender a link by the command; returns its path. */
    String link(String sender) {
        SecretCode code = SecretCode.random();
        command("link", Map.of("dataset", Offices.DATASET, "sender", sender, "codeSha256", code.sha256()));
        return "/send/" + code.text();
    }

    void revoke(String sender) {
        command("unlink", Map.of("dataset", Offices.DATASET, "sender", sender));
    }

    private void command(String verb, Map<String, String> arguments) {
        offices.lone.job.take(new StageEvent(
                UUID.randomUUID().toString(),
                Offices.DATASET,
                StageEvent.BOT,
                offices.lone.clock.instant(),
                0,
                new Command(verb, arguments, "test")));
    }

    /** A file with seven stored rows, and a rejected one for each amount. */
    FileRef sealed(FileRef file, String sender, List<Message> notes, String... amounts) {
        RowCounts rows = new RowCounts(7L + amounts.length, 7, amounts.length, 0);
        take(
                file,
                new EventData.FileValidated(
                        file,
                        rows,
                        Map.of(),
                        List.of(),
                        Message.inEnglish(notes),
                        notes,
                        Optional.empty(),
                        Optional.of(sender).filter(name -> !name.isEmpty())));
        take(file, new EventData.FileSealed(file, rows, "1.0.0", "ledger/x.json", List.of(), List.of()));
        offices.hdfs.write(
                Layout.rejects(file.dataset(), file.fileId()),
                new RejectedRows(
                        file,
                        List.of("day", "amount"),
                        IntStream.range(0, amounts.length)
                                .mapToObj(n -> new RejectedRows.Row(
                                        n + 1L,
                                        n + 2L,
                                        Message.text(amounts[n] + " is no number"),
                                        List.of(1),
                                        List.of("2026-02-03", amounts[n])))
                                .toList(),
                        amounts.length));
        offices.hdfs.write(
                Layout.rejectsWorkbook(file.dataset(), file.fileId()), "workbook with " + String.join(" ", amounts));
        return file;
    }

    FileRef failed(String name, String sender, String reason, Message why) {
        return failed(name, sender, reason, why, Optional.empty());
    }

    private FileRef failed(String name, String sender, String reason, Message why, Optional<Question> question) {
        FileRef file = TestEvents.file(name);
        take(
                file,
                new EventData.FileFailed(
                        file, "landing", reason, why.english(), why, question, Optional.empty(), Optional.of(sender)));
        return file;
    }

    /** The text is also in the rows of the first answer. */
    FileRef asks(String name, String sender, Question.Kind kind, String scope, String text) {
        return failed(
                name,
                sender,
                Question.REASON,
                Message.text(text),
                Optional.of(new Question(
                        kind,
                        "",
                        scope,
                        Message.text(text),
                        List.of(
                                new Question.Choice(
                                        "yes", Message.text("yes"), List.of("note"), List.of(List.of(text))),
                                new Question.Choice(Question.REFUSE, Message.of("question.refuse"))))));
    }

    FileRef asks(String name, String sender, Question question) {
        return failed(name, sender, Question.REASON, question.text(), Optional.of(question));
    }

    static FileRef next(FileRef file) {
        return new FileRef(file.dataset(), file.fileId(), file.generation() + 1, file.name());
    }

    /** The scope of the question whether some file replaces this one. */
    static String replacing(FileRef other) {
        return Replacing.scope("0".repeat(16), new Replacing.Content(other.fileId(), "a".repeat(64)));
    }

    static List<String> inbox(Path folder) throws IOException {
        Path inbox = Files.createDirectories(folder.resolve("inbox").resolve(Offices.DATASET));
        try (Stream<Path> folders = Files.list(inbox)) {
            // Only names are read, since a part of an upload may vanish meanwhile.
            return folders.flatMap(each -> Stream.of(
                                    Objects.requireNonNullElse(each.toFile().list(), new String[] {""}))
                            .map(name -> each.getFileName() + "/" + name))
                    .sorted()
                    .toList();
        }
    }

    private void take(FileRef file, EventData data) {
        offices.lone.job.take(StageEvent.ofFile(file, offices.lone.clock.instant(), data));
    }
}
