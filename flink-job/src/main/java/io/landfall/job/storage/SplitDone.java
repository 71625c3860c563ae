package io.landfall.job.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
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

    /**
     * What became of the ranges of a file.
     *
     * @param file the generation
     * @param ranges results in order
     * @param firstRejects its first bad rows, at most three
     * @param failure why it fails, if its contract's SQL says so
     * @param warnings what its contract's SQL warns of
     */
    public record FileResult(
            FileRef file,
            List<RangeResult> ranges,
            List<RejectedLine> firstRejects,
            Optional<Failure> failure,
            List<Message> warnings) {
        /** Copies the lists. */
        public FileResult {
            ranges = List.copyOf(ranges);
            firstRejects = List.copyOf(firstRejects);
            warnings = List.copyOf(warnings);
        }

        /** Rows that no SQL went over. */
        public FileResult(FileRef file, List<RangeResult> ranges, List<RejectedLine> firstRejects) {
            this(file, ranges, firstRejects, Optional.empty(), List.of());
        }

        /** The same rows of a file that fails. */
        public FileResult failed(Failure why) {
            return new FileResult(file, ranges, firstRejects, Optional.of(why), warnings);
        }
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
