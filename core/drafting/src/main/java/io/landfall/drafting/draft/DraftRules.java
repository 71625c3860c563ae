package io.landfall.drafting.draft;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.series.SeenFile;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the rules that hold in all rows of a table, as formulas. Each needs enough rows to be no coincidence. */
final class DraftRules {
    private static final int MIN_ROWS = 30;
    private static final int MIN_DIFFERENT = 10;
    private static final int MAX_NUMBERS = 20;
    private static final int MAX_SUMMED = 4;
    private static final int MAX_EQUATIONS = 4;
    private static final int MAX_SCALE = 6;

    /** A column by its name in formulas, with NaN for cells that have no number. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Numbers(String name, boolean isSummed, ColumnType type, int scale, double[] values) {}

    private DraftRules() {}

    static List<String> of(ContractDraft draft, List<SeenFile> files, DraftColumns columns) {
        DatasetContract contract = draft.contract();
        List<Numbers> numbers = OverviewColumns.numbers(contract.columns()).stream()
                .filter(column -> !SummedHeaders.isCode(column.source())
                        && !column.source().contains("%")
                        && files.stream().allMatch(file -> file.has(column.name())))
                .limit(MAX_NUMBERS)
                .map(column -> new Numbers(
                        FormulaText.bracketed(contract.formulaNames().spelling(column.name())),
                        contract.overview().sums().contains(column.name()),
                        column.type(),
                        column.type() instanceof ColumnType.Decimal exact
                                ? exact.scale()
                                : columns.merged(column.name()).orElseThrow().sizes().scale,
                        files.stream()
                                .flatMap(file -> file.numbers(column.name()).stream())
                                .mapToDouble(Double::doubleValue)
                                .toArray()))
                .filter(column -> DoubleStream.of(column.values())
                                .filter(Double::isFinite)
                                .count()
                        >= MIN_ROWS)
                .toList();
        List<String> rules = new ArrayList<>();
        for (Numbers column :
                numbers.stream().filter(Numbers::isSummed).limit(MAX_SUMMED).toList()) {
            if (DoubleStream.of(column.values()).noneMatch(Double::isNaN)) {
                rules.add("NOT(ISBLANK(" + column.name() + "))");
            }
            if (DoubleStream.of(column.values()).noneMatch(value -> value < 0)) {
                rules.add(column.name() + " >= 0");
            }
        }
        numbers.stream()
                .flatMap(result -> equation(result, numbers).stream())
                .limit(MAX_EQUATIONS)
                .forEach(rules::add);
        return ProveRules.holding(rules, draft, files);
    }

    private static Optional<String> equation(Numbers result, List<Numbers> all) {
        List<Numbers> others =
                all.stream().filter(column -> !column.equals(result)).toList();
        for (int first = 0; first < others.size(); first++) {
            Numbers one = others.get(first);
            for (Numbers other : others.subList(first + 1, others.size())) {
                Optional<String> found =
                        equation(result, one, other, true).or(() -> equation(result, one, other, false));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /** A result may be rounded to its last digit. Rows with an empty cell break no rule. */
    private static Optional<String> equation(Numbers result, Numbers one, Numbers other, boolean isProduct) {
        double[] wanted = result.values();
        double[] left = one.values();
        double[] right = other.values();
        BigDecimal digit = BigDecimal.ONE.movePointLeft(Math.min(MAX_SCALE, result.scale()));
        double tolerance = 0.500001 * digit.doubleValue();
        DoubleBinaryOperator operation = isProduct ? (a, b) -> a * b : Double::sum;
        IntPredicate breaks = row -> Math.abs(wanted[row] - operation.applyAsDouble(left[row], right[row])) > tolerance;
        // Adding 0 and multiplying by 1 show nothing.
        IntPredicate shows =
                row -> Math.abs(wanted[row] - left[row]) > tolerance && Math.abs(wanted[row] - right[row]) > tolerance;
        if (IntStream.range(0, wanted.length).anyMatch(breaks)
                || IntStream.range(0, wanted.length)
                                .filter(shows)
                                .mapToDouble(row -> wanted[row])
                                .distinct()
                                .limit(MIN_DIFFERENT)
                                .count()
                        < MIN_DIFFERENT) {
            return Optional.empty();
        }
        // A formula compares a decimal column within half of its last digit.
        boolean isExact = result.type() instanceof ColumnType.Decimal
                || Stream.of(result, one, other).allMatch(column -> column.type() instanceof ColumnType.Int64);
        String margin = (result.scale() == 0 ? new BigDecimal("0.5") : digit).toPlainString();
        String formula = isExact
                ? result.name() + " = " + one.name() + (isProduct ? " * " : " + ") + other.name()
                : "ABS(" + result.name() + " - " + one.name() + (isProduct ? " * " : " - ") + other.name() + ") <= "
                        + margin;
        return Optional.of(formula);
    }
}
