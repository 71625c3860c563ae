package io.landfall.reading.check;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.YearMonth;
import java.util.Map;
import java.util.Optional;

/**
 * The figures of one filled form.
 *
 * @param month the last one of its period
 * @param lines by their declared names
 * @param isWhole false if lines are rejected, new or repeated, so that a difference proves nothing
 */
public record FormCells(Optional<YearMonth> month, Map<String, Line> lines, boolean isWhole) {
    /** Binary fractions are noise behind so many digits. */
    private static final MathContext DIGITS = new MathContext(14);

    /**
     * One line.
     *
     * @param row its number among the rows of the file, from 1
     * @param figures by column, without empty cells
     */
    public record Line(long row, Map<String, BigDecimal> figures) {}

    /** A figure without trailing zeros; empty for an empty cell. */
    public Optional<BigDecimal> at(String line, String column) {
        return Optional.ofNullable(lines.get(line))
                .map(known -> known.figures().get(column))
                .map(figure -> figure.round(DIGITS).stripTrailingZeros());
    }

    /** The same with 0 for an empty cell. */
    public double number(String line, String column) {
        return at(line, column).map(BigDecimal::doubleValue).orElse(0.0);
    }
}
