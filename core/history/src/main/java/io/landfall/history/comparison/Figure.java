package io.landfall.history.comparison;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The totals of one column in one unit.
 *
 * @param unit empty if all rows have the same
 * @param total for all time; empty for a mean without weight
 * @param months by month; the rows without a date are under an empty text
 * @param sources what each month's value was calculated from
 */
public record Figure(
        Measure measure,
        String unit,
        Optional<BigDecimal> total,
        Map<String, BigDecimal> months,
        Map<String, Total> sources) {
    /** Those of a dataset, its main total first. Amounts in different units are never added up. */
    public static List<Figure> of(TotalRules rules, Map<MonthTotals.Key, Total> totals) {
        return of(rules, rules.measures(), totals);
    }

    /** The same for any numbers that were added up. */
    public static List<Figure> of(TotalRules rules, List<Measure> measures, Map<MonthTotals.Key, Total> totals) {
        List<Figure> figures = new ArrayList<>();
        for (Measure measure : measures) {
            Map<String, Map<String, Total>> bySpelling = new TreeMap<>();
            totals.forEach((key, total) -> {
                if (key.column().equals(measure.column())) {
                    bySpelling
                            .computeIfAbsent(key.unit(), any -> new HashMap<>())
                            .put(key.month(), total);
                }
            });
            UnitTotals units = rules.units(bySpelling.entrySet().stream()
                    .map(unit -> Map.entry(
                            unit.getKey(), sum(unit.getValue()).value().orElse(BigDecimal.ZERO)))
                    .toList());
            if (units.isMixed() || rules.form().isPresent()) {
                units.parts()
                        .forEach(unit -> figures.add(of(
                                rules,
                                measure,
                                unit.unit().english(),
                                unit.spellings().stream()
                                        .filter(bySpelling::containsKey)
                                        .map(bySpelling::get)
                                        .toList(),
                                totals)));
            } else if (bySpelling.size() <= UnitTotals.MAX_UNITS) {
                figures.add(of(rules, measure, "", bySpelling.values(), totals));
            }
        }
        return figures;
    }

    private static Figure of(
            TotalRules rules,
            Measure measure,
            String unit,
            Collection<Map<String, Total>> spellings,
            Map<MonthTotals.Key, Total> all) {
        Map<String, Total> months = new HashMap<>();
        spellings.forEach(each -> each.forEach((month, total) -> months.merge(month, total, Total::plus)));
        Set<String> filled = Set.copyOf(months.keySet());
        if (rules.averages(measure, unit)) {
            all.forEach(
                    (key, other) -> months.merge(key.month(), periods(rules, measure, unit, key, other), Total::plus));
        }
        Map<String, BigDecimal> values = new TreeMap<>();
        filled.forEach(month -> value(rules, measure, months.getOrDefault(month, Total.NONE))
                .ifPresent(value -> values.put(month, value)));
        return new Figure(measure, unit, value(rules, measure, sum(months)), values, months);
    }

    /** The periods that any other total shows. One that is no mean shows only its month, which is no period of weekly forms. */
    private static Total periods(TotalRules rules, Measure measure, String unit, MonthTotals.Key key, Total other) {
        return key.month().isEmpty() || rules.form().orElseThrow().months() == 0
                ? Total.NONE.overPeriodsOf(other)
                : rules.periodFor(measure, unit, YearMonth.parse(key.month()).atDay(1));
    }

    /** The value of some months, after a change of their total; empty if none of them has a value. */
    public Optional<BigDecimal> during(TotalRules rules, Predicate<String> isWanted, UnaryOperator<Total> change) {
        Map<String, Total> wanted = new HashMap<>(sources);
        wanted.keySet().removeIf(isWanted.negate());
        return months.keySet().stream().anyMatch(isWanted)
                ? value(rules, measure, change.apply(sum(wanted)))
                : Optional.empty();
    }

    private static Total sum(Map<String, Total> months) {
        return months.values().stream().reduce(Total.NONE, Total::plus);
    }

    private static Optional<BigDecimal> value(TotalRules rules, Measure measure, Total total) {
        return total.value()
                .map(value -> total.isMean()
                        ? value.setScale(rules.digitsOfMean(measure), RoundingMode.HALF_UP)
                        : plain(rules.contract(), measure, value));
    }

    /** Floating-point numbers are added with many decimals, and the zeros among them say nothing. */
    private static BigDecimal plain(DatasetContract contract, Measure measure, BigDecimal sum) {
        boolean isBinary = contract.columns().stream()
                .anyMatch(column ->
                        column.name().equals(measure.column()) && column.type() instanceof ColumnType.Float64);
        return isBinary ? sum.setScale(Math.max(0, sum.stripTrailingZeros().scale())) : sum;
    }
}
