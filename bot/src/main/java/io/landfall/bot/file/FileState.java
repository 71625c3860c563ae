package io.landfall.bot.file;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of one generation of a file: the data of its events. Each is stored once and never changes
 * back, so events may come in any order and any number of times and always give the same state.
 *
 * @param times when each kind of event happened; a file that waits has not arrived
 * @param waiting what it waited for last
 * @param wentOnAs the generation that it got in the end, if another was expected while it waited
 */
@JsonAutoDetect(isGetterVisibility = JsonAutoDetect.Visibility.NONE) // only the components are stored
public record FileState(
        FileRef file,
        Map<EventType, Instant> times,
        Optional<Waiting> waiting,
        Optional<Integer> wentOnAs,
        Optional<EventData.FileArrived> arrived,
        Optional<EventData.FileLanded> landed,
        Optional<EventData.FileProgress> progress,
        Optional<EventData.FileValidated> validated,
        Optional<EventData.FilePreprocessed> preprocessed,
        Optional<EventData.FileSealed> sealed,
        Optional<EventData.FileCleared> cleared,
        Optional<EventData.FileFailed> failed,
        Optional<EventData.FileCorrected> corrected,
        Optional<EventData.FileWithdrawn> withdrawn,
        Optional<ReportNews> report) {

    /** Its rows count. */
    static final String SEALED = "SEALED";

    /** It can't be processed. */
    static final String FAILED = "FAILED";

    /** Its content is stored already. */
    static final String SKIPPED = "SKIPPED";

    /** It corrected rows of other files. */
    static final String CORRECTED = "CORRECTED";

    /** It should not have come. */
    static final String WITHDRAWN = "WITHDRAWN";

    /** It waits to be taken. */
    static final String WAITING = "WAITING";

    /** It waits for an answer. */
    static final String ASKING = "ASKING";

    /** It waited, and no longer does. */
    static final String WAIT_ENDED = "WAIT_ENDED";

    /** It was taken as another generation. */
    static final String WENT_ON = "WENT_ON";

    private static final String DUPLICATE = "duplicate";
    private static final Comparator<Waiting> LATEST = Comparator.comparing(Waiting::since)
            .thenComparing(seen -> seen.reason().english());

    public FileState {
        times = Map.copyOf(times);
    }

    /**
     * What a file waits for.
     *
     * @param since when this was seen
     * @param reason what is missing
     * @param end why it no longer waits, if there is no event for that
     */
    public record Waiting(Instant since, Message reason, Optional<WaitEnd> end) {}

    /**
     * What became of the file's report.
     *
     * @param made whether it is there
     * @param message its title, or why there is none
     */
    public record ReportNews(boolean made, Message message) {
        public ReportNews { // a title is a user's text, also where 1.0 stored it
            message = made ? Message.text(message.english()) : message;
        }
    }

    /** Nothing is known yet. */
    public static FileState of(FileRef file) {
        return new FileState(
                file,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The file that an event is about, if it is about one. */
    public static Optional<FileRef> subject(EventData data) {
        if (data instanceof EventData.FileArrived event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileLanded event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileProgress event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileValidated event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FilePreprocessed event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileSealed event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileCleared event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileFailed event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileCorrected event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.FileWithdrawn event) {
            return Optional.of(event.file());
        } else if (data instanceof EventData.ReportReady event) {
            return event.file();
        } else if (data instanceof EventData.ReportFailed event) {
            return event.file();
        }
        return Optional.empty();
    }

    /** The state after an event. */
    public FileState apply(StageEvent event) {
        EventData data = event.data();
        if (isErased()) {
            return this;
        }
        if (data instanceof EventData.FileArrived seen && seen.state() == EventData.ArrivalState.WAITING) {
            return waiting(new Waiting(event.time(), seen.coded(), Optional.empty()));
        }
        Map<EventType, Instant> known = new EnumMap<>(EventType.class);
        known.putAll(times);
        known.putIfAbsent(event.type(), event.time());
        return new FileState(
                file,
                known,
                waiting,
                wentOnAs,
                first(arrived, data, EventData.FileArrived.class),
                first(landed, data, EventData.FileLanded.class),
                furthest(data),
                first(validated, data, EventData.FileValidated.class),
                first(preprocessed, data, EventData.FilePreprocessed.class),
                first(sealed, data, EventData.FileSealed.class).map(FileState::withoutParts),
                first(cleared, data, EventData.FileCleared.class),
                first(failed, data, EventData.FileFailed.class),
                first(corrected, data, EventData.FileCorrected.class),
                first(withdrawn, data, EventData.FileWithdrawn.class),
                news(data));
    }

    /** The state if the file waited, and what it waits for now is this or what was seen later. */
    private FileState waiting(Waiting seen) {
        boolean isNews =
                waiting.filter(known -> LATEST.compare(known, seen) >= 0).isEmpty();
        return with(isNews ? Optional.of(seen) : waiting, wentOnAs);
    }

    /**
     * The state when another generation of the file is known: a file that waited and was taken as that one afterwards
     * went on as that one; a newer generation may withdraw this one.
     */
    public FileState beside(FileState other) {
        if (isErased()) {
            return this;
        }
        if (other.withdrawn.isPresent() && other.withdrawn.get().file().generation() > file.generation()) {
            return withdrawn(other.withdrawn);
        }
        if (openQuestion().isPresent() && other.file().generation() > file.generation() && !other.times.isEmpty()) {
            return with(waiting, Optional.of(other.file().generation()));
        }
        if (isUnusual()
                && other.file().generation() > wentOnAs.orElse(file.generation())
                && other.rows().isPresent()) {
            return with(waiting, Optional.of(other.file().generation()));
        }
        boolean isTaken = waiting.isPresent()
                && other.time(EventType.FILE_ARRIVED)
                        .filter(taken -> !taken.isBefore(waiting.get().since()))
                        .isPresent()
                && wentOnAs.filter(known -> known >= other.file().generation()).isEmpty();
        return isTaken ? with(waiting, Optional.of(other.file().generation())) : this;
    }

    /** Whether a newer generation withdrew it: nothing more is taken up then. */
    private boolean isErased() {
        return withdrawn
                .filter(by -> by.file().generation() > file.generation())
                .isPresent();
    }

    /** The state without anything that was read from the file, but for the numbers of rows. */
    private FileState withdrawn(Optional<EventData.FileWithdrawn> by) {
        return new FileState(
                file,
                times,
                waiting,
                wentOnAs,
                arrived,
                landed,
                progress,
                validated.map(known -> new EventData.FileValidated(file, known.rows(), Map.of(), List.of(), List.of())),
                preprocessed,
                sealed,
                cleared,
                failed.map(known ->
                        new EventData.FileFailed(file, known.stage(), known.reason(), Message.of("file.erased"))),
                corrected,
                by,
                Optional.empty());
    }

    private FileState with(Optional<Waiting> nowWaiting, Optional<Integer> nowWentOnAs) {
        return new FileState(
                file,
                times,
                nowWaiting,
                nowWentOnAs,
                arrived,
                landed,
                progress,
                validated,
                preprocessed,
                sealed,
                cleared,
                failed,
                corrected,
                withdrawn,
                report);
    }

    /** Whether the file needs no more work. */
    public boolean over() {
        return sealed.isPresent() || failed.isPresent() || corrected.isPresent() || withdrawn.isPresent() || wentOn();
    }

    /** What it waits for, if it does. */
    public Optional<Message> waitsFor() {
        return over() || passed(FileStage.ARRIVED) ? Optional.empty() : waiting.map(Waiting::reason);
    }

    /** Why it no longer waits, if waiting is all that happened to it. */
    public Optional<WaitEnd> waitEnd() {
        return waitsFor().flatMap(any -> waiting).flatMap(Waiting::end);
    }

    /** The state when it has stopped waiting, or waits again. */
    public FileState withWaitEnd(Optional<WaitEnd> end) {
        return with(waiting.map(known -> new Waiting(known.since(), known.reason(), end)), wentOnAs);
    }

    /** What it was closed with, answered or not. */
    public Optional<Question> question() {
        return failed.flatMap(EventData.FileFailed::question);
    }

    /** The question whose answer it waits for. */
    public Optional<Question> openQuestion() {
        return question().filter(any -> !wentOn());
    }

    /** Whether it is withdrawn because another file took its place; nothing of it is erased then. */
    public boolean isReplaced() {
        return withdrawn.flatMap(by -> Replacing.successor(by.coded())).isPresent();
    }

    /** Who sent it, if that is known. */
    Optional<String> sender() {
        return validated
                .flatMap(EventData.FileValidated::sender)
                .or(() -> failed.flatMap(EventData.FileFailed::sender));
    }

    /** How it was read. */
    public Optional<FileReading> reading() {
        return validated
                .flatMap(EventData.FileValidated::reading)
                .or(() -> failed.flatMap(EventData.FileFailed::reading));
    }

    /** Whether this generation was only expected or only asked a question, and the file got another. */
    public boolean wentOn() {
        if (question().isPresent()) {
            return wentOnAs.filter(next -> next > file.generation()).isPresent();
        }
        return wentOnAs.isPresent() && sealed.isEmpty() && failed.isEmpty() && !passed(FileStage.ARRIVED);
    }

    /** Whether it was skipped, as its content is stored already. */
    public boolean isDuplicate() {
        return sealed.isEmpty()
                && failed.filter(end -> end.reason().equals(DUPLICATE)).isPresent();
    }

    /** Whether no dataset takes it. */
    public boolean hasNoDataset() {
        return file.dataset().equals(Layout.NO_DATASET);
    }

    /** Whether it waits for somebody to give it a contract. */
    public boolean needsContract() {
        return hasNoDataset() || waitsForProposal();
    }

    public boolean waitsForProposal() {
        return waitsFor()
                .map(Message::english)
                .filter(EventData.FileArrived::isForProposal)
                .isPresent();
    }

    /** Whether its work ended without a single stored row. */
    public boolean hasNoStoredRow() {
        return sealed.filter(end -> end.rows().stored() == 0).isPresent();
    }

    /** What its sender should read although it was taken. */
    public List<Message> notes() {
        return validated.map(EventData.FileValidated::codedNotes).orElse(List.of());
    }

    /** Whether it was stored although it differs a lot from earlier files. The seal says so too, as it may come before the notes. */
    public boolean isUnusual() {
        return sealed.filter(EventData.FileSealed::unusual).isPresent()
                || notes().stream().anyMatch(Unusual::isReason);
    }

    /** Whether it is unusual, and no newer generation has taken its place. */
    public boolean needsConfirmation() {
        return isUnusual() && withdrawn.isEmpty() && wentOnAs.orElse(0) <= file.generation();
    }

    /** Whether a stage is behind the file: its event was received, or a later one. */
    public boolean passed(FileStage stage) {
        for (FileStage later : FileStage.values()) {
            if (later.compareTo(stage) >= 0 && times.containsKey(later.reachedBy())) {
                return true;
            }
        }
        return stage == FileStage.ARRIVED && (progress.isPresent() || landed.isPresent());
    }

    /** The stage that the file is in; the last one when it is sealed. */
    public FileStage current() {
        for (FileStage stage : FileStage.values()) {
            if (!passed(stage)) {
                return stage;
            }
        }
        return FileStage.SEALED;
    }

    /** A word for lists and counts. */
    String standing() {
        if (withdrawn.isPresent()) {
            return WITHDRAWN;
        }
        if (sealed.isPresent()) {
            return SEALED;
        }
        if (question().isPresent()) {
            return wentOn() ? WENT_ON : ASKING;
        }
        if (failed.isPresent()) {
            return isDuplicate() ? SKIPPED : FAILED;
        }
        if (corrected.isPresent()) {
            return CORRECTED;
        }
        if (wentOn()) {
            return WENT_ON;
        }
        if (waitEnd().isPresent()) {
            return WAIT_ENDED;
        }
        return waitsFor().isPresent() ? WAITING : current().name();
    }

    /** The rows, once they are known. */
    public Optional<RowCounts> rows() {
        return sealed.map(EventData.FileSealed::rows).or(() -> validated.map(EventData.FileValidated::rows));
    }

    /** Quarantined rows by rule, once they are known. */
    public Map<String, Long> rejects() {
        return validated.map(EventData.FileValidated::rejectsByRule).orElse(Map.of());
    }

    /** The first quarantined rows, once they are known. */
    public List<RejectedLine> firstRejects() {
        return validated.map(EventData.FileValidated::firstRejects).orElse(List.of());
    }

    /** Length of the file, once it is known. */
    public Optional<Long> length() {
        return arrived.map(EventData.FileArrived::bytes).or(() -> landed.map(EventData.FileLanded::bytes));
    }

    /** When its work ended. */
    Optional<Instant> finishedAt() {
        return time(EventType.FILE_SEALED)
                .or(() -> time(EventType.FILE_FAILED))
                .or(() -> time(EventType.FILE_CORRECTED));
    }

    /** From its arrival to the end of its work, once both are known. */
    public Optional<Duration> took() {
        return time(EventType.FILE_ARRIVED).flatMap(begin -> finishedAt().map(end -> Duration.between(begin, end)));
    }

    /** When a kind of event happened. */
    public Optional<Instant> time(EventType type) {
        return Optional.ofNullable(times.get(type));
    }

    private static <T extends EventData> Optional<T> first(Optional<T> known, EventData data, Class<T> type) {
        return known.isEmpty() && type.isInstance(data) ? Optional.of(type.cast(data)) : known;
    }

    private Optional<EventData.FileProgress> furthest(EventData data) {
        if (!(data instanceof EventData.FileProgress newer)) {
            return progress;
        }
        return progress.filter(known -> known.rangesDone() >= newer.rangesDone())
                .or(() -> Optional.of(newer));
    }

    /** A report that was made after all counts more than an attempt that failed. */
    private Optional<ReportNews> news(EventData data) {
        if (data instanceof EventData.ReportReady ready) {
            return Optional.of(new ReportNews(true, Message.text(ready.title())));
        }
        if (data instanceof EventData.ReportFailed failure && report.isEmpty()) {
            return Optional.of(new ReportNews(false, failure.coded()));
        }
        return report;
    }

    /** A large file has thousands of parts; the message needs none of their names. */
    private static EventData.FileSealed withoutParts(EventData.FileSealed all) {
        return new EventData.FileSealed(
                all.file(), all.rows(), all.contractVersion(), all.ledgerPath(), List.of(), List.of(), all.unusual());
    }
}
