package io.landfall.reading.check;

import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The figures of one filled form, with all its sections.
 *
 * @param month the last one of its period
 * @param lines by their declared names; a new line by its own
 * @param rejected how many rows of its file are rejected
 * @param factors by column: what the figures of the file were multiplied by, if it has them in another unit
 */
public record FormCells(
        Optional<YearMonth> month, Map<String, Line> lines, long rejected, Map<String, BigDecimal> factors) {
    /** Binary fractions are noise behind so many digits. */
    private static final MathContext DIGITS = new MathContext(14);

    /** Of a file that has the units of its contract. */
    public FormCells(Optional<YearMonth> month, Map<String, Line> lines, long rejected) {
        this(month, lines, rejected, Map.of());
    }

    /** The {@link #factors} of a file with a layout. Of several for one column, the largest counts. */
    public static Map<String, BigDecimal> factorsOf(Optional<TableLayout> layout) {
        Map<String, BigDecimal> factors = new HashMap<>();
        for (Table table : layout.map(TableLayout::tables).orElse(List.of())) {
            table.spellings()
                    .forEach((column, spelling) -> spelling.conversion()
                            .filter(conversion -> conversion.offset().signum() == 0)
                            .ifPresent(conversion -> factors.merge(
                                    column,
                                    conversion.factor().divide(conversion.divisor(), DIGITS),
                                    BigDecimal::max)));
        }
        return Map.copyOf(factors);
    }

    /**
     * One line.
     *
     * @param rows its numbers among the rows of the file, from 1; several sections may have it
     * @param figures by column, without empty cells
     * @param repeated the columns in which it has several figures
     */
    public record Line(List<Long> rows, Map<String, BigDecimal> figures, Set<String> repeated) {
        public Line(long row, Map<String, BigDecimal> figures) {
            this(List.of(row), figures, Set.of());
        }

        /** With a later row of the same name. Of two figures it keeps the first. */
        public Line and(Line next) {
            List<Long> all = new ArrayList<>(rows);
            all.addAll(figures.isEmpty() ? 0 : all.size(), next.rows);
            Map<String, BigDecimal> both = new HashMap<>(next.figures);
            both.putAll(figures);
            Set<String> twice = new HashSet<>(repeated);
            next.figures.keySet().stream().filter(figures::containsKey).forEach(twice::add);
            return new Line(all, both, twice);
        }
    }

    /** A figure without trailing zeros; empty for an empty cell. */
    public Optional<BigDecimal> at(String line, String column) {
        return Optional.ofNullable(lines.get(line))
                .map(known -> known.figures().get(column))
                .map(figure -> figure.round(DIGITS).stripTrailingZeros());
    }

    public Optional<BigDecimal> at(Cell cell) {
        return at(cell.line(), cell.column());
    }

    /** The same with 0 for an empty cell. */
    public double number(String line, String column) {
        return at(line, column).map(BigDecimal::doubleValue).orElse(0.0);
    }

    /**
     * How much rounding may have changed a cell that has at least so many decimals. A converted figure was rounded as the sender
     * wrote it, with the decimals of its column: 94.7 thousand may be off by 50.
     */
    double error(Cell cell, int digits) {
        BigDecimal figure = at(cell).orElse(BigDecimal.ZERO);
        BigDecimal factor = factors.get(cell.column());
        if (factor == null) {
            return FormArithmetic.error(figure, digits);
        }
        UnaryOperator<BigDecimal> written =
                value -> value.divide(factor, DIGITS).stripTrailingZeros();
        int usual = FormArithmetic.usualDigits(lines.keySet().stream()
                .flatMap(line -> at(line, cell.column()).stream())
                .map(written));
        return FormArithmetic.error(written.apply(figure), usual) * factor.abs().doubleValue();
    }
}
