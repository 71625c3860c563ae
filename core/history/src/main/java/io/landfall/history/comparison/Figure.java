package io.landfall.history.comparison;

import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The totals of one column in one unit.
 *
 * @param unit empty if all rows have the same
 * @param total for all time; empty for a mean without weight
 * @param months by month; the rows without a date are under an empty text
 */
public record Figure(Measure measure, String unit, Optional<BigDecimal> total, Map<String, BigDecimal> months) {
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
                                        .toList())));
            } else if (bySpelling.size() <= UnitTotals.MAX_UNITS) {
                figures.add(of(rules, measure, "", bySpelling.values()));
            }
        }
        return figures;
    }

    private static Figure of(TotalRules rules, Measure measure, String unit, Collection<Map<String, Total>> spellings) {
        Map<String, Total> months = new HashMap<>();
        spellings.forEach(each -> each.forEach((month, total) -> months.merge(month, total, Total::plus)));
        Map<String, BigDecimal> values = new TreeMap<>();
        months.forEach((month, total) -> value(rules, measure, total).ifPresent(value -> values.put(month, value)));
        return new Figure(measure, unit, value(rules, measure, sum(months)), values);
    }

    private static Total sum(Map<String, Total> months) {
        return months.values().stream().reduce(Total.NONE, Total::plus);
    }

    private static Optional<BigDecimal> value(TotalRules rules, Measure measure, Total total) {
        return total.value()
                .map(value ->
                        total.isMean() ? value.setScale(rules.digitsOfMean(measure), RoundingMode.HALF_UP) : value);
    }
}
