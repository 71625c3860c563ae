package io.landfall.bot.page.picture;

import io.landfall.totals.verdict.ResultTable;
import io.landfall.totals.verdict.Verdict;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads the limits that one run was judged by, and its exceedances, as the SQL step has stored them. */
public final class RunLimits {

    private final ShownRows rows;

    /** Takes the rows of one file. */
    public RunLimits(ShownRows rows) {
        this.rows = rows;
    }

    /**
     * A limit with its verdict.
     *
     * @param seconds the least duration of an exceedance
     * @param phase empty if it holds all the time
     */
    public record Judged(
            long number,
            String column,
            Optional<Double> atLeast,
            Optional<Double> atMost,
            double seconds,
            String phase,
            Verdict verdict,
            long exceedances,
            Optional<Double> allowedGap,
            Measured measured,
            Optional<String> atLeastFormula,
            Optional<String> atMostFormula) {}

    /**
     * What was measured of a limit; all is empty for a run that 1.2 has judged.
     *
     * @param share of its phase, from 0 to 1
     * @param longestGap in seconds
     */
    public record Measured(
            Optional<Double> worst, Optional<When> at, Optional<Double> share, Optional<Double> longestGap) {}

    /**
     * When something happened.
     *
     * @param row 0 for a figure, which has no time
     * @param x on the time axis; empty if the row has no time or is not published
     */
    public record When(long row, Optional<Double> seconds, Optional<Double> x) {}

    /** Readings beyond the limit with a number. */
    public record Exceedance(long number, String column, double peak, When from, When to, When at) {}

    /** In the order of the contract; none if the run has none in PostgreSQL. */
    public List<Judged> limits() throws SQLException {
        return limits("SELECT jsonb_object_agg(_row, " + rows.time() + ") FROM " + rows.source()
                + " AND _row IN (SELECT _found.worst_row FROM _found)");
    }

    /** The same for any number of runs, without the search for the rows of the worst values. */
    List<Judged> limitsWithoutClock() throws SQLException {
        return limits("NULL");
    }

    private List<Judged> limits(String clock) throws SQLException {
        Optional<String> table = table(ResultTable.LIMITS);
        if (table.isEmpty()) {
            return List.of();
        }
        // The newer columns are read as JSON, since a table that only 1.2 or 1.3 has written lacks some.
        String sql = """
                WITH _found AS (SELECT number, column_name, at_least, at_most, seconds, coalesce(phase, ''), verdict, exceedances, _new.*
                  FROM %s AS _limit, jsonb_to_record(to_jsonb(_limit))
                  AS _new(allowed_gap_s float8, worst float8, measured_share float8, longest_gap_s float8, at_least_formula text, at_most_formula text,
                    worst_row bigint, worst_s float8)
                  WHERE %s)
                SELECT *, ((%s)::jsonb ->> worst_row::text)::float8 FROM _found ORDER BY number""".formatted(table.get(), rows.files().condition(), clock);
        return rows.queries()
                .rows(
                        sql,
                        row -> new Judged(
                                row.getLong(1),
                                row.getString(2),
                                number(row, 3),
                                number(row, 4),
                                row.getDouble(5),
                                row.getString(6),
                                Verdict.of(row.getString(7)).orElse(Verdict.NOT_JUDGED),
                                row.getLong(8),
                                number(row, 9),
                                new Measured(
                                        number(row, 10),
                                        Optional.of(when(row, 15)).filter(at -> at.row() > 0),
                                        number(row, 11),
                                        number(row, 12)),
                                Optional.ofNullable(row.getString(13)),
                                Optional.ofNullable(row.getString(14))));
    }

    /** The first ones. */
    public List<Exceedance> exceedances(int max) throws SQLException {
        Optional<String> table = table(ResultTable.EXCEEDANCES);
        if (table.isEmpty()) {
            return List.of();
        }
        String sql = """
                WITH _found AS (SELECT * FROM %s WHERE %s ORDER BY from_row, number LIMIT ?),
                _times AS MATERIALIZED (
                  SELECT jsonb_object_agg(_row, %s) AS x FROM %s AND _row IN (SELECT unnest(ARRAY[from_row, to_row, peak_row]) FROM _found))
                SELECT number, column_name, peak,
                  from_row, from_s, (x ->> from_row::text)::float8,
                  to_row, to_s, (x ->> to_row::text)::float8,
                  peak_row, peak_s, (x ->> peak_row::text)::float8
                FROM _found, _times ORDER BY from_row, number""".formatted(table.get(), rows.files().condition(), rows.time(), rows.source());
        return rows.queries()
                .rows(
                        sql,
                        row -> new Exceedance(
                                row.getLong(1),
                                row.getString(2),
                                row.getDouble(3),
                                when(row, 4),
                                when(row, 7),
                                when(row, 10)),
                        max);
    }

    private Optional<String> table(ResultTable result) throws SQLException {
        return rows.contract().sql().filter(result::isReplacedIn).isPresent()
                ? Optional.empty()
                : rows.table().further(result.tableName());
    }

    private static When when(ResultSet row, int first) throws SQLException {
        return new When(row.getLong(first), number(row, first + 1), number(row, first + 2));
    }

    private static Optional<Double> number(ResultSet row, int place) throws SQLException {
        double value = row.getDouble(place);
        return row.wasNull() ? Optional.empty() : Optional.of(value);
    }
}
