package io.landfall.job.ledger;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.QueuePointer;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Closes a unit that fails on its way, with what is known of it: from its manifest, or from its claim if it has none. What
 * reads it meanwhile finds it closed; what that stored is named by no ledger entry.
 */
public final class FailUnit {
    private final Hdfs hdfs;
    private final Clock clock;
    private final WriteLedger ledger;

    public FailUnit(Hdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.clock = clock;
        this.ledger = new WriteLedger(hdfs, clock);
    }

    /**
     * Fails the files of a unit, except those that were refused before.
     *
     * @return the entries that stand in the ledger; none if the unit is neither queued nor claimed, or if its files are
     *     unknown: they are still in the inbox then
     */
    public List<LedgerEntry> fail(UnitRef unit, Failure why) throws IOException {
        Optional<List<LedgerEntry>> before = hdfs.ledger().entries(unit);
        if (before.isPresent()) {
            WriteLedger.leaveQueue(hdfs, unit, before.get());
            return before.get();
        }
        Optional<Claim> claim = LostFile.read(hdfs, Layout.claim(unit), Claim.class);
        Optional<Manifest> manifest = manifest(unit, claim);
        if (manifest.isPresent()) {
            return ledger.write(
                    unit,
                    manifest.get().files().stream()
                            .map(file -> file.goesOn()
                                    ? manifest.get().entry(file).failed(why)
                                    : manifest.get().entry(file))
                            .toList());
        }
        if (claim.isPresent()) {
            Optional<RawCopy> raw = rawCopy(claim.get());
            return ledger.write(
                    unit,
                    claim.get().files().stream()
                            .map(file -> entry(unit, file, raw).failed(why))
                            .toList());
        }
        if (unit.isOfMany() || !hdfs.exists(Layout.queue(unit))) {
            WriteLedger.leaveQueue(hdfs, unit, List.of());
            return List.of();
        }
        return ledger.write(
                unit,
                List.of(LedgerEntry.of(unit, unit.file())
                        .time(LedgerEntry.ARRIVED, clock.instant())
                        .failed(why)));
    }

    private Optional<Manifest> manifest(UnitRef unit, Optional<Claim> claim) throws IOException {
        Optional<String> path = claim.isPresent()
                ? Optional.of(Layout.manifest(unit, claim.get().date()))
                : LostFile.read(hdfs, Layout.queue(unit), QueuePointer.class).map(QueuePointer::manifest);
        return path.isPresent()
                ? hdfs.read(path.get()).flatMap(LostFile.unlessDamaged(Manifest::read))
                : Optional.empty();
    }

    /** The copy of a unit of one, which can be found without a manifest. */
    private Optional<RawCopy> rawCopy(Claim claim) throws IOException {
        RawCopy copy = RawCopy.single(Layout.raw(claim.unit(), claim.date()));
        return !claim.unit().isOfMany() && hdfs.exists(copy.path()) ? Optional.of(copy) : Optional.empty();
    }

    private static LedgerEntry.Builder entry(UnitRef unit, ClaimedFile file, Optional<RawCopy> raw) {
        return LedgerEntry.of(unit, file.file())
                .version(file.bytes(), file.modified())
                .content(raw, "")
                .companions(file.companionsSeen(), Map.of())
                .time(LedgerEntry.ARRIVED, file.arrivedAt());
    }
}
