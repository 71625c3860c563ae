package io.landfall.bot;

import io.landfall.contract.internal.history.Adoption;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the ledger and the changes of a dataset in the place of the job. */
final class TestHistory {
    final DatasetState state = new DatasetState();

    private final NameNodeStub hdfs;
    private final String dataset;

    TestHistory(NameNodeStub hdfs, String dataset) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        hdfs.write(Upgrade.marker(), "");
        for (long number = 1; hdfs.read(HistoryLayout.change(dataset, number)).isPresent(); number++) {
            state.apply(
                    Json.read(hdfs.read(HistoryLayout.change(dataset, number)).orElseThrow(), Change.class));
        }
    }

    /** Of a sealed file with a content of its own, without parts. The sender may be empty. */
    static LedgerEntry.Builder entry(FileRef file, String sender, long rows, Instant at) {
        return LedgerEntry.of(UnitRef.of(file), file)
                .content(
                        Optional.of(RawCopy.single("raw/" + file.key())),
                        FileRef.idOf("", file.key()).repeat(4))
                .version(1_000, at)
                .contract("1.0.0", "")
                .sender(Optional.of(sender).filter(name -> !name.isEmpty()))
                .ranges(List.of(new RangeResult(0, 0, 1_000, new RowCounts(rows, rows, 0, 0), Map.of(), List.of())))
                .time(LedgerEntry.ARRIVED, at)
                .time(LedgerEntry.LANDED, at)
                .time(LedgerEntry.SEALED, at);
    }

    /** Writes an entry without a change. */
    void write(LedgerEntry entry) {
        hdfs.write(entry.path(), Json.text(entry) + "\n");
    }

    /** Writes an entry, and the change that its status implies. */
    Change seal(LedgerEntry entry) {
        return seal(entry, Version.Facts.ofSender(entry.sender().orElse("")), Effect.NONE);
    }

    Change seal(LedgerEntry entry, Version.Facts facts, Effect effect) {
        write(entry);
        List<Version> before = state.versionsAt(entry.file().fileId());
        Change adopted = Adoption.fold(state, List.of(entry), Instant.EPOCH, any -> facts)
                .get(0);
        return commit(new Change(
                state.number() + 1,
                new Change.Cause(
                        entry.status() == LedgerEntry.Status.WITHDRAWN ? Change.Kind.WITHDRAWAL : Change.Kind.ARRIVAL,
                        entry.unit(),
                        entry.sealedAt(),
                        "",
                        Message.NONE,
                        0),
                "",
                adopted.units(),
                adopted.versions(),
                before.stream()
                        .filter(old -> !state.version(old.id()).equals(Optional.of(old)))
                        .toList(),
                List.of(),
                adopted.places(),
                effect));
    }

    /** Commits a change without ledger entries. */
    Change commit(
            Change.Kind kind,
            Instant at,
            List<Version> versions,
            List<Change.Rows> rows,
            List<Place> places,
            Effect effect) {
        long number = state.number() + 1;
        return commit(new Change(
                number,
                new Change.Cause(kind, "test-" + number, at, "", Message.NONE, 0),
                "",
                List.of(),
                versions,
                versions.stream()
                        .flatMap(version -> state.version(version.id()).stream())
                        .toList(),
                rows,
                places,
                effect));
    }

    /** Closes a period, such as {@code 2026-02}. */
    void close(String period, Instant at) {
        close(new ClosedPeriod(
                CalendarPeriod.parse(period).orElseThrow(), at, "web", state.number() + 1, 0, Optional.empty()));
    }

    /** Commits a closed period in any state, with the changes that wait for it. */
    void close(ClosedPeriod period, HeldChange... held) {
        commit(
                new Change.Cause(Change.Kind.CLOSING, "", period.at(), period.by(), Message.NONE, 0),
                new Closing(List.of(period), List.of(), List.of(held), List.of()));
    }

    /** Commits a change of the closings, which changes no row. */
    void commit(Change.Cause cause, Closing closing) {
        commit(new Change(
                state.number() + 1,
                cause,
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Effect.NONE,
                Optional.of(closing)));
    }

    Change commit(Change change) {
        hdfs.write(HistoryLayout.change(dataset, change.number()), change);
        state.apply(change);
        return change;
    }
}
