package io.landfall.bot.picture;

import io.landfall.bot.picture.PlanPreview.Line;
import io.landfall.bot.totals.DatasetRemarks;
import io.landfall.bot.totals.Field;
import io.landfall.bot.totals.RowTotals;
import io.landfall.contract.form.saved.ReportPeriod;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.form.saved.ReportPlan.Figure;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A report's plan as one query of PostgreSQL. */
record PlanQuery(ShownRows rows, ReportPlan plan) {
    private static final String QUERY = """
            SELECT * FROM (
              SELECT key1, key2, grouping(key1) + grouping(key2) AS level, %s
              FROM (SELECT %s AS key1, %s AS key2 %s FROM %s AND %s) AS chosen
              GROUP BY ROLLUP (key1, key2) HAVING count(*) > 0) AS grouped
            WHERE level >= ?
            ORDER BY level DESC, CASE level WHEN 1 THEN rank() OVER (ORDER BY %s) ELSE rank() OVER (ORDER BY %s) END LIMIT ?""";

    private record Found(int level, String group, Line line) {}

    Optional<PlanPreview> run(ReportPeriod days, DatasetRemarks remarks) throws SQLException, IOException {
        String counting = counting(days);
        int depth = plan.groups().size();
        List<String> columns = plan.figures().stream()
                .map(Figure::column)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        String sql = QUERY.formatted(
                IntStream.range(0, plan.figures().size())
                        .mapToObj(i -> plan.figures().get(i).sql(name -> "value" + columns.indexOf(name)) + " AS figure"
                                + (i + 1))
                        .collect(Collectors.joining(", ")),
                key(plan.groups().get(0)),
                depth == 1 ? "''::text" : key(plan.groups().get(1)),
                columns.stream()
                        .map(name -> ", " + value(name) + " AS value" + columns.indexOf(name))
                        .collect(Collectors.joining()),
                rows.source(),
                counting,
                plan.order(1),
                plan.order(depth));
        List<Found> found = rows.queries().rows(sql, this::found, 2 - depth, PlanPreview.MAX_LINES + 1);
        List<Message> warnings = new ArrayList<>(rows.mixedUnits(columns, counting));
        if (rows.table().rules().isSnapshots()) {
            warnings.add(Message.of("totals.snapshots"));
        }
        warnings.addAll(remarks.on(rows.table(), Optional.empty(), Days.of(days.from(), days.to()), columns));
        return found.stream()
                .findFirst()
                .map(total -> new PlanPreview(
                        found.stream()
                                .filter(row -> row.level() == 1)
                                .map(Found::line)
                                .toList(),
                        found.stream()
                                .filter(row -> row.level() == 0)
                                .collect(Collectors.groupingBy(
                                        Found::group, Collectors.mapping(Found::line, Collectors.toList()))),
                        total.line(),
                        found.size() > PlanPreview.MAX_LINES,
                        warnings));
    }

    private Found found(ResultSet row) throws SQLException {
        List<Optional<BigDecimal>> figures = new ArrayList<>();
        for (int i = 1; i <= plan.figures().size(); i++) {
            figures.add(Optional.ofNullable(row.getBigDecimal("figure" + i)));
        }
        int level = row.getInt("level");
        String group = Objects.requireNonNullElse(row.getString("key1"), "");
        return new Found(
                level,
                group,
                new Line(level == 0 ? Objects.requireNonNullElse(row.getString("key2"), "") : group, figures));
    }

    private String value(String name) {
        return rows.table().number(name).orElse("NULL::numeric");
    }

    /** As in reports: of snapshots, only each sender's last one within the days. */
    private String counting(ReportPeriod days) throws SQLException {
        if (!rows.table().rules().isSnapshots()) {
            return within(days);
        }
        RowTotals totals = new RowTotals(rows.table(), within(days), Optional.empty(), Optional.empty());
        return totals.counting(totals.byPeriod(ChronoUnit.DAYS).cells());
    }

    private String key(String group) {
        if (ReportPlan.TIMES.contains(group)) {
            return "date_trunc('%2$s', %1$s)::date".formatted(time(), group.substring(1));
        }
        return group.equals(ReportPlan.SENDER)
                ? "((SELECT jsonb_object_agg(p._file, p.value) FROM landfall.parameters p WHERE p.name = '"
                        + Senders.PARAMETER + "') ->> _file::text)"
                : "nullif("
                        + ShownRows.named(rows.fields(), group).map(Field::term).orElse("NULL") + "::text, '')";
    }

    /** As in reports: in the zone of its column. */
    private String time() {
        return rows.table().time(ReportPlan.timeOf(rows.contract())).orElse("NULL::timestamp");
    }

    /** Rows without a column of dates belong to the day on which their file was processed. */
    private String within(ReportPeriod days) {
        if (days.from().isEmpty() && days.to().isEmpty()) {
            return "true";
        }
        String between =
                "::date BETWEEN '" + days.from().map(LocalDate::toString).orElse("-infinity") + "' AND '"
                        + days.to().map(LocalDate::toString).orElse("infinity") + "'";
        return ReportPlan.timeOf(rows.contract()).isPresent()
                        || rows.table().rules().isSnapshots()
                ? time() + between
                : "_file IN (SELECT f._file FROM landfall.files f WHERE (f.sealed_at AT TIME ZONE 'UTC')" + between
                        + ")";
    }
}
