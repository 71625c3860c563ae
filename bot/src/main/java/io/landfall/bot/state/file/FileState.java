package io.landfall.bot.state.file;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.totals.statement.ShownStatement;
import io.landfall.totals.verdict.RunVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of one generation of a file. Events give its progress, in any order and any number of times. What became of it comes
 * from its ledger entry, in the form of events, and from the state of its dataset.
 *
 * @param times when each kind of event happened; a file that waits has not arrived
 * @param waiting what it waited for last
 * @param wentOnAs the generation that it got in the end, if another was expected while it waited
 * @param verdict empty while it is on its way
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
        Optional<ReportNews> report,
        Optional<Verdict> verdict) {

    /** It waits to be taken. */
    static final String WAITING = "WAITING";

    /** It waits for an answer. */
    static final String ASKING = "ASKING";

    private static final Set<EventType> AFTERWARDS =
            Set.of(EventType.FILE_CLEARED, EventType.REPORT_READY, EventType.REPORT_FAILED);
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
                Optional.empty(),
                Optional.empty());
    }

    /** The file that an event is about, if it is about one. */
    public static Optional<FileRef> subject(EventData data) {
        return switch (data) {
            case EventData.FileArrived event -> Optional.of(event.file());
            case EventData.FileLanded event -> Optional.of(event.file());
            case EventData.FileProgress event -> Optional.of(event.file());
            case EventData.FileValidated event -> Optional.of(event.file());
            case EventData.FilePreprocessed event -> Optional.of(event.file());
            case EventData.FileSealed event -> Optional.of(event.file());
            case EventData.FileCleared event -> Optional.of(event.file());
            case EventData.FileFailed event -> Optional.of(event.file());
            case EventData.FileCorrected event -> Optional.of(event.file());
            case EventData.FileWithdrawn event -> Optional.of(event.file());
            case EventData.ReportReady event -> event.file();
            case EventData.ReportFailed event -> event.file();
            default -> Optional.empty();
        };
    }

    public FileState apply(StageEvent event) {
        EventData data = event.data();
        if (is(FileStatus.WITHDRAWN) || (verdict.isPresent() && !AFTERWARDS.contains(event.type()))) {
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
                verdict.isPresent() ? times : known,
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
                news(data),
                verdict);
    }

    /** The state if the file waited, and what it waits for now is this or what was seen later. */
    private FileState waiting(Waiting seen) {
        boolean isNews =
                waiting.filter(known -> LATEST.compare(known, seen) >= 0).isEmpty();
        return with(isNews ? Optional.of(seen) : waiting, wentOnAs);
    }

    /**
     * The state when another generation of the file is known: a file that waited and was taken as that one afterwards
     * went on as that one.
     */
    public FileState beside(FileState other) {
        if (openQuestion().isPresent()
                && doubt().isEmpty()
                && other.file().generation() > file.generation()
                && !other.times.isEmpty()) {
            return with(waiting, Optional.of(other.file().generation()));
        }
        boolean isTaken = verdict.isEmpty()
                && waiting.isPresent()
                && other.time(EventType.FILE_ARRIVED)
                        .filter(taken -> !taken.isBefore(waiting.get().since()))
                        .isPresent()
                && wentOnAs.filter(known -> known >= other.file().generation()).isEmpty();
        return isTaken ? with(waiting, Optional.of(other.file().generation())) : this;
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
                report,
                verdict);
    }

    /** What became of it; empty while it is on its way. A row of release 1.1 has no verdict until it is compared with the state. */
    public Optional<FileStatus> status() {
        return verdict.map(Verdict::status)
                .or(() -> withdrawn.map(any -> FileStatus.WITHDRAWN))
                .or(() -> sealed.map(end -> end.unusual() ? FileStatus.AMBER : FileStatus.COUNTS))
                .or(() -> corrected.map(any -> FileStatus.CORRECTION))
                .or(() -> failed.map(end -> end.question().isPresent()
                        ? FileStatus.WAITS
                        : failedAs(FailureKind.COPY) ? FileStatus.COPY : FileStatus.FAILED));
    }

    public boolean is(FileStatus... any) {
        return status().filter(List.of(any)::contains).isPresent();
    }

    public boolean is(Verdict.Role role) {
        return verdict.filter(known -> known.role() == role).isPresent();
    }

    /** The version that it shows. */
    public Optional<Verdict.Kept> kept() {
        return verdict.flatMap(Verdict::version);
    }

    public Optional<Doubt> doubt() {
        return verdict.flatMap(Verdict::doubt);
    }

    /** Set while its version is returned to its sender. */
    public Optional<Decision.Returned> returned() {
        return kept().flatMap(shown -> shown.version().decision().returned());
    }

    /** Why targets lack its rows. */
    public List<Message> gaps() {
        return kept().map(Verdict.Kept::gaps).orElse(List.of());
    }

    public long countingRows() {
        return kept().map(Verdict.Kept::rows).orElse(0L);
    }

    /** The generation that took its place; 0 if none did. */
    public int next() {
        return wentOnAs.orElseGet(() -> verdict.map(Verdict::next).orElse(0));
    }

    /** SHA-256 of its bytes; empty if unknown. */
    public String content() {
        return landed.map(EventData.FileLanded::sha256)
                .or(() -> verdict.map(known -> known.entry().sha256()))
                .orElse("");
    }

    /** Whether another generation is known to have other bytes. */
    boolean differsFrom(FileState other) {
        if (!content().isEmpty() && !other.content().isEmpty()) {
            return !content().equals(other.content());
        }
        return length().isPresent() && other.length().isPresent() && !length().equals(other.length());
    }

    /** Whether a person answered that it shall not be read. */
    public boolean isRefused() {
        return failedAs(FailureKind.REFUSED);
    }

    public boolean failedAs(FailureKind kind) {
        return failed.map(FailureKind::of).filter(kind::equals).isPresent();
    }

    /** When its work ended, or else when it began. */
    public Optional<Instant> since() {
        return finishedAt()
                .or(() -> times.values().stream().min(Comparator.naturalOrder()))
                .or(() -> waiting.map(Waiting::since));
    }

    /** When it arrived; if that is not known, {@link #since}. */
    public Optional<Instant> arrivedAt() {
        return time(EventType.FILE_ARRIVED).or(this::since);
    }

    /** Whether the file needs no more work. */
    public boolean over() {
        return status().isPresent() || wentOn();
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

    /** Its doubt, or else what it was closed with. The entry adds the differing rows to a doubt, as long as that is unchanged. */
    public Optional<Question> question() {
        Optional<Question> asked = failed.flatMap(EventData.FileFailed::question);
        return doubt().map(Doubt::question)
                .map(now -> asked.filter(then -> isAlike(then, now))
                        .map(then -> now.withChoices(then.choices()))
                        .orElse(now))
                .or(() -> asked);
    }

    private static boolean isAlike(Question one, Question other) {
        return one.id().equals(other.id())
                && one.choices().stream()
                        .map(Question.Choice::value)
                        .toList()
                        .equals(other.choices().stream()
                                .map(Question.Choice::value)
                                .toList());
    }

    /** The question that a person should answer. */
    public Optional<Question> openQuestion() {
        return question().filter(any -> is(FileStatus.WAITS, FileStatus.AMBER) && !wentOn());
    }

    /** The id of its sender, or one of their names, if that is known. */
    public Optional<String> sender() {
        return kept().map(shown -> shown.version().sender())
                .filter(id -> !id.isEmpty())
                .or(() -> verdict.map(known -> known.entry().sender()).filter(name -> !name.isEmpty()))
                .or(() -> validated.flatMap(EventData.FileValidated::sender))
                .or(() -> failed.flatMap(EventData.FileFailed::sender));
    }

    public Optional<FileReading> reading() {
        return validated
                .flatMap(EventData.FileValidated::reading)
                .or(() -> failed.flatMap(EventData.FileFailed::reading));
    }

    /** Whether this generation was only expected, asked or recorded something, so that another one stands for the file. */
    public boolean wentOn() {
        if (is(Verdict.Role.RECORD)) {
            return true;
        }
        if (question().isPresent()) {
            return wentOnAs.filter(next -> next > file.generation()).isPresent();
        }
        return wentOnAs.isPresent() && sealed.isEmpty() && failed.isEmpty() && !passed(FileStage.ARRIVED);
    }

    public boolean hasNoDataset() {
        return file.dataset().equals(Layout.NO_DATASET);
    }

    /** Whether it waits for somebody to give it a contract. */
    public boolean needsContract() {
        return hasNoDataset() || waitsForProposal();
    }

    public boolean waitsForProposal() {
        return waitsFor(WaitReason.PROPOSAL);
    }

    public boolean waitsFor(WaitReason reason) {
        return waitReason().filter(reason::equals).isPresent();
    }

    public Optional<WaitReason> waitReason() {
        return waitsFor().map(WaitReason::of);
    }

    /** Whether its work ended without a single stored row. */
    public boolean hasNoStoredRow() {
        return sealed.filter(end -> end.rows().stored() == 0).isPresent();
    }

    /** What its sender should read although it was taken. */
    public List<Message> notes() {
        return validated.stream()
                .flatMap(event -> event.codedNotes().stream())
                .filter(note -> !RunVerdict.isNote(note))
                .toList();
    }

    /** The notes without those that its statement replaces. */
    public List<Message> notesBesideStatement() {
        return notes().stream()
                .filter(note -> statement().isEmpty() || !ShownStatement.replaces(note))
                .toList();
    }

    /** What became of its lines and amounts; empty unless it counts and was audited. */
    public Optional<ShownStatement> statement() {
        return reading()
                .flatMap(FileReading::statement)
                .filter(any -> is(FileStatus.COUNTS, FileStatus.AMBER))
                .map(ShownStatement::new);
    }

    /** What the limits of its contract found; empty if there were none. */
    public Optional<RunVerdict> runVerdict() {
        return validated.flatMap(event -> RunVerdict.of(event.codedNotes()));
    }

    /** Whether it counts although it differs a lot from earlier files. A doubt is answered first. */
    public boolean needsConfirmation() {
        return is(FileStatus.AMBER) && doubt().isEmpty();
    }

    /** Whether it is a form whose own totals or formulas disagree with its figures. */
    public boolean doesNotAddUp() {
        return notes().stream().anyMatch(note -> CheckList.wrongCells(note).isPresent());
    }

    /** The key of the text on the button that confirms it. */
    public String confirmationKey() {
        return doesNotAddUp() ? "unusual.as-typed" : "unusual.confirm";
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
        if (wentOn()) {
            return "WENT_ON";
        }
        if (waitEnd().isPresent()) {
            return "WAIT_ENDED";
        }
        return status().map(known -> switch (known) {
                    case COUNTS, AMBER -> "SEALED";
                    case WAITS -> ASKING;
                    case COPY, COPY_OF_WITHDRAWN -> "SKIPPED";
                    case CORRECTION -> "CORRECTED";
                    case FAILED, RENAMED, REPLACED, LEFT_OUT, WITHDRAWN, EXPIRED -> known.name();
                })
                .orElseGet(() -> waitsFor().isPresent() ? WAITING : current().name());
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

    /** Whether people can see and mark how it is read. */
    public boolean hasSheet() {
        boolean isInInbox = waitEnd().isEmpty() && (waitsForProposal() || waitsFor(WaitReason.TABLE));
        boolean hasLanded = is(
                FileStatus.COUNTS,
                FileStatus.AMBER,
                FileStatus.WAITS,
                FileStatus.FAILED,
                FileStatus.REPLACED,
                FileStatus.LEFT_OUT);
        return !file.wasCollected() && (isInInbox || (hasLanded && !hasNoDataset()));
    }
}
