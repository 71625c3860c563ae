package io.landfall.audit;

import io.landfall.format.record.Row;
import java.util.Optional;
import java.util.stream.IntStream;

/** A line that has cells, and is in no row. */
final class LeftLine {

    final Row row;
    final Looks.Look look;
    final boolean isUnlike;
    final boolean isCalledDerived;

    /** How many slots of rows are above it. */
    final int place;

    /** By column of {@link ReadRows}; NaN stands for none. */
    final double[] figures;

    /** Whether an empty line or the start of the file is directly above it. */
    final boolean isAfterGap;

    Verdict verdict;

    /** Whether nothing but a guess speaks against taking it as a row. */
    boolean looksLikeARow;

    /** Whether it is proven to be a balance or a turnover of an account. */
    boolean isOfAccount;

    /** The rows whose sum it has or nearly has. */
    Optional<RunningSums.Run> run = Optional.empty();

    /** What the audit makes of it. */
    enum Verdict {
        /** It has figures that nothing explains so far. */
        OPEN,
        /** It has no figures, or those of a title or a header. */
        HEADING,
        PROVEN,
        OTHER_TABLE,
        /** It says that it is a sum, and is not. */
        DIFFERS
    }

    LeftLine(Row row, Looks looks, ReadRows rows, double[] figures, boolean isAfterGap) {
        this.place = rows.slotsBefore(row.line());
        this.row = row;
        this.look = looks.of(row);
        this.isCalledDerived = looks.isCalledDerived(row, look);
        // An item may lack its code, and still has its number.
        this.isUnlike = looks.isUnlike(look)
                && (isCalledDerived || look.marks().bold() || look.hasFormula() || !rows.lacksNumber(place, figures));
        this.looksLikeARow = !isUnlike && !isAfterGap && !isCalledDerived;
        this.figures = figures;
        this.isAfterGap = isAfterGap;
        this.verdict = stated().findAny().isPresent() ? Verdict.OPEN : Verdict.HEADING;
    }

    /** The columns in which it has a figure other than 0. */
    IntStream stated() {
        return IntStream.range(0, figures.length).filter(column -> Math.abs(figures[column]) > 0);
    }

    boolean is(Verdict wanted) {
        return verdict == wanted;
    }
}
