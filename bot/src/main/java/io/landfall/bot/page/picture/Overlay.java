package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFiles;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Several runs in one chart, over the seconds since the earliest time of each, or since it entered a phase.
 *
 * @param runs those that PostgreSQL has, by the keys of their generations
 */
record Overlay(Map<String, ShownRows> runs) {
    static Overlay of(ShownRows all, List<String> keys) throws SQLException {
        Map<String, ShownRows> runs = new TreeMap<>();
        PublishedFiles.each(all.queries(), all.contract().dataset()).forEach((key, file) -> {
            if (keys.contains(key) && file.sealed() > 0) {
                runs.put(key, all.with(file));
            }
        });
        return new Overlay(runs);
    }

    /** How many runs have each phase, in the order in which the phases first come. */
    Map<String, Integer> phases() throws SQLException {
        Map<String, Integer> phases = new LinkedHashMap<>();
        for (ShownRows run : runs.values()) {
            starts(run).keySet().forEach(phase -> phases.merge(phase, 1, Integer::sum));
        }
        return phases;
    }

    /** The earliest time of each phase of a run. */
    private static Map<String, Double> starts(ShownRows run) throws SQLException {
        Map<String, Double> starts = new LinkedHashMap<>();
        if (run.phase().isPresent()) {
            String sql =
                    "SELECT name, min(x) FROM (SELECT %s AS name, %s AS x FROM %s) AS phased WHERE name <> '' AND x IS NOT NULL GROUP BY 1 ORDER BY 2 LIMIT ?"
                            .formatted(ChartOptions.lineOf(run.phase()), run.time(), run.source());
            run.queries()
                    .rows(sql, row -> Map.entry(row.getString(1), row.getDouble(2)), ChartOptions.MAX_VALUES)
                    .forEach(start -> starts.put(start.getKey(), start.getValue()));
        }
        return starts;
    }

    /**
     * Each run is a line with the name of its key. Without a span, all of the longest run is shown.
     *
     * @param phase where the lines begin; a run without it has none. Empty for the start of each run
     */
    Series.Points points(RunClock clock, String phase, Optional<Series.Span> wanted, List<Field> channels)
            throws SQLException {
        Map<String, Series> lines = new TreeMap<>();
        Series.Span span = wanted.orElse(new Series.Span(0, 0));
        for (Map.Entry<String, ShownRows> run : runs.entrySet()) {
            Optional<Double> start = phase.isEmpty()
                    ? Optional.of(
                            new Series(run.getValue(), clock.axis()).whole().from())
                    : Optional.ofNullable(starts(run.getValue()).get(phase));
            if (start.isEmpty()) {
                continue;
            }
            Series series = new Series(run.getValue(), clock.since(start.get()));
            lines.put(run.getKey(), series);
            if (wanted.isEmpty()) {
                span = new Series.Span(0, Math.max(span.to(), series.whole().to()));
            }
        }
        List<Series.Point> points = new ArrayList<>();
        for (Map.Entry<String, Series> line : lines.entrySet()) {
            for (Series.Point point : line.getValue()
                    .points(span, channels, Optional.empty(), List.of())
                    .points()) {
                points.add(new Series.Point(line.getKey(), point.x(), point.extremes()));
            }
        }
        points.sort(Comparator.comparingDouble(Series.Point::x));
        return new Series.Points(span, points);
    }
}
