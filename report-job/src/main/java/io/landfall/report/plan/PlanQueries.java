package io.landfall.report.plan;

import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The queries of a checked plan. They select from {@link PlanResult}, and no text of a person is in them. */
public final class PlanQueries {
    /** The query with a total for each currency or unit. */
    static final String UNIT_TOTALS = "unit_totals";

    private final ReportPlan plan;
    private final String figures;

    /** Takes a plan that was checked. */
    public PlanQueries(ReportPlan plan) {
        this.plan = plan;
        this.figures = String.join(", ", figures(plan));
    }

    static List<String> figures(ReportPlan plan) {
        return IntStream.rangeClosed(1, plan.figures().size())
                .mapToObj(i -> "figure" + i)
                .toList();
    }

    /** A form that 1.1 or 1.2 saved, with today's queries. A template of 1.1 shows the totals of units as further groups. */
    public FormArchive renewed(FormArchive saved) {
        if (saved.file(PlanResult.FILE).isPresent()) {
            return saved;
        }
        Map<String, String> queries = queries();
        if (saved.file(UNIT_TOTALS + ".sql").isEmpty()) {
            queries.put("groups", groups("group") + " OR kind = 'unit'");
            queries.put("mixed", select("name AS remark", "note"));
        }
        Map<String, byte[]> files = new TreeMap<>();
        saved.names().forEach(name -> files.put(name, saved.file(name).orElseThrow()));
        files.putAll(files(queries));
        return new FormArchive(files);
    }

    Map<String, byte[]> files() {
        return files(queries());
    }

    private Map<String, byte[]> files(Map<String, String> queries) {
        Map<String, byte[]> files = new TreeMap<>(Map.of(PlanResult.FILE, Json.bytes(plan)));
        queries.forEach((name, sql) -> files.put(name + ".sql", (sql + "\n").getBytes(StandardCharsets.UTF_8)));
        return files;
    }

    private Map<String, String> queries() {
        Map<String, String> queries = new TreeMap<>();
        queries.put("groups", groups("group"));
        queries.put(UNIT_TOTALS, select("name, " + figures, "unit"));
        queries.put("total", select(figures, "total"));
        queries.put(
                "lacking", "SELECT remark FROM warnings WHERE kind = 'missing'\nUNION ALL " + select("name", "note"));
        if (plan.across().isPresent()) {
            queries.putAll(new AcrossQueries(plan).all());
        } else if (plan.groups().size() == 2) {
            queries.put("lines", groups("line"));
        }
        if (plan.chart() != ReportPlan.Chart.NONE) {
            String drawn = figures(plan).get(plan.leadingFigure());
            queries.put("drawn", select("name, try_cast(%1$s AS DECIMAL(38, 12)) AS %1$s".formatted(drawn), "drawn"));
        }
        return queries;
    }

    private String groups(String kind) {
        String type = ReportPlan.TIMES.contains(plan.groups().get(0)) ? "DATE" : "STRING";
        return select("group_id, CAST(nullif(key1, '') AS " + type + ") AS key1, name, " + figures, kind);
    }

    static String select(String columns, String kind) {
        return "SELECT " + columns + "\nFROM " + PlanResult.TABLE + " WHERE kind = '" + kind + "'";
    }
}
