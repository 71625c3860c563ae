package io.landfall.reading.check;

import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.total.FormFormulas;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the cells of a form with what its formulas give. Each figure may be rounded, so it may be off by half a unit of its last
 * digit. A cell agrees if these errors, passed through the formula, explain the difference.
 */
public final class FormArithmetic {
    private static final double RELATIVE_NOISE = 1e-12;

    private final FormFormulas formulas;
    private final FormCells form;

    /** One cell against one formula. {@code written} is empty for an empty cell. */
    public record Result(
            FormFormula formula,
            String line,
            String column,
            Optional<BigDecimal> written,
            BigDecimal expected,
            boolean agrees) {
        /** Whether its formula reads the cell of another result. */
        boolean reads(Result other) {
            return formula.over() == Over.LINES
                    ? column.equals(other.column) && formula.inputs().containsValue(other.line)
                    : line.equals(other.line) && formula.inputs().containsValue(other.column);
        }
    }

    public FormArithmetic(FormFormulas formulas, FormCells form) {
        this.formulas = formulas;
        this.form = form;
    }

    /** The cells that follow from others of the same form. One whose inputs are all empty has no result. */
    public List<Result> withinForm() {
        List<Result> results = new ArrayList<>();
        List<String> columns = formulas.columns();
        Map<FormFormula, List<Map.Entry<String, String>>> cells = new LinkedHashMap<>();
        for (String line : formulas.lines()) {
            // Forms differ in how a column such as "% of plan" compares two ratios.
            boolean isRatio = formulas.rules().neverAdds(line);
            for (String column : columns) {
                formulas.at(line, column).stream()
                        .filter(formula -> !isRatio || formula.over() == Over.LINES)
                        .forEach(formula -> cells.computeIfAbsent(formula, any -> new ArrayList<>())
                                .add(Map.entry(line, column)));
            }
        }
        cells.forEach((formula, own) -> {
            int digits = usualDigits(own.stream().flatMap(cell -> form.at(cell.getKey(), cell.getValue()).stream()));
            own.forEach(cell ->
                    compare(formula, cell.getKey(), cell.getValue(), digits).ifPresent(results::add));
        });
        return results;
    }

    private Optional<Result> compare(FormFormula formula, String line, String column, int digits) {
        Map<String, BigDecimal> inputs = new HashMap<>();
        for (String input : formula.inputs().values()) {
            (formula.over() == Over.LINES ? form.at(input, column) : form.at(line, input))
                    .ifPresent(value -> inputs.put(input, value));
        }
        Optional<BigDecimal> written = form.at(line, column);
        if (inputs.isEmpty() || (written.isEmpty() && !formulas.adds(line, column))) {
            return Optional.empty();
        }
        return formula.value(inputs).map(expected -> {
            BigDecimal own = written.orElse(BigDecimal.ZERO);
            double excess = own.subtract(expected).abs().doubleValue() - error(own, digits);
            return new Result(
                    formula,
                    line,
                    column,
                    written,
                    expected,
                    excess <= 0 || excess <= spread(formula, inputs, expected));
        });
    }

    /** How far the rounding of its inputs can move the value of a formula. */
    private static double spread(FormFormula formula, Map<String, BigDecimal> inputs, BigDecimal expected) {
        int digits = usualDigits(inputs.values().stream());
        Map<String, BigDecimal> moved = new HashMap<>(inputs);
        double spread = 0;
        for (Map.Entry<String, BigDecimal> input : inputs.entrySet()) {
            double most = 0;
            for (int sign : new int[] {-1, 1}) {
                moved.put(
                        input.getKey(),
                        input.getValue().add(BigDecimal.valueOf(sign * error(input.getValue(), digits))));
                most = Math.max(
                        most,
                        formula.value(moved)
                                .orElse(expected)
                                .subtract(expected)
                                .abs()
                                .doubleValue());
            }
            moved.put(input.getKey(), input.getValue());
            spread += most;
        }
        return spread;
    }

    /**
     * The cells of a year to date, in the lines that are added over time. One agrees if it continues the form before, or if it is the
     * sum of all periods. So one mistake does not fail the rest of the year.
     *
     * @param earlier the forms before this one, the latest first, up to a missing one or the start of the year
     * @param areAll whether they reach the start of the year
     */
    List<Result> yearToDate(FormFormula formula, List<FormCells> earlier, boolean areAll) {
        List<Result> results = new ArrayList<>();
        for (String line : formulas.lines()) {
            Optional<BigDecimal> written = form.at(line, formula.target());
            List<BigDecimal> continued = Stream.concat(
                            form.at(line, formula.monthly()).stream(),
                            earlier.stream().limit(1).flatMap(before -> before.at(line, formula.target()).stream()))
                    .toList();
            List<BigDecimal> periods = Stream.concat(Stream.of(form), earlier.stream())
                    .flatMap(each -> each.at(line, formula.monthly()).stream())
                    .toList();
            // Some lines are only reported for the year to date.
            if (!periods.isEmpty()
                    && formulas.rules().form().orElseThrow().ruleOf(line).equals("sum")) {
                BigDecimal own = written.orElse(BigDecimal.ZERO);
                results.add(new Result(
                        formula,
                        line,
                        formula.target(),
                        written,
                        sum(continued),
                        isSum(own, continued) || (areAll && isSum(own, periods))));
            }
        }
        return results;
    }

    private static boolean isSum(BigDecimal total, List<BigDecimal> parts) {
        List<BigDecimal> all = Stream.concat(Stream.of(total), parts.stream()).toList();
        int digits = usualDigits(all.stream());
        return total.subtract(sum(parts)).abs().doubleValue()
                <= all.stream().mapToDouble(figure -> error(figure, digits)).sum();
    }

    private static BigDecimal sum(List<BigDecimal> parts) {
        return parts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The decimals that most of some figures have at least. Beside 9716.5 and 3101.1, 468 means 468.0. */
    public static int usualDigits(Stream<BigDecimal> figures) {
        int[] digits = figures.filter(figure -> figure.signum() != 0)
                .mapToInt(BigDecimal::scale)
                .sorted()
                .toArray();
        return digits.length == 0 ? 0 : Math.max(0, digits[(digits.length - 1) / 2]);
    }

    /** How much rounding may have changed a figure that has at least so many decimals. */
    public static double error(BigDecimal figure, int digits) {
        return Math.pow(10, -Math.max(digits, figure.scale())) / 2
                + RELATIVE_NOISE * figure.abs().doubleValue();
    }
}
