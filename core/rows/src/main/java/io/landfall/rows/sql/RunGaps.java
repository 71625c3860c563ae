package io.landfall.rows.sql;

import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.formula.Scope;
import io.landfall.rows.sql.recording.LimitSql;
import io.landfall.rows.sql.recording.Terms;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where the channels of a run were not measured. A gap has {@code _from} and {@code _to}, the times of the readings around it, and
 * its {@code _length}. At an edge of the file there is no such reading, and that time is infinite. A stretch in which a channel is
 * frozen is a gap too, although it has readings.
 */
final class RunGaps {
    /** The rows with {@code _clock}: their seconds, which go on where the recorder's clock starts again; and the {@code _member} of a zip. */
    static final String ROWS = "_landfall_clocked";

    /** The first and the last time of the run, as {@code _start} and {@code _end}. */
    static final String SPAN = "_landfall_span";

    private static final int USUAL_INTERVALS = 5;

    /** Fewer intervals show no rate: with readings only in its first and last row, a channel would have no gap. */
    private static final int MIN_INTERVALS = 5;

    /** If the time goes back in a greater share of the rows, they are not sorted, and no clock starts again. */
    private static final double MAX_RESTARTS = 0.05;

    private static final String EACH_ROW = "true";

    private final SqlEngine engine;
    private final Placeholders placeholders;
    private final List<SqlRequest.Member> members;

    /** The tables of gaps, by the condition of the rows that have a reading. Complete channels share one. */
    private final Map<String, String> tables = new HashMap<>();

    /** Relations with the frozen stretches, by column. */
    private final Map<String, String> frozen = new HashMap<>();

    private RunGaps(SqlEngine engine, Placeholders placeholders, List<SqlRequest.Member> members) {
        this.engine = engine;
        this.placeholders = placeholders;
        this.members = members;
    }

    /**
     * Makes {@link #ROWS} and {@link #SPAN}.
     *
     * @param stored a table with {@code _row} and {@code _seconds}
     * @param all has the {@code _row} of rejected rows, too. Rows without a time at an edge lengthen the run by a mean interval each
     * @param members may have other channels for the same times. The first row of each is its {@code _member}
     * @param scope may be that of a table, whose rows have no rate, and so no clock and no gaps
     */
    static RunGaps of(SqlEngine engine, String stored, String all, List<SqlRequest.Member> members, Scope scope)
            throws SQLException {
        List<Long> starts = members.stream().map(SqlRequest.Member::firstRow).toList();
        String member =
                starts.size() < 2 ? "0" : "list_max(list_filter(" + starts + ", lambda _first: _first <= _row))";
        String rows = "(SELECT *, " + member + " AS _member FROM " + stored + ")";
        String order = " OVER (" + (starts.size() < 2 ? "" : "PARTITION BY _member") + " ORDER BY _row)";
        String steps = "(SELECT *, lag(_seconds IGNORE NULLS)" + order + " - _seconds AS _back FROM " + rows + ")";
        long restarts = scope.isRecording() ? engine.number("SELECT count(*) FROM " + steps + " WHERE _back > 1") : 0;
        String clock = scope.isRecording() ? "_seconds" : "NULL::DOUBLE";
        engine.execute(
                restarts == 0 || restarts > 1 + MAX_RESTARTS * engine.number("SELECT count(*) FROM " + stored)
                        ? "CREATE VIEW " + ROWS + " AS SELECT *, " + clock + " AS _clock FROM " + rows
                        : "CREATE TABLE " + ROWS + " AS SELECT *, _seconds + sum(if(_back > 1, _back, 0))" + order
                                + " AS _clock FROM " + steps);
        engine.execute("""
                CREATE TABLE %1$s AS SELECT _start - _mean * (_first - (SELECT min(_row) FROM %3$s)) AS _start,
                  _end + _mean * ((SELECT max(_row) FROM %3$s) - _last) AS _end
                FROM (SELECT min(_clock) AS _start, max(_clock) AS _end, min(_row) AS _first, max(_row) AS _last,
                    (_end - _start) / greatest(_last - _first, 1) AS _mean FROM %2$s WHERE isfinite(_clock))
                """.formatted(SPAN, ROWS, all));
        return new RunGaps(engine, scope.placeholders(), members);
    }

    /** Whether time passes in the run. Otherwise it has no gaps. */
    boolean hasTime() throws SQLException {
        return engine.number("SELECT count(*) FROM " + SPAN + " WHERE _end > _start") > 0;
    }

    /** From now on, the frozen stretches of these channels are gaps. */
    void add(FrozenChannels channels) {
        frozen.putAll(channels.asGaps());
    }

    /** A relation with the gaps of each of some columns; without columns, those between the rows. */
    String in(Collection<String> columns) throws SQLException {
        return Stream.concat(Stream.of(withoutReadings(columns)), frozenIn(columns).stream())
                .collect(Collectors.joining(" UNION FROM ", "(FROM ", ")"));
    }

    private List<String> frozenIn(Collection<String> columns) {
        return columns.stream()
                .flatMap(column -> Stream.ofNullable(frozen.get(column)))
                .toList();
    }

    /** Why a limit is not judged in a part of the gaps of some columns. */
    Message doubt(Collection<String> columns, BigDecimal from, BigDecimal seconds) throws SQLException {
        String overlaps = " WHERE _to > " + Terms.number(from) + " AND _from < " + Terms.number(from.add(seconds));
        for (String stretches : frozenIn(columns)) {
            if (engine.number("SELECT count(*) FROM " + stretches + overlaps) > 0) {
                return Message.of("verdict.frozen-gap")
                        .with("seconds", seconds.stripTrailingZeros())
                        .with("from", from.stripTrailingZeros());
            }
        }
        return Message.of("verdict.gap")
                .with("seconds", seconds.stripTrailingZeros())
                .with("from", from.stripTrailingZeros());
    }

    private String withoutReadings(Collection<String> columns) throws SQLException {
        List<String> found = new ArrayList<>();
        for (String column : columns) {
            String isRead = "(%1$s IS NOT NULL AND (isnan(TRY_CAST(%1$s AS DOUBLE)) OR %2$s) IS NOT TRUE)"
                    .formatted(Terms.name(column), placeholders.sql(column, Terms.reading(column), "DOUBLE"));
            boolean isComplete = engine.number("SELECT count(*) FROM " + ROWS + " WHERE NOT " + isRead) == 0;
            found.add(table(isComplete ? EACH_ROW : isRead, SPAN));
            found.addAll(inMembers(column, isRead));
        }
        return found.isEmpty()
                ? table(EACH_ROW, SPAN)
                : found.stream().distinct().collect(Collectors.joining(" UNION FROM ", "(FROM ", ")"));
    }

    /** Files of a zip that have a channel for the same times do not fill each other's gaps. Each has its own, within its own time. */
    private List<String> inMembers(String column, String isRead) throws SQLException {
        List<Long> having = members.stream()
                .filter(member -> member.columns().contains(column))
                .map(SqlRequest.Member::firstRow)
                .toList();
        String overlapping = """
                WITH m AS (SELECT _member, min(_clock) AS _start, max(_clock) AS _end FROM %s WHERE isfinite(_clock)
                  GROUP BY _member HAVING count(%s) > 0 OR list_contains(%s, _member))
                FROM m SEMI JOIN m o ON m._member <> o._member AND m._start < o._end AND o._start < m._end
                """.formatted(ROWS, Terms.name(column), having);
        List<String> found = new ArrayList<>();
        for (List<String> member : engine.texts(overlapping)) {
            String span =
                    "(SELECT '%s'::DOUBLE AS _start, '%s'::DOUBLE AS _end)".formatted(member.get(1), member.get(2));
            found.add("(SELECT greatest(_from, _start) AS _from, least(_to, _end) AS _to, _length FROM "
                    + table(isRead + " AND _member = " + member.get(0), span) + ", " + span + ")");
        }
        return found;
    }

    private String table(String isRead, String span) throws SQLException {
        String known = tables.get(isRead);
        if (known != null) {
            return known;
        }
        String name = "_landfall_gaps" + tables.size();
        engine.execute("CREATE OR REPLACE TABLE _landfall_intervals AS FROM " + intervals(isRead));
        boolean hasRate =
                engine.number("SELECT count(*) FROM _landfall_intervals WHERE isfinite(_to - _from)") >= MIN_INTERVALS;
        String usual = "SELECT quantile_disc(_to - _from, 0.5) FROM %s WHERE isfinite(_to - _from)"
                .formatted(hasRate ? "_landfall_intervals" : intervals(EACH_ROW));
        // The thousandth is for binary fractions: exactly five intervals are no gap.
        engine.execute("""
                CREATE TABLE %s AS SELECT _from, _to, round(least(_to, _end) - greatest(_from, _start), 6) AS _length
                FROM _landfall_intervals, %s WHERE least(_to, _end) - greatest(_from, _start) > %s.001 * (%s)
                """.formatted(name, span, USUAL_INTERVALS, usual));
        tables.put(isRead, name);
        return name;
    }

    /** Readings of the same time count as one. */
    private static String intervals(String isRead) {
        return """
                (FROM (SELECT lag(_clock, 1, '-inf'::DOUBLE) OVER (ORDER BY _clock) AS _from, _clock AS _to
                  FROM (SELECT _clock FROM %s WHERE isfinite(_clock) AND %s UNION ALL SELECT 'inf'::DOUBLE)) WHERE _to > _from)
                """.formatted(ROWS, isRead);
    }

    /** Those of some gaps that a limit does not allow. */
    static String tooLong(String gaps, Limit limit) {
        return "(FROM " + gaps + " WHERE _length > " + Terms.number(limit.gap().orElse(BigDecimal.ONE.negate())) + ")";
    }

    /** The rows as {@link LimitSql} needs them. A frozen stretch does not interrupt an exceedance. */
    String inPieces(Limit limit) throws SQLException {
        String gaps = tooLong(withoutReadings(List.of(limit.column())), limit);
        return engine.number("SELECT count(*) FROM " + gaps) == 0
                ? "(SELECT *, 0 AS _piece FROM " + ROWS + ")"
                : "(FROM " + ROWS + " ASOF LEFT JOIN (SELECT _to AS _piece FROM " + gaps + ") ON _clock >= _piece)";
    }
}
