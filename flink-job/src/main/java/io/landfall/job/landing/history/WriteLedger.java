package io.landfall.job.landing.history;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.event.LedgerEvents;
import io.landfall.job.landing.Claim;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The only writer of the ledger. The entries of a unit are written when all its ranges have been stored, or when none of its
 * files has rows to store: duplicates, and files that failed. They are written at once; then the unit leaves the queue, and
 * its events are published. Later only the entries of a withdrawn file change.
 */
public final class WriteLedger {
    private final Hdfs hdfs;
    private final Clock clock;
    private final FileHistory history;

    /** Writes on this file system. */
    public WriteLedger(Hdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.clock = clock;
        this.history = new FileHistory(hdfs);
    }

    /** Writes the entries of a unit's files, unless there are some; gives the events of what stands in the ledger. */
    public List<StageEvent> close(UnitRef unit, List<LedgerEntry.Builder> files) throws IOException {
        return events(write(unit, files));
    }

    /** Writes the entries of a unit's files, unless there are some; gives what stands in the ledger. */
    public List<LedgerEntry> write(UnitRef unit, List<LedgerEntry.Builder> files) throws IOException {
        Instant now = clock.instant();
        List<LedgerEntry> entries = files.stream()
                .map(file -> file.time(LedgerEntry.SEALED, now).build())
                .toList();
        boolean written = hdfs.writeNew(Layout.ledger(unit), Ledger.lines(entries));
        if (written && unit.isOfMany()) {
            history.sealed(unit, entries);
            hdfs.touch(Layout.ledger(unit.dataset()), now); // an idle publisher watches only this folder
        }
        List<LedgerEntry> stands = written
                ? entries
                : hdfs.ledger().entries(unit).orElseThrow(() -> new FileNotFoundException(Layout.ledger(unit)));
        leaveQueue(unit, stands);
        return stands;
    }

    /** Gives the entries that end replaced files their own ledger files, where lookups by a file's id find them. */
    public void endReplaced(List<LedgerEntry> sealed) throws IOException {
        for (LedgerEntry entry : sealed) {
            for (LedgerEntry ended : entry.replaces()) {
                hdfs.writeNew(ended.path(), Ledger.lines(List.of(ended)));
                hdfs.delete(Layout.claim(UnitRef.of(ended.file())));
            }
        }
    }

    /** Completes a unit that has these entries, and takes it out of the queue. */
    public void leaveQueue(UnitRef unit, List<LedgerEntry> sealed) throws IOException {
        endReplaced(sealed);
        hdfs.delete(Layout.queue(unit));
        hdfs.delete(Layout.claim(unit));
    }

    /** The events of what came after the landing. */
    public static List<StageEvent> events(List<LedgerEntry> entries) {
        List<StageEvent> events = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            events.addAll(LedgerEvents.sealed(entry));
        }
        entries.forEach(entry -> entry.replaces().forEach(ended -> events.addAll(LedgerEvents.sealed(ended))));
        return events;
    }

    /** All events of files that came again after their unit was sealed. */
    public List<StageEvent> again(Claim claim, List<LedgerEntry> sealed) throws IOException {
        leaveQueue(claim.unit(), sealed);
        Set<String> files =
                claim.files().stream().map(file -> file.file().key()).collect(Collectors.toSet());
        List<StageEvent> events = new ArrayList<>();
        for (LedgerEntry entry : sealed) {
            if (files.contains(entry.file().key())) {
                LedgerEvents.landed(entry).ifPresent(events::add);
                events.addAll(events(List.of(entry)));
            }
        }
        return events;
    }
}
