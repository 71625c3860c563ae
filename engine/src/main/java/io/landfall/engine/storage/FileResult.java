package io.landfall.engine.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.engine.layout.Findings;
import io.landfall.engine.likeness.RowSketch;
import java.util.List;
import java.util.Optional;

/**
 * What became of the ranges of a file.
 *
 * @param file the generation
 * @param ranges results in order
 * @param firstRejects its first bad rows, at most three
 * @param failure why it fails, if its contract's SQL says so
 * @param warnings what its contract's SQL warns of
 * @param findings what its rows show, if its layout comes from head and tail
 * @param sketch what identifies its rows
 */
public record FileResult(
        FileRef file,
        List<RangeResult> ranges,
        List<RejectedLine> firstRejects,
        Optional<Failure> failure,
        List<Message> warnings,
        Optional<Findings> findings,
        Optional<RowSketch> sketch) {
    /** Copies the lists. */
    public FileResult {
        ranges = List.copyOf(ranges);
        firstRejects = List.copyOf(firstRejects);
        warnings = List.copyOf(warnings);
    }

    /** Without findings. */
    public FileResult(
            FileRef file,
            List<RangeResult> ranges,
            List<RejectedLine> firstRejects,
            Optional<Failure> failure,
            List<Message> warnings) {
        this(file, ranges, firstRejects, failure, warnings, Optional.empty(), Optional.empty());
    }

    /** The same with further findings. */
    public FileResult plus(Optional<Findings> more) {
        Findings all = findings.orElse(Findings.NONE).plus(more.orElse(Findings.NONE));
        return all.equals(Findings.NONE)
                ? this
                : new FileResult(file, ranges, firstRejects, failure, warnings, Optional.of(all), sketch);
    }

    /** The same with the sketch of further rows. */
    public FileResult sketched(Optional<RowSketch> more) {
        return new FileResult(
                file,
                ranges,
                firstRejects,
                failure,
                warnings,
                findings,
                sketch.map(own -> more.map(own::plus).orElse(own)).or(() -> more));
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
