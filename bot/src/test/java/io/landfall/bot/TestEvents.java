package io.landfall.bot;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.totals.verdict.RunVerdict;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The events of a file as the streaming job publishes them. */
public final class TestEvents {
    public static final Instant BEGIN = Instant.parse("2026-03-01T11:59:00Z");
    public static final RowCounts ROWS = new RowCounts(2922, 2918, 4, 0);

    private static final List<EventData.Dataset> DATASETS = ContractReader.readFolder(Path.of("../datasets")).stream()
            .map(contract -> new EventData.Dataset(contract.dataset(), contract.title()))
            .toList();

    private TestEvents() {}

    /** Lets a bot that starts on this database know the datasets of the project. */
    static void keepDatasets(Database database) {
        StageEvent event = new StageEvent(
                "datasets-1", "datasets", StageEvent.FLINK_JOB, BEGIN, 0, new EventData.DatasetsChanged(1, DATASETS));
        Datasets known = new Datasets(database);
        database.inTransaction(transaction -> {
            known.react(transaction, event);
            return true;
        });
    }

    public static FileRef file(String name) {
        return new FileRef("climate-daily", FileRef.idOf("climate-daily", name), 1, name);
    }

    public static StageEvent arrived(FileRef file) {
        return StageEvent.ofFile(file, BEGIN, arrival(ArrivalState.WHOLE, file, Optional.empty()));
    }

    public static StageEvent waiting(FileRef file, long second, String reason) {
        return StageEvent.ofFile(
                file,
                BEGIN.minusSeconds(30).plusSeconds(second),
                arrival(ArrivalState.WAITING, file, Optional.of(reason)));
    }

    private static EventData arrival(ArrivalState state, FileRef file, Optional<String> waitingFor) {
        return new EventData.FileArrived(file, 48_977, BEGIN.minusSeconds(60), state, waitingFor);
    }

    public static StageEvent landed(FileRef file) {
        return StageEvent.ofFile(
                file,
                BEGIN.plusMillis(400),
                new EventData.FileLanded(file, 48_977, "ab".repeat(32), "raw/climate-daily/2026-03-01/x", 8));
    }

    public static StageEvent progress(FileRef file, int done, long rows) {
        StageEvent event =
                StageEvent.ofFile(file, BEGIN.plusMillis(500L + done), new EventData.FileProgress(file, done, 8, rows));
        return new StageEvent(
                event.id() + "-" + done, event.key(), event.source(), event.time(), event.sequence(), event.data());
    }

    public static StageEvent validated(FileRef file) {
        return StageEvent.ofFile(
                file,
                BEGIN.plusSeconds(1),
                new EventData.FileValidated(
                        file,
                        ROWS,
                        Map.of("precipitation:minimum", 3L, ":columns", 1L),
                        List.of(
                                new RejectedLine(18, "'Rain': -1 is less than the minimum 0"),
                                new RejectedLine(40, "the row has 5 fields, the header has 6")),
                        List.of()));
    }

    /** The events of a stored run with a verdict. */
    public static List<StageEvent> judged(FileRef file, RunVerdict verdict) {
        List<Message> notes = List.of(verdict.note());
        EventData validated = new EventData.FileValidated(
                file, ROWS, Map.of(), List.of(), Message.inEnglish(notes), notes, Optional.empty());
        return List.of(arrived(file), StageEvent.ofFile(file, BEGIN.plusSeconds(1), validated), sealed(file));
    }

    public static StageEvent preprocessed(FileRef file) {
        return StageEvent.ofFile(
                file, BEGIN.plusMillis(1100), new EventData.FilePreprocessed(file, 2918, 0, List.of("scale")));
    }

    public static StageEvent sealed(FileRef file) {
        return StageEvent.ofFile(
                file,
                BEGIN.plusMillis(2400),
                new EventData.FileSealed(
                        file,
                        ROWS,
                        "1.0.0",
                        "ledger/climate-daily/" + file.key() + ".json",
                        List.of("curated/a.parquet"),
                        List.of()));
    }

    public static StageEvent cleared(FileRef file, String action, String detail) {
        return StageEvent.ofFile(file, BEGIN.plusSeconds(3), new EventData.FileCleared(file, action, detail));
    }

    public static StageEvent failed(FileRef file, String reason, String message) {
        return StageEvent.ofFile(
                file, BEGIN.plusMillis(700), new EventData.FileFailed(file, "landing", reason, message));
    }

    public static StageEvent failed(FileRef file, String message) {
        return StageEvent.ofFile(
                file, BEGIN.plusMillis(700), new EventData.FileFailed(file, "validation", "missing-columns", message));
    }

    /** All stages of a file that goes well. */
    public static List<StageEvent> wholeWay(FileRef file) {
        return List.of(
                arrived(file),
                landed(file),
                progress(file, 3, 1200),
                validated(file),
                preprocessed(file),
                sealed(file));
    }

    public static StageEvent ready(
            Optional<FileRef> file, List<EventData.Document> documents, Optional<String> commandId) {
        return report(new EventData.ReportReady(
                "climate-daily-r1",
                "climate-daily",
                "climate-summary",
                file,
                LocalDate.of(2012, 1, 1),
                LocalDate.of(2012, 12, 31),
                "Climate summary 2012",
                "Climate summary 2012",
                1,
                documents,
                commandId));
    }

    /** A document that does not exist. */
    public static EventData.Document document(String kind) {
        return new EventData.Document(kind, "climate-daily/report." + kind, 1, "00");
    }

    public static StageEvent report(EventData data) {
        EventType type = EventType.of(data);
        return new StageEvent(
                "report-" + type.word(),
                "climate-daily",
                StageEvent.REPORT_JOB,
                BEGIN.plusSeconds(9),
                type.sequence(),
                data);
    }

    /** All that may happen within a minute: several generations of files, and each type of event at least once. */
    public static List<StageEvent> ofEveryType(String reportCommand, String jobCommand) {
        FileRef first = file("a.csv");
        FileRef second = new FileRef(first.dataset(), first.fileId(), 2, first.name());
        FileRef third = new FileRef(first.dataset(), first.fileId(), 3, first.name());
        List<StageEvent> events = new ArrayList<>(wholeWay(first));
        events.add(cleared(first, "archived", "archive/a.csv"));
        events.add(waiting(second, 40, "its companion"));
        events.addAll(wholeWay(third));
        events.addAll(List.of(arrived(file("b.csv")), failed(file("b.csv"), "the column date is missing")));
        FileRef corrections = file("climate-daily.rejects.csv");
        events.add(StageEvent.ofFile(
                corrections, BEGIN, new EventData.FileCorrected(corrections, List.of("2 rows corrected in a.csv"))));
        FileRef withdrawn = file("c.csv");
        events.addAll(wholeWay(withdrawn));
        events.add(withdrawn(withdrawn));
        events.add(ready(Optional.of(first), List.of(), Optional.empty()));
        events.add(ready(Optional.empty(), List.of(), Optional.of(reportCommand)));
        events.add(report(new EventData.ReportFailed(
                "climate-daily-r2", "climate-daily", Optional.empty(), "no rows", Optional.empty())));
        events.add(report(new EventData.ReportDelivered("climate-daily-r1", "climate-daily", "telegram", "1001")));
        for (EventData.MountState state : EventData.MountState.values()) {
            events.add(event(events.size(), new EventData.MountChanged("var/inbox", state, "seen")));
        }
        for (EventData.ServiceState state : EventData.ServiceState.values()) {
            events.add(event(events.size(), new EventData.ServiceChanged("report", state, "see its log")));
        }
        events.add(event(
                events.size(),
                new EventData.DatasetsChanged(2, List.of(new EventData.Dataset("climate-daily", "Climate")))));
        events.add(event(events.size(), new EventData.Command("pause", Map.of(), "cli")));
        events.add(answer(events.size(), "cli-1", "pause"));
        events.add(answer(events.size(), "cli-2", "resume"));
        events.add(answer(events.size(), jobCommand, "verify"));
        for (DeploymentStep step : List.of(DeploymentStep.REQUESTED, DeploymentStep.RUNNING, DeploymentStep.KEPT)) {
            events.add(step(events.size(), "cli-3", step));
        }
        events.add(step(events.size(), "cli-4", DeploymentStep.RETURNED));
        return events;
    }

    /** The file was withdrawn by its second generation. */
    public static StageEvent withdrawn(FileRef file) {
        FileRef second = new FileRef(file.dataset(), file.fileId(), 2, file.name());
        return StageEvent.ofFile(
                second,
                BEGIN.plusSeconds(60),
                new EventData.FileWithdrawn(second, "withdrawn by telegram:4711: it holds names", BEGIN));
    }

    private static StageEvent answer(int second, String commandId, String verb) {
        return event(
                second,
                new EventData.CommandResult(
                        commandId, EventData.Outcome.DONE, "done", Optional.of(verb), Optional.of("climate-daily")));
    }

    private static StageEvent step(int second, String commandId, DeploymentStep step) {
        return event(
                second,
                new EventData.RedeployStep(
                        commandId, "redeploy", step, "b", 2, "a", 2, Optional.empty(), Optional.empty(), 1_000));
    }

    private static StageEvent event(int second, EventData data) {
        EventType type = EventType.of(data);
        return new StageEvent(
                type.word() + "-" + second,
                "key",
                StageEvent.FLINK_JOB,
                BEGIN.plusSeconds(second),
                type.sequence(),
                data);
    }

    /** The file waits until someone says how its dates begin. */
    public static StageEvent asks(FileRef file) {
        List<String> columns = List.of("Station", "Rain, mm", "Wind", "Day");
        Question question = new Question(
                Question.Kind.DATE_ORDER,
                "day",
                "1f",
                Message.text("how does 01/02/2026 begin?"),
                List.of(
                        new Question.Choice(
                                "DMY",
                                Message.text("with the day"),
                                columns,
                                List.of(
                                        List.of("<b>A1", "3.5", "NW", "2026-02-01"),
                                        List.of("A2", "0", "W", "2026-02-03"))),
                        new Question.Choice(
                                "MDY",
                                Message.text("with the month"),
                                columns,
                                List.of(
                                        List.of("<b>A1", "3.5", "NW", "2026-01-02"),
                                        List.of("A2", "0", "W", "2026-03-02"))),
                        new Question.Choice(Question.REFUSE, Message.text("refuse the file"))));
        return asks(file, question);
    }

    static StageEvent asks(FileRef file, Question question) {
        return StageEvent.ofFile(
                file,
                BEGIN.plusMillis(700),
                new EventData.FileFailed(
                        file,
                        "landing",
                        Question.REASON,
                        question.text().english(),
                        question.text(),
                        Optional.of(question),
                        Optional.empty()));
    }

    /** A question whose answers show nine columns, with long texts. */
    public static StageEvent asksWithWideRows(FileRef file, boolean isDifference) {
        List<String> columns = List.of(
                "День",
                "Номер накладной",
                "Код",
                "Наименование",
                "Количество",
                "Тариф",
                "Стоимость",
                "Примечание",
                "Способ оплаты");
        List<List<String>> rows = List.of(List.of(
                "2026-02-01",
                "НК-104233",
                "004512",
                "Перевозка сборного груза по области",
                "12 → 14",
                "12400.50",
                "173607.00",
                "разгрузка силами получателя, вход со двора",
                "по счёту"));
        return asks(
                file,
                new Question(
                        isDifference ? Question.Kind.REPLACES : Question.Kind.DATE_ORDER,
                        "",
                        file.fileId(),
                        Message.text("which rows are right?"),
                        List.of(
                                new Question.Choice(Replacing.REPLACE, Message.text("these"), columns, rows),
                                new Question.Choice(Replacing.ADD, Message.text("those"), columns, rows))));
    }

    public static StageEvent mount(String id, EventData.MountState state, int second) {
        return new StageEvent(
                id,
                "var/inbox",
                StageEvent.FLINK_JOB,
                BEGIN.plusSeconds(second),
                0,
                new EventData.MountChanged("var/inbox", state, "seen"));
    }
}
