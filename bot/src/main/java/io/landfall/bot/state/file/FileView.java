package io.landfall.bot.state.file;

import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.totals.verdict.RunVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a page shows of a generation of a file.
 *
 * @param file the generation
 * @param known what this is made of
 * @param since when its work ended, or else when it began
 * @param dataset what people call its dataset
 * @param sender whose it is; empty if unknown
 * @param bytes its length; 0 if unknown
 * @param rows its rows; none if they are not known yet
 * @param message why it is so, as the job says it; may be empty
 * @param stages stages that are behind it
 * @param rejects why rows were rejected, the most frequent rule first
 * @param firstRejects the first rejected rows
 * @param content SHA-256 of the file; empty if unknown
 * @param contract version of the contract that it was sealed under; empty if it is not sealed
 * @param notes what its sender should know beside its statement
 * @param unusual why it looks unusual
 * @param reading how it was read
 * @param runVerdict of a sealed run, or of another file that had limits
 * @param isOutdated whether its verdict or looked-up values may differ when it is processed again
 */
public record FileView(
        FileRef file,
        FileState known,
        String dataset,
        TextColumns textColumns,
        String sender,
        ShownState state,
        Optional<Instant> since,
        long bytes,
        RowCounts rows,
        Message message,
        List<Reached> stages,
        List<Rejects> rejects,
        List<RejectedLine> firstRejects,
        String content,
        String contract,
        List<Message> notes,
        List<Message> unusual,
        FileReading reading,
        Optional<RunVerdict> runVerdict,
        Optional<DatasetContract> inForce,
        boolean isOutdated) {

    /** A stage and when it was done; its name is a key of the pages' texts. */
    public record Reached(String stage, Instant at) {}

    /** A rule and how many rows broke it first. */
    public record Rejects(String column, String rule, long rows) {}

    public static FileView of(FileState state, Datasets datasets) {
        return new FileView(
                state.file(),
                state,
                datasets.title(state.file().dataset()),
                TextColumns.of(datasets.contract(state.file().dataset())),
                state.sender()
                        .map(datasets.senders(state.file().dataset())::nameOf)
                        .orElse(""),
                ShownState.of(state),
                state.since(),
                state.length().orElse(0L),
                state.rows().orElse(RowCounts.NONE),
                message(state),
                Stream.of(FileStage.values())
                        .flatMap(stage ->
                                state.time(stage.reachedBy()).stream().map(at -> new Reached(stage.done(), at)))
                        .toList(),
                state.rejects().entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                        .map(rule -> rejects(
                                rule.getKey(),
                                datasets.columnTitles(state.file().dataset()),
                                rule.getValue()))
                        .toList(),
                state.firstRejects(),
                state.landed().map(EventData.FileLanded::sha256).orElse(""),
                state.sealed().map(EventData.FileSealed::contractVersion).orElse(""),
                state.notesBesideStatement().stream()
                        .filter(note -> !Unusual.isReason(note))
                        .toList(),
                reasons(state),
                state.reading().orElse(new FileReading(List.of(), false)),
                state.runVerdict()
                        .or(() -> datasets.contract(state.file().dataset())
                                .filter(Datasets::hasRuns)
                                .map(any -> RunVerdict.NO_LIMITS))
                        .filter(any -> state.is(FileStatus.COUNTS, FileStatus.AMBER, FileStatus.REPLACED)
                                && state.validated().isPresent()),
                datasets.contract(state.file().dataset()),
                state.kept().filter(kept -> datasets.isOutdated(kept.version())).isPresent());
    }

    /** The verdict of a run, with the reader's names of the columns. */
    public RunVerdict verdictFor(Texts texts) {
        RunVerdict found = runVerdict.orElseThrow();
        return inForce.map(known -> found.labelled(known, texts.language())).orElse(found);
    }

    public boolean is(FileStatus... any) {
        return known.is(any);
    }

    public boolean counts() {
        return is(FileStatus.COUNTS, FileStatus.AMBER);
    }

    /** The generation that its rows name; after a rename, one of another file. */
    public FileRef stored() {
        return known.kept().map(kept -> kept.version().stored().file()).orElse(file);
    }

    /** The version that replaced it, or that has its content under another name. */
    public Optional<Verdict.Other> other() {
        return known.verdict().flatMap(Verdict::other);
    }

    /** Whether its rows count although it has left the folder. */
    public boolean isGone() {
        return known.verdict().filter(Verdict::gone).isPresent();
    }

    /** Whether some of its rows count, and other files have displaced the rest. */
    public boolean countsInPart() {
        return known.countingRows() > 0 && known.countingRows() < rows.stored();
    }

    /** Its state in words. */
    public String label(Texts texts) {
        return texts.get(known.returned().isPresent() ? "return.state" : "state." + state.word());
    }

    /** Whether it counts unconfirmed, although a whole column of its numbers is many times larger or smaller than usual. */
    public boolean countsInOtherScale() {
        return is(FileStatus.AMBER)
                && unusual.stream().map(Message::code).anyMatch(List.of("unusual.larger", "unusual.smaller")::contains);
    }

    /** Whether it failed only for the number of its rejected rows, which can be corrected. */
    public boolean hasTooManyRejects() {
        return is(FileStatus.FAILED) && known.failedAs(FailureKind.TOO_MANY_REJECTED);
    }

    /** What is different from the version before, in words. */
    public String changes(FileView before, Texts texts) {
        if (is(FileStatus.WITHDRAWN)) {
            return "";
        }
        List<String> changes = new ArrayList<>();
        if (!content.isEmpty() && !before.content.isEmpty() && !content.equals(before.content)) {
            changes.add(texts.get("changed.content"));
        }
        if (!contract.isEmpty() && !before.contract.isEmpty() && !contract.equals(before.contract)) {
            changes.add(texts.get("changed.contract", contract, before.contract));
        }
        long more = rows.stored() - before.rows.stored();
        if (!contract.isEmpty() && !before.contract.isEmpty() && more != 0) {
            changes.add(texts.get(more > 0 ? "changed.more" : "changed.fewer", Math.abs(more)));
        }
        return changes.isEmpty() ? texts.get("changed.nothing") : String.join(", ", changes);
    }

    private static Rejects rejects(String key, UnaryOperator<String> titles, long rows) {
        int colon = key.lastIndexOf(':');
        return new Rejects(titles.apply(key.substring(0, Math.max(0, colon))), key.substring(colon + 1), rows);
    }

    private static Message message(FileState state) {
        return state.withdrawn()
                .map(EventData.FileWithdrawn::coded)
                .or(() -> state.returned().map(how -> Message.text(how.comment())))
                .or(() -> state.doubt().map(Doubt::text))
                .or(() -> state.failed()
                        .filter(any -> state.verdict().isEmpty() || state.is(FileStatus.FAILED, FileStatus.WAITS))
                        .map(EventData.FileFailed::coded))
                .or(() -> state.corrected().map(corrected -> Message.all(corrected.codedNotes())))
                .or(() -> state.waitsFor().filter(any -> state.waitEnd().isEmpty()))
                .orElseGet(() -> state.is(FileStatus.AMBER) ? Message.all(reasons(state)) : Message.NONE);
    }

    private static List<Message> reasons(FileState state) {
        return state.notes().stream().filter(Unusual::isReason).toList();
    }
}
