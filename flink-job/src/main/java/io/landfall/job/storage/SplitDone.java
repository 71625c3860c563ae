package io.landfall.job.storage;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.engine.storage.FileResult;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a split are durable and visible.
 *
 * @param unit the unit that it is of
 * @param date day in the unit's paths
 * @param split place of the split in the unit
 * @param splits how many the unit has
 * @param files what became of each file of the split; none if the unit was sealed before, or can't be read
 * @param failure why the unit can't be read
 */
public record SplitDone(
        UnitRef unit, LocalDate date, int split, int splits, List<FileResult> files, Optional<Failure> failure) {
    /** Copies the list. */
    public SplitDone {
        files = List.copyOf(files);
    }

    /** Key that brings the splits of a unit together. */
    public String key() {
        return unit.dataset() + "/" + unit.id();
    }

    /** The unit's manifest, below the HDFS root. */
    public String manifest() {
        return Layout.manifest(unit, date);
    }
}
