package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.message.Message;
import io.landfall.rows.manifest.UsualStandstill;
import io.landfall.rows.sql.recording.SecondsSql;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.rows.sql.standstill.ChannelWatch;
import io.landfall.rows.sql.standstill.ChannelWatch.Finding;
import io.landfall.totals.verdict.ResultTable;
import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a {@link ChannelWatch} go over each recorded channel of a run, and fills {@link ResultTable#STANDSTILLS}. It reads the values before
 * spikes are mended, since a mended spike stands still.
 */
final class FrozenChannels {
    private static final String STRETCHES = "_landfall_frozen";
    private static final String NUMBERS = "DOUBLE|FLOAT|U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?|DECIMAL.*";
    private static final int MAX_NAMED = 5;

    /** The engine holds the whole result of a query, so a long run is read a few channels at a time. */
    private static final long CELLS_PER_QUERY = 2_000_000;

    private final SqlEngine engine;
    private final SqlRequest request;
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    private FrozenChannels(SqlEngine engine, SqlRequest request) {
        this.engine = engine;
        this.request = request;
    }

    /** Needs {@link RunGaps#ROWS} and {@link RunGaps#SPAN}. Without a time, no channel is frozen. */
    static FrozenChannels find(SqlEngine engine, SqlRequest request) throws SQLException {
        FrozenChannels found = new FrozenChannels(engine, request);
        engine.execute("CREATE TABLE " + STRETCHES
                + " (_column VARCHAR, _value DOUBLE, _from DOUBLE, _to DOUBLE, _length DOUBLE)");
        for (List<String> span : engine.texts("SELECT _end - _start FROM " + RunGaps.SPAN + " WHERE _end > _start")) {
            List<String> channels = found.channels();
            int together = (int) Math.max(1, CELLS_PER_QUERY / Math.max(1, request.rows()));
            for (int first = 0; first < channels.size(); first += together) {
                found.watch(
                        channels.subList(first, Math.min(channels.size(), first + together)),
                        Double.parseDouble(span.get(0)));
            }
            found.store();
        }
        return found;
    }

    private List<String> channels() throws SQLException {
        Map<String, String> types = engine.columns(SqlViews.READ);
        List<String> others = new ArrayList<>(request.sql().evaluation().computed());
        request.scope().time().map(SecondsSql::columns).ifPresent(others::addAll);
        return types.entrySet().stream()
                .filter(column -> column.getValue().matches(NUMBERS))
                .map(Map.Entry::getKey)
                .filter(column -> !column.startsWith("_") && !others.contains(column))
                .toList();
    }

    private void watch(List<String> channels, double seconds) throws SQLException {
        List<ChannelWatch> watches =
                Stream.generate(ChannelWatch::new).limit(channels.size()).toList();
        NavigableSet<Long> starts = request.members().stream()
                .map(SqlRequest.Member::firstRow)
                .collect(Collectors.toCollection(TreeSet::new));
        String values = channels.stream().map(this::reading).collect(Collectors.joining(", "));
        try (PreparedStatement select = engine.prepare("SELECT _row, " + values + " FROM " + SqlViews.READ);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                long row = rows.getLong(1);
                while (!starts.isEmpty() && starts.first() <= row) {
                    starts.pollFirst();
                    watches.forEach(ChannelWatch::endFile);
                }
                for (int index = 0; index < watches.size(); index++) {
                    double reading = rows.getDouble(index + 2);
                    if (Double.isFinite(reading)) {
                        watches.get(index).add(row, reading);
                    }
                }
            }
        }
        for (int index = 0; index < channels.size(); index++) {
            String channel = channels.get(index);
            UsualStandstill earlier = request.standstills().getOrDefault(channel, UsualStandstill.UNKNOWN);
            ChannelWatch watch = watches.get(index);
            boolean isSteady = watch.constant()
                    .filter(value -> mayBeConstant(channel, value))
                    .isPresent();
            findings.put(channel, watch.finish(seconds, isSteady ? earlier.plus(UsualStandstill.STEADY) : earlier));
        }
    }

    /** Whether no limit reads a channel, or its limit is that of a switch: one that must stay at 0, or at 1. */
    private boolean mayBeConstant(String channel, double value) {
        Evaluation evaluation = request.sql().evaluation();
        boolean isRead = evaluation.limited().stream()
                .anyMatch(column -> evaluation.withInputs(column).contains(channel));
        boolean isSwitch = (value == 0 || value == 1)
                && evaluation.limits().stream()
                        .filter(limit -> !limit.isOfFigure() && limit.column().equals(channel))
                        .flatMap(limit -> (value == 0 ? limit.atMost() : limit.atLeast()).stream())
                        .anyMatch(bound -> bound.doubleValue() == value);
        return !isRead || isSwitch;
    }

    /** NaN where there is no reading. */
    private String reading(String column) {
        String value = "CAST(" + Terms.name(column) + " AS DOUBLE)";
        return "coalesce(" + request.scope().placeholders().without(column, value, "DOUBLE") + ", 'NaN'::DOUBLE)";
    }

    private void store() throws SQLException {
        List<String> stretches = new ArrayList<>();
        List<String> channels = new ArrayList<>();
        findings.values().removeIf(finding -> !finding.usual().isKnown());
        findings.forEach((column, finding) -> {
            finding.frozen()
                    .forEach(frozen -> stretches.add("(%s, %s, %s, %s)"
                            .formatted(
                                    Terms.text(column),
                                    Terms.number(frozen.value()),
                                    frozen.fromRow(),
                                    frozen.toRow())));
            channels.add("(%s, %s, %s, %s)"
                    .formatted(
                            channels.size(),
                            Terms.text(column),
                            finding.usual().seconds().map(Terms::number).orElse("NULL"),
                            finding.usual().restValues().stream()
                                    .map(Terms::number)
                                    .findFirst()
                                    .orElse("NULL")));
        });
        if (!stretches.isEmpty()) {
            engine.execute("""
                    INSERT INTO %s SELECT _column, _value, min(_clock), max(_clock), round(max(_clock) - min(_clock), 6) AS _length
                    FROM (VALUES %s) v(_column, _value, _first, _last) JOIN (SELECT _row, _clock FROM %s WHERE isfinite(_clock))
                      ON _row BETWEEN _first AND _last GROUP BY _column, _value, _first HAVING _length > 0
                    """.formatted(STRETCHES, String.join(", ", stretches), RunGaps.ROWS));
        }
        if (!channels.isEmpty()) {
            engine.execute("""
                    INSERT INTO %s SELECT _column, round(_usual::DOUBLE, 6), _rest, round(coalesce(sum(_length), 0), 6),
                      arg_max(_from, (_length, -_from)), arg_max(_to, (_length, -_from)), arg_max(_value, (_length, -_from))
                    FROM (VALUES %s) v(_number, _column, _usual, _rest) LEFT JOIN %s USING (_column)
                    GROUP BY _number, _column, _usual, _rest ORDER BY _number
                    """.formatted(
                            ResultTables.inEngine(ResultTable.STANDSTILLS), String.join(", ", channels), STRETCHES));
        }
    }

    /** Relations like those of gaps, for each channel that is frozen somewhere. */
    Map<String, String> asGaps() {
        return findings.entrySet().stream()
                .filter(found -> !found.getValue().frozen().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toMap(
                        column -> column,
                        column -> "(SELECT _from, _to, _length FROM " + STRETCHES + " WHERE _column = "
                                + Terms.text(column) + ")"));
    }

    /** Names the frozen channels, each with its longest stretch; those that limits depend on come first. */
    List<Message> remarks() throws SQLException {
        List<String> judged =
                ResultTables.judgedColumns(request).stream().map(Terms::text).toList();
        List<List<String>> longest = engine.texts("""
                SELECT _column, round(_value, 9), _length, round(_from, 6) FROM %s
                QUALIFY row_number() OVER (PARTITION BY _column ORDER BY _length DESC, _from) = 1
                ORDER BY list_contains(%s, _column) DESC, _length DESC, _column
                """.formatted(STRETCHES, judged));
        List<Message> remarks = new ArrayList<>();
        for (List<String> stretch : longest.subList(0, Math.min(longest.size(), MAX_NAMED))) {
            remarks.add(Message.of("verdict.frozen")
                    .with("column", request.scope().names().spelling(stretch.get(0)))
                    .with("value", new BigDecimal(stretch.get(1)).stripTrailingZeros())
                    .with("seconds", new BigDecimal(stretch.get(2)).stripTrailingZeros())
                    .with("from", new BigDecimal(stretch.get(3)).stripTrailingZeros()));
        }
        if (longest.size() > MAX_NAMED) {
            remarks.add(Message.of("verdict.more-frozen").with("count", longest.size() - MAX_NAMED));
        }
        return remarks;
    }
}
