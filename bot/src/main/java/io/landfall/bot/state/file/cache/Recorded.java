package io.landfall.bot.state.file.cache;

import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.Verdict;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A generation as the ledger has it.
 *
 * @param source the entry with its rows: its own, or the one under the name that its version had before
 * @param withdrawal the entry that says why it is withdrawn
 */
record Recorded(Verdict verdict, LedgerEntry own, LedgerEntry source, Optional<LedgerEntry> withdrawal) {

    /** Its state, with those parts of the known one that only events have. */
    FileState over(FileState known) {
        FileRef file = own.file();
        boolean hasRows = hasRows();
        boolean isWithdrawn = verdict.status() == FileStatus.WITHDRAWN;
        return new FileState(
                file,
                times(),
                known.waiting(),
                Optional.empty(),
                Optional.of(new EventData.FileArrived(
                        file, own.bytes(), own.modified(), EventData.ArrivalState.WHOLE, Message.NONE)),
                Optional.of(new EventData.FileLanded(
                                file,
                                own.bytes(),
                                own.sha256(),
                                source.raw().map(RawCopy::folder).orElse(""),
                                source.ranges().size()))
                        .filter(any -> own.timings().containsKey(LedgerEntry.LANDED)),
                Optional.empty(),
                hasRows ? Optional.of(validated(isWithdrawn)) : Optional.empty(),
                Optional.empty(),
                Optional.of(new EventData.FileSealed(
                                file, source.rows(), source.contractVersion(), source.path(), List.of(), List.of()))
                        .filter(any -> hasRows),
                known.cleared(),
                hasRows || isWithdrawn || verdict.status() == FileStatus.RENAMED ? Optional.empty() : failed(),
                Optional.of(new EventData.FileCorrected(file, own.notes(), own.codedNotes()))
                        .filter(any -> verdict.status() == FileStatus.CORRECTION),
                withdrawal.map(entry ->
                        new EventData.FileWithdrawn(entry.file(), Message.all(entry.codedNotes()), entry.sealedAt())),
                known.report().filter(any -> !isWithdrawn),
                Optional.of(verdict));
    }

    private boolean hasRows() {
        return switch (verdict.status()) {
            case COUNTS, AMBER, REPLACED, LEFT_OUT, WITHDRAWN, EXPIRED ->
                verdict.version().isPresent() || own.status() == LedgerEntry.Status.SEALED;
            case WAITS, FAILED, COPY, COPY_OF_WITHDRAWN, RENAMED, CORRECTION -> false;
        };
    }

    private Map<EventType, Instant> times() {
        Map<EventType, Instant> times = new HashMap<>();
        Map.of(LedgerEntry.ARRIVED, EventType.FILE_ARRIVED, LedgerEntry.LANDED, EventType.FILE_LANDED)
                .forEach((stage, type) ->
                        Optional.ofNullable(own.timings().get(stage)).ifPresent(time -> times.put(type, time)));
        List<EventType> last = hasRows()
                ? List.of(EventType.FILE_VALIDATED, EventType.FILE_PREPROCESSED, EventType.FILE_SEALED)
                : List.of(EventType.FILE_FAILED);
        last.forEach(type -> times.put(type, own.sealedAt()));
        return times;
    }

    /** Nothing that was read from a withdrawn file is kept, but for the numbers of rows. */
    private EventData.FileValidated validated(boolean isWithdrawn) {
        return isWithdrawn
                ? new EventData.FileValidated(own.file(), source.rows(), Map.of(), List.of(), List.of())
                : new EventData.FileValidated(
                        own.file(),
                        source.rows(),
                        source.rejectsByRule(),
                        source.firstRejects(),
                        source.notes(),
                        source.codedNotes(),
                        FileReading.of(source),
                        source.sender());
    }

    private Optional<EventData.FileFailed> failed() {
        if (source.status() == LedgerEntry.Status.DUPLICATE) {
            return Optional.of(new EventData.FileFailed(
                    own.file(),
                    "landing",
                    "duplicate",
                    Message.of("file.duplicate").with("note", Message.all(source.codedNotes()))));
        }
        return source.failure()
                .map(failure -> new EventData.FileFailed(
                        own.file(),
                        failure.stage(),
                        failure.reason(),
                        failure.message(),
                        failure.coded(),
                        failure.question(),
                        FileReading.of(source),
                        source.sender()));
    }
}
