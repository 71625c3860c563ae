package io.landfall.rows.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.profile.Figures;
import io.landfall.rows.stored.RowSummary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What became of the ranges of a file.
 *
 * @param file the generation
 * @param ranges results in order
 * @param firstRejects its first bad rows, at most three
 * @param failure why it fails, if its contract's SQL says so
 * @param warnings what its contract's SQL warns of
 * @param findings what its rows show, if its layout comes from head and tail
 * @param figures of its valid rows, if it is compared with earlier files
 * @param summary of its valid rows; empty if it must be read from the parts
 * @param mayBreakRules whether SQL must look for warnings, although its parts are final
 */
public record FileResult(
        FileRef file,
        List<RangeResult> ranges,
        List<RejectedLine> firstRejects,
        Optional<Failure> failure,
        List<Message> warnings,
        Optional<Findings> findings,
        Optional<Figures> figures,
        Optional<RowSummary> summary,
        boolean mayBreakRules) {
    /** So many of a file's bad rows are shown to people at once. */
    static final int MAX_FIRST_REJECTS = 3;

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
        this(
                file,
                ranges,
                firstRejects,
                failure,
                warnings,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    public FileResult plus(Optional<Findings> more) {
        Findings all = findings.orElse(Findings.NONE).plus(more.orElse(Findings.NONE));
        Optional<Findings> found = all.equals(Findings.NONE) ? findings : Optional.of(all);
        return new FileResult(file, ranges, firstRejects, failure, warnings, found, figures, summary, mayBreakRules);
    }

    /** The same with the figures of further rows. */
    public FileResult plusFigures(Optional<Figures> more) {
        return more.isEmpty()
                ? this
                : new FileResult(
                        file,
                        ranges,
                        firstRejects,
                        failure,
                        warnings,
                        findings,
                        figures.map(own -> own.plus(more.get())).or(() -> more),
                        summary,
                        mayBreakRules);
    }

    /** The same with what its final rows show. */
    public FileResult summarised(Optional<RowSummary> rows, boolean mayBreak) {
        return new FileResult(file, ranges, firstRejects, failure, warnings, findings, figures, rows, mayBreak);
    }

    /** Joins the results of two splits of a file. */
    public FileResult followedBy(FileResult next) {
        return new FileResult(
                        file,
                        Stream.concat(ranges.stream(), next.ranges.stream()).toList(),
                        Stream.concat(firstRejects.stream(), next.firstRejects.stream())
                                .limit(MAX_FIRST_REJECTS)
                                .toList())
                .plus(findings)
                .plus(next.findings)
                .plusFigures(figures)
                .plusFigures(next.figures)
                .summarised(summary.flatMap(own -> next.summary.map(own::plus)), mayBreakRules || next.mayBreakRules);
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
