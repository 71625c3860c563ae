package io.landfall.bot.page.campaign;

import io.landfall.bot.page.picture.RunLimits;
import io.landfall.bot.page.picture.ShownRows;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFigures;
import io.landfall.bot.state.totals.PublishedFiles;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.layout.FileRef;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.jdbc.Queries;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds extremes and named figures in PostgreSQL, and keeps them until a run's rows change. A request reads only for a short time; the page asks again. */
final class KeptExtremes {
    private static final Duration TIME_PER_REQUEST = Duration.ofSeconds(1);
    private static final long MAX_ROWS = 3_000_000;
    private static final int MAX_KEPT = 20_000;

    private final OlderContracts contracts;
    private final Map<Key, Extremes> kept = new ConcurrentHashMap<>();

    private final Map<FiguresKey, List<Value>> keptFigures = new ConcurrentHashMap<>();

    KeptExtremes(OlderContracts contracts) {
        this.contracts = contracts;
    }

    private record Key(FileRef file, String version, Optional<TimeBase> time, String channel) {}

    /** The {@code basis} has all else that the values depend on. */
    private record FiguresKey(FileRef file, String version, List<String> basis) {}

    /** For the id of each run, the figures and then the extremes of the channels, in their order. */
    Map<String, List<Extremes>> of(ShownRows all, List<Run> runs, List<Figure> figures, List<String> channels)
            throws SQLException {
        if (kept.size() + keptFigures.size() > MAX_KEPT) {
            kept.clear();
            keptFigures.clear();
        }
        long deadline = System.nanoTime() + TIME_PER_REQUEST.toNanos();
        DatasetContract today = all.table().rules().contract();
        Optional<TimeBase> time = Recording.timeOf(today);
        Map<String, PublishedFiles> published = PublishedFiles.each(all.queries(), today.dataset());
        Map<String, List<Extremes>> found = new HashMap<>();
        List<String> basis = basis(all.queries(), today, figures);
        for (Run run : runs) {
            PublishedFiles file = published.get(run.file().key());
            if (file == null || file.sealed() == 0 || file.rows() > MAX_ROWS) {
                found.put(
                        run.version().id(),
                        Collections.nCopies(
                                figures.size() + channels.size(),
                                file == null ? Extremes.Lacking.AWAITED : whyNot(file)));
                continue;
            }
            Function<String, Key> key = channel -> new Key(run.file(), file.version(), time, channel);
            List<String> open = channels.stream()
                    .filter(channel -> !kept.containsKey(key.apply(channel)))
                    .toList();
            if (!open.isEmpty() && System.nanoTime() - deadline < 0) {
                Map<String, Extremes> read = read(all.with(file), open);
                open.forEach(channel ->
                        kept.put(key.apply(channel), read.getOrDefault(channel, Extremes.Lacking.NO_READINGS)));
            }
            FiguresKey ofFigures = new FiguresKey(run.file(), file.version(), basis);
            if (!figures.isEmpty() && !keptFigures.containsKey(ofFigures) && System.nanoTime() - deadline < 0) {
                keptFigures.put(
                        ofFigures,
                        new PublishedFigures(all.queries(), today, Days.ALL, Optional.of(run.file()))
                                .read(figures, List.of())
                                .total());
            }
            Predicate<String> isOutdated = channel -> run.isOutdated()
                    && (contracts.differs(run.version().stored().contract(), today, channel)
                            || contracts
                                    .addedConditions(today)
                                    .outdate(run.version().stored(), channel));
            List<Extremes> cells = calculated(figures, keptFigures.getOrDefault(ofFigures, List.of()), isOutdated);
            channels.forEach(channel -> cells.add(
                    isOutdated.test(channel)
                            ? Extremes.Lacking.OUTDATED
                            : kept.getOrDefault(key.apply(channel), Extremes.Lacking.LATER)));
            found.put(run.version().id(), cells);
        }
        return found;
    }

    private static List<String> basis(Queries queries, DatasetContract contract, List<Figure> figures)
            throws SQLException {
        List<String> basis = new ArrayList<>(List.of(contract.sha256()));
        for (Figure figure : figures) {
            basis.add(figure.formula());
            for (String other : figure.datasets()) {
                basis.add(PublishedFiles.read(queries, other, Optional.empty()).version());
            }
        }
        return basis;
    }

    private static List<Extremes> calculated(List<Figure> figures, List<Value> values, Predicate<String> isOutdated) {
        List<Extremes> cells = new ArrayList<>();
        for (int i = 0; i < figures.size(); i++) {
            Extremes cell = values.isEmpty() ? Extremes.Lacking.LATER : new Extremes.Calculated(values.get(i));
            cells.add(figures.get(i).columns().stream().anyMatch(isOutdated) ? Extremes.Lacking.OUTDATED : cell);
        }
        return cells;
    }

    private static Extremes whyNot(PublishedFiles file) {
        return file.sealed() == 0 ? Extremes.Lacking.UNPUBLISHED : Extremes.Lacking.TOO_LARGE;
    }

    private static Map<String, Extremes> read(ShownRows run, List<String> channels) throws SQLException {
        List<Field> fields = run.numbers().stream()
                .filter(field -> channels.contains(field.name()))
                .toList();
        if (fields.isEmpty()) {
            return Map.of();
        }
        List<String> values = new ArrayList<>();
        List<String> extremes = new ArrayList<>();
        for (int place = 0; place < fields.size(); place++) {
            values.add(fields.get(place).coordinate() + " AS v" + place);
            // Arrays compare by their elements, so one scan finds a value with its first row and the time of that.
            extremes.add(
                    "min(ARRAY[-%1$s, _row, _x]) FILTER (WHERE %1$s IS NOT NULL), min(ARRAY[%1$s, _row, _x]) FILTER (WHERE %1$s IS NOT NULL)"
                            .formatted("v" + place));
        }
        // With OFFSET, PostgreSQL converts each value once.
        String sql = "SELECT %s FROM (SELECT _row::float8, %s AS _x, %s FROM %s OFFSET 0) AS readings"
                .formatted(String.join(", ", extremes), run.time(), String.join(", ", values), run.source());
        return run.queries().rows(sql, row -> extremes(row, fields)).get(0);
    }

    private static Map<String, Extremes> extremes(ResultSet row, List<Field> fields) throws SQLException {
        Map<String, Extremes> found = new HashMap<>();
        for (int place = 0; place < fields.size(); place++) {
            Array highest = row.getArray(2 * place + 1);
            if (highest != null) {
                Double[] max = (Double[]) highest.getArray();
                Double[] min = (Double[]) row.getArray(2 * place + 2).getArray();
                found.put(fields.get(place).name(), new Extremes.Found(-max[0], when(max), min[0], when(min)));
            }
        }
        return found;
    }

    private static RunLimits.When when(Double[] reading) {
        return new RunLimits.When(reading[1].longValue(), Optional.empty(), Optional.ofNullable(reading[2]));
    }
}
