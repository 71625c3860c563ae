package io.landfall.bot;

import io.landfall.bot.state.file.FileState;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Passes events to a bot as the job does: the ledger entry and the change that an event reports are on HDFS before it. */
final class TestJob {
    private final NameNodeStub hdfs;
    private final Bot bot;
    private final Map<String, TestHistory> histories = new HashMap<>();
    private final Map<String, LedgerEntry.Builder> open = new HashMap<>();

    TestJob(NameNodeStub hdfs, Bot bot) {
        this.hdfs = hdfs;
        this.bot = bot;
    }

    synchronized TestHistory history(String dataset) {
        return histories.computeIfAbsent(dataset, any -> new TestHistory(hdfs, dataset));
    }

    /** Returns when the bot shows what follows from the event. */
    synchronized void take(StageEvent event) {
        Optional<LedgerEntry> entry = FileState.subject(event.data())
                .flatMap(file ->
                        note(open.computeIfAbsent(file.key(), any -> LedgerEntry.of(UnitRef.of(file), file)), event))
                .map(last -> last.time(LedgerEntry.SEALED, event.time()).build());
        entry.filter(made -> hdfs.read(made.path()).isEmpty()).ifPresent(this::seal);
        bot.takeEvents().take(event);
        entry.ifPresent(made -> follow(made.file().dataset()));
    }

    private void seal(LedgerEntry entry) {
        TestHistory history = history(entry.file().dataset());
        if (entry.status() == LedgerEntry.Status.DUPLICATE
                && history.state.versionsWith(entry.sha256()).isEmpty()) {
            LedgerEntry first = TestHistory.entry(TestEvents.file("original"), "", 0, Instant.EPOCH)
                    .content(Optional.empty(), entry.sha256())
                    .build();
            Version original = Version.of(first, Version.Facts.ofSender(""));
            history.write(first);
            history.commit(
                    Change.Kind.ARRIVAL,
                    Instant.EPOCH,
                    List.of(original.with(original.decision().to(Decision.Status.ACCEPTED, ""))),
                    List.of(),
                    List.of(),
                    Effect.NONE);
        }
        history.seal(entry);
    }

    /** Has the bot read what is new in a history. */
    void follow(String dataset) {
        try {
            bot.parts.histories.refresh(dataset);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Duration rest;
        do {
            rest = bot.parts.fileCache.update();
        } while (rest.isZero());
    }

    /** Returns the entry if the event is its last one. */
    private static Optional<LedgerEntry.Builder> note(LedgerEntry.Builder entry, StageEvent event) {
        EventData data = event.data();
        if (data instanceof EventData.FileArrived arrived && arrived.state() == EventData.ArrivalState.WHOLE) {
            entry.version(arrived.bytes(), arrived.modified()).time(LedgerEntry.ARRIVED, event.time());
        } else if (data instanceof EventData.FileLanded landed) {
            entry.content(Optional.of(RawCopy.single(landed.rawPath())), landed.sha256())
                    .time(LedgerEntry.LANDED, event.time());
        } else if (data instanceof EventData.FileValidated checked) {
            entry.ranges(List.of(new RangeResult(0, 0, 1, checked.rows(), checked.rejectsByRule(), List.of())))
                    .firstRejects(checked.firstRejects())
                    .codedNotes(checked.codedNotes())
                    .sender(checked.sender());
        } else if (data instanceof EventData.FileSealed sealed) {
            LedgerEntry known = entry.build();
            return Optional.of(entry.contract(sealed.contractVersion(), "")
                    .content(known.raw().or(() -> Optional.of(RawCopy.single("raw"))), known.sha256())
                    .ranges(List.of(new RangeResult(0, 0, 1, sealed.rows(), known.rejectsByRule(), List.of()))));
        } else if (data instanceof EventData.FileFailed failed) {
            entry.sender(failed.sender());
            return Optional.of(
                    failed.reason().equals("duplicate")
                            ? entry.duplicateOf("").codedNotes(List.of(failed.coded()))
                            : entry.failed(new LedgerEntry.Failure(
                                    failed.stage(),
                                    failed.reason(),
                                    failed.message(),
                                    failed.coded(),
                                    failed.question())));
        } else if (data instanceof EventData.FileCorrected corrected) {
            return Optional.of(entry.correction().codedNotes(corrected.codedNotes()));
        } else if (data instanceof EventData.FileWithdrawn withdrawn) {
            return Optional.of(entry.withdrawn().codedNotes(List.of(withdrawn.coded())));
        }
        return Optional.empty();
    }
}
