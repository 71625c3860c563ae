package io.landfall.reading.check;

import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.total.FormFormulas;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the cells of a form with what its formulas give. Each figure may be rounded, so it may be off by half a unit of its last
 * digit. A cell agrees if these errors, passed through the formula, explain the difference. A total may also include lines that the
 * contract does not declare, but then the same ones in all columns.
 */
public final class FormArithmetic {
    private static final double RELATIVE_NOISE = 1e-12;

    /** A total may include any choice of so many new lines. Of more, it includes all or none. */
    private static final int MAX_CHOSEN_LINES = 6;

    private final FormFormulas formulas;
    private final FormCells form;
    private final List<String> newLines;

    /** Whether more rows are rejected than declared lines are absent, so that a total may include an unknown one. */
    private final boolean hasRejectedNewLines;

    /**
     * One cell against one formula.
     *
     * @param written empty for an empty cell
     * @param tolerance the difference that rounding explains
     * @param isCertain false if a rejected or repeated line may explain a difference
     */
    public record Result(
            FormFormula formula,
            Cell cell,
            Optional<BigDecimal> written,
            BigDecimal expected,
            double tolerance,
            boolean isCertain) {
        public boolean agrees() {
            return written.orElse(BigDecimal.ZERO).subtract(expected).abs().doubleValue() <= tolerance;
        }

        /** Whether its formula reads the cell of another result. */
        boolean reads(Result other) {
            return formula.reads(cell).contains(other.cell);
        }
    }

    public FormArithmetic(FormFormulas formulas, FormCells form) {
        this.formulas = formulas;
        this.form = form;
        Set<String> declared = Set.copyOf(formulas.lines());
        this.newLines = form.lines().entrySet().stream()
                .filter(line -> !declared.contains(line.getKey()) && hasFigures(line.getValue()))
                .sorted(Comparator.comparing(line -> line.getValue().rows().get(0)))
                .map(Map.Entry::getKey)
                .toList();
        this.hasRejectedNewLines = form.rejected()
                > declared.stream().mapToInt(line -> absentRows(form, line)).sum();
    }

    /** A form that is read as one table may store the line "1, 2, 3, 4" that numbers the columns of a later section. */
    private static boolean hasFigures(FormCells.Line line) {
        double[] figures = line.figures().values().stream()
                .mapToDouble(BigDecimal::doubleValue)
                .sorted()
                .toArray();
        boolean isNumbering = figures.length > 2
                && figures[0] >= 1
                && figures[0] <= figures.length
                && IntStream.range(1, figures.length).allMatch(at -> figures[at] == figures[0] + at);
        return figures.length > 0 && !isNumbering;
    }

    private int absentRows(FormCells filled, String line) {
        FormCells.Line found = filled.lines().get(line);
        return Math.max(
                0, formulas.rowsOf(line) - (found == null ? 0 : found.rows().size()));
    }

    /** False for a cell that is repeated, or may be in a rejected row. Any other absent cell is 0. */
    private boolean isKnown(FormCells filled, Cell cell) {
        FormCells.Line line = filled.lines().get(cell.line());
        if (line != null && line.figures().containsKey(cell.column())) {
            return !line.repeated().contains(cell.column());
        }
        return filled.rejected() == 0 || absentRows(filled, cell.line()) == 0;
    }

    /** The cells that follow from others of the same form. One whose inputs are all empty has no result. */
    public List<Result> withinForm() {
        List<String> columns = formulas.columns();
        Map<FormFormula, List<Cell>> cells = new LinkedHashMap<>();
        for (String line :
                Stream.concat(formulas.lines().stream(), newLines.stream()).toList()) {
            // Forms differ in how a column such as "% of plan" compares two ratios.
            boolean isRatio = formulas.rules().neverAdds(line);
            for (String column : columns) {
                formulas.at(line, column).stream()
                        .filter(formula -> !isRatio || formula.over() != Over.COLUMNS)
                        .forEach(formula -> cells.computeIfAbsent(formula, any -> new ArrayList<>())
                                .add(new Cell(line, column)));
            }
        }
        List<Result> results = new ArrayList<>();
        cells.forEach((formula, own) -> {
            int digits = usualDigits(own.stream().flatMap(cell -> form.at(cell).stream()));
            List<Result> declared = own.stream()
                    .flatMap(cell -> compare(formula, cell, digits).stream())
                    .toList();
            results.addAll(mayIncludeNewLines(formula) ? withNewLines(declared, digits) : declared);
        });
        return results;
    }

    private static boolean mayIncludeNewLines(FormFormula formula) {
        return formula.over() == Over.LINES && !formula.isRatio();
    }

    /** The cells of one total, with the choice of new lines under which the fewest differ. */
    private List<Result> withNewLines(List<Result> declared, int digits) {
        List<String> candidates = newLines.stream()
                .filter(line -> declared.stream()
                        .anyMatch(
                                result -> form.at(line, result.cell().column()).isPresent()))
                .toList();
        List<Result> best = declared;
        for (List<String> chosen : choices(candidates)) {
            List<Result> results = declared.stream()
                    .map(result -> plus(result, chosen, digits))
                    .toList();
            if (differing(results).size() < differing(best).size()) {
                best = results;
            }
        }
        return best;
    }

    private static List<List<String>> choices(List<String> lines) {
        if (lines.size() > MAX_CHOSEN_LINES) {
            return List.of(lines);
        }
        return IntStream.range(1, 1 << lines.size())
                .mapToObj(bits -> IntStream.range(0, lines.size())
                        .filter(at -> ((bits >> at) & 1) == 1)
                        .mapToObj(lines::get)
                        .toList())
                .toList();
    }

    private Result plus(Result result, List<String> lines, int digits) {
        List<Cell> cells = lines.stream()
                .map(line -> new Cell(line, result.cell().column()))
                .toList();
        List<BigDecimal> parts =
                cells.stream().flatMap(cell -> form.at(cell).stream()).toList();
        return new Result(
                result.formula(),
                result.cell(),
                result.written(),
                result.expected().add(sum(parts)),
                result.tolerance()
                        + cells.stream()
                                .filter(cell -> form.at(cell).isPresent())
                                .mapToDouble(cell -> form.error(cell, digits))
                                .sum(),
                result.isCertain() && cells.stream().allMatch(cell -> isKnown(form, cell)));
    }

    static List<Result> differing(List<Result> results) {
        return results.stream().filter(result -> !result.agrees()).toList();
    }

    private Optional<Result> compare(FormFormula formula, Cell cell, int digits) {
        Map<String, BigDecimal> inputs = new HashMap<>();
        for (String input : formula.inputs().values()) {
            form.at(formula.cell(input, cell)).ifPresent(value -> inputs.put(input, value));
        }
        Optional<BigDecimal> written = form.at(cell);
        if (inputs.isEmpty() || (written.isEmpty() && !formulas.adds(cell.line(), cell.column()))) {
            return Optional.empty();
        }
        boolean isCertain = isKnown(form, cell)
                && formula.reads(cell).stream().allMatch(input -> isKnown(form, input))
                && !(hasRejectedNewLines && mayIncludeNewLines(formula));
        return formula.value(inputs).map(expected -> {
            BigDecimal own = written.orElse(BigDecimal.ZERO);
            double error = form.error(cell, digits);
            // The spread takes long, and most cells agree without it.
            boolean isClose = own.subtract(expected).abs().doubleValue() <= error;
            return new Result(
                    formula,
                    cell,
                    written,
                    expected,
                    isClose ? error : error + spread(formula, cell, inputs, expected),
                    isCertain);
        });
    }

    /** How far the rounding of its inputs can move the value of a formula. */
    private double spread(FormFormula formula, Cell cell, Map<String, BigDecimal> inputs, BigDecimal expected) {
        int digits = usualDigits(inputs.values().stream());
        Map<String, BigDecimal> moved = new HashMap<>(inputs);
        double spread = 0;
        for (Map.Entry<String, BigDecimal> input : inputs.entrySet()) {
            double error = form.error(formula.cell(input.getKey(), cell), digits);
            double most = 0;
            for (int sign : new int[] {-1, 1}) {
                moved.put(input.getKey(), input.getValue().add(BigDecimal.valueOf(sign * error)));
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
        // A new line that the form before lacks may have had another name there.
        Stream<String> continuing = newLines.stream()
                .filter(line -> earlier.isEmpty() || earlier.get(0).lines().containsKey(line));
        return Stream.concat(formulas.lines().stream(), continuing)
                .filter(line -> formulas.has(line, formula.target())
                        && formulas.rules().form().orElseThrow().ruleOf(line).equals("sum"))
                .flatMap(line -> yearToDate(formula, line, earlier, areAll).stream())
                .toList();
    }

    private Optional<Result> yearToDate(FormFormula formula, String line, List<FormCells> earlier, boolean areAll) {
        Cell total = new Cell(line, formula.target());
        Cell monthly = new Cell(line, formula.monthly());
        List<Part> periods = Stream.concat(Stream.of(form), earlier.stream())
                .flatMap(each -> Part.of(each, monthly))
                .toList();
        if (periods.isEmpty()) {
            return Optional.empty(); // some lines are only reported for the year to date
        }
        List<FormCells> before = earlier.stream().limit(1).toList();
        List<Part> continued = Stream.concat(
                        Part.of(form, monthly), before.stream().flatMap(each -> Part.of(each, total)))
                .toList();
        boolean isCertain = isKnown(form, total)
                && isKnown(form, monthly)
                && before.stream().allMatch(each -> isKnown(each, total));
        Result ofAll = asSum(formula, total, periods, isCertain);
        return Optional.of(areAll && ofAll.agrees() ? ofAll : asSum(formula, total, continued, isCertain));
    }

    /** A figure in the form of one period. */
    private record Part(FormCells form, Cell cell, BigDecimal figure) {
        static Stream<Part> of(FormCells form, Cell cell) {
            return form.at(cell).map(figure -> new Part(form, cell, figure)).stream();
        }
    }

    private Result asSum(FormFormula formula, Cell total, List<Part> parts, boolean isCertain) {
        Optional<BigDecimal> written = form.at(total);
        List<Part> all = Stream.concat(
                        Stream.of(new Part(form, total, written.orElse(BigDecimal.ZERO))), parts.stream())
                .toList();
        int digits = usualDigits(all.stream().map(Part::figure));
        double tolerance = all.stream()
                .mapToDouble(part -> part.form.error(part.cell, digits))
                .sum();
        return new Result(
                formula, total, written, sum(parts.stream().map(Part::figure).toList()), tolerance, isCertain);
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
