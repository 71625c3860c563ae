package io.landfall.report.plan;

import io.landfall.contract.form.saved.ReportPlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The queries of a plan with periods across. Periods that don't fit on a page continue in a further table, a block. */
record AcrossQueries(ReportPlan plan) {
    /** The columns of a block. */
    static final List<Integer> PLACES = List.of(1, 2, 3, 4, 5, 6);

    Map<String, String> all() {
        Map<String, String> queries = new TreeMap<>();
        queries.put(
                "periods",
                PlanQueries.select(
                        "position DIV %1$s AS block, mod(position, %1$s) + 1 AS place, name AS title"
                                .formatted(PLACES.size()),
                        "period"));
        queries.put(
                "blocks",
                "SELECT block, " + spread("max(title) FILTER (WHERE place = #) AS period_#")
                        + "\nFROM periods GROUP BY block ORDER BY block");
        PLACES.forEach(place -> queries.put("place" + place, "SELECT block FROM periods WHERE place = " + place));
        queries.put("across", cells("'group'"));
        queries.put("across_totals", cells("'unit', 'total'"));
        return queries;
    }

    /** The columns of a figure: its periods, and then all of them together. */
    static List<String> columns(String figure) {
        return Stream.concat(PLACES.stream().map(place -> figure + "_" + place), Stream.of(figure))
                .toList();
    }

    private String cells(String kinds) {
        return "SELECT block, name, %s\nFROM %s CROSS JOIN blocks WHERE kind IN (%s) ORDER BY block, position"
                .formatted(
                        PlanQueries.figures(plan).stream()
                                .map(figure -> figure + ", "
                                        + spread("try_element_at(%1$s_parts, int(%2$s * block + #)) AS %1$s_#"
                                                .formatted(figure, PLACES.size())))
                                .collect(Collectors.joining(", ")),
                        PlanResult.TABLE,
                        kinds);
    }

    /** A column for each place, whose number replaces {@code #}. */
    private static String spread(String column) {
        return PLACES.stream()
                .map(place -> column.replace("#", place.toString()))
                .collect(Collectors.joining(",\n       "));
    }
}
