package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads what a chart draws. Its time is cut into equal steps, and each keeps its smallest and largest value, so that no peak is lost. */
final class Series {
    /** About one for each pixel. */
    static final int STEPS = 1_000;

    private final ShownRows rows;
    private final Field axis;

    Series(ShownRows rows, Field axis) {
        this.rows = rows;
        this.axis = axis;
    }

    /** A part of the time axis, with both ends. */
    record Span(double from, double to) {
        double step() {
            return Math.max(1e-12, to / STEPS - from / STEPS);
        }
    }

    /**
     * The rows of one line in one step.
     *
     * @param x the time of the first one
     * @param extremes for each channel the smallest and the largest value; none if all are missing
     */
    record Point(String line, double x, List<List<Double>> extremes) {}

    /** All lines of a span, in the order of time. */
    record Points(Span span, List<Point> points) {}

    /**
     * The rejected rows of one step.
     *
     * @param line of the first one in its file
     */
    record Mark(double x, long rows, long line) {}

    Span whole() throws SQLException {
        return rows.queries()
                .rows(
                        "SELECT min(x), max(x) FROM (SELECT " + axis.coordinate() + " AS x FROM " + rows.source()
                                + ") AS times",
                        row -> new Span(row.getDouble(1), row.getDouble(2)))
                .get(0);
    }

    Points points(Span span, List<Field> channels, Optional<Field> category, List<String> lines) throws SQLException {
        String x = axis.coordinate();
        String line = ChartOptions.lineOf(category);
        String extremes = channels.stream()
                .map(channel -> ", min(" + channel.coordinate() + "), max(" + channel.coordinate() + ")")
                .collect(Collectors.joining());
        return new Points(
                span,
                rows.queries()
                        .rows(
                                "SELECT " + line + ", min(" + x + ")" + extremes + " FROM " + rows.source() + " AND "
                                        + x + " BETWEEN ? AND ? AND " + line + " = ANY (?) GROUP BY 1, floor((" + x
                                        + " - ?) / ?) ORDER BY 2, 1",
                                row -> point(row, channels.size()),
                                span.from(),
                                span.to(),
                                (category.isPresent() ? lines : List.of("")).toArray(String[]::new),
                                span.from(),
                                span.step()));
    }

    private static Point point(ResultSet row, int channels) throws SQLException {
        List<List<Double>> extremes = new ArrayList<>();
        for (int channel = 0; channel < channels; channel++) {
            List<Double> both = List.of(row.getDouble(3 + 2 * channel), row.getDouble(4 + 2 * channel));
            extremes.add(row.wasNull() ? List.of() : both);
        }
        return new Point(row.getString(1), row.getDouble(2), extremes);
    }

    List<Mark> rejected(Span span) throws SQLException {
        // A rejected row may have no valid time. It takes that of the stored row before it, or else of the first one.
        String sql = """
                WITH _rejected AS (SELECT _file, _row, line FROM landfall.rejects WHERE dataset = ? AND %s),
                _numbered AS (
                  SELECT *, greatest(1, count(x) OVER (PARTITION BY _file ORDER BY _row ROWS UNBOUNDED PRECEDING)) AS place
                  FROM (SELECT _file, _row, %s AS x, NULL::bigint AS line FROM %s AND _file IN (SELECT _file FROM _rejected)
                        UNION ALL SELECT _file, _row, NULL, coalesce(line, _row) FROM _rejected) AS mixed),
                _placed AS (
                  SELECT max(x) AS x, count(line) AS rows, min(line) AS line FROM _numbered GROUP BY _file, place HAVING count(line) > 0)
                SELECT min(x), sum(rows), min(line) FROM _placed WHERE x BETWEEN ? AND ? GROUP BY floor((x - ?) / ?) ORDER BY 1""".formatted(rows.files().condition(), axis.coordinate(), rows.source());
        return rows.queries()
                .rows(
                        sql,
                        row -> new Mark(row.getDouble(1), row.getLong(2), row.getLong(3)),
                        rows.contract().dataset(),
                        span.from(),
                        span.to(),
                        span.from(),
                        span.step());
    }
}
