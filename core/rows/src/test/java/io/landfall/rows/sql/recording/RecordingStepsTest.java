package io.landfall.rows.sql.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected values are worked out by hand, or by loops over integers: readings are hundredths, and times are tenths. */
class RecordingStepsTest {
    private static final int ROWS = 1_500;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SECONDS      | 1.1, 4.1     | 1.1 4.1
            MILLISECONDS | 300, 3300    | 0.3 3.3
            NANOSECONDS  | 5, NULL      | 5.0E-9 null
            MINUTES      | 0.07, 4.1    | 4.2 246.0
            HOURS        | 0.001, 1.1   | 3.6 3960.0
            """)
    void convertsElapsedTimeExactly(Unit unit, String values, String seconds) throws SQLException {
        assertThat(seconds(new TimeBase.Elapsed("x", unit, false), column(values, "DOUBLE")))
                .isEqualTo(seconds);
    }

    @Test
    void countsClocksFromTheFirstTimeAndPastEachMidnight() throws SQLException {
        for (String type : List.of("TIMESTAMP", "TIMESTAMPTZ")) {
            String times = column("NULL, '2031-12-31 23:59:58.1', '2032-01-01 00:00:01.1'", type);
            assertThat(seconds(new TimeBase.Timestamp("x"), times)).isEqualTo("null 0.0 3.0");
        }
        assertThat(seconds(new TimeBase.Timestamp("x"), column("'2031-03-01', '2031-03-02'", "DATE")))
                .isEqualTo("0.0 86400.0");
        String clocks = column("'23:59:58', NULL, '00:00:01', '23:59:59', '00:00:02', '13:00:00', '00:00:00'", "TIME");
        assertThat(seconds(new TimeBase.TimeOfDay("x", Optional.empty()), clocks))
                .isEqualTo("0.0 null 3.0 1.0 4.0 46802.0 86402.0");
        String dated = "(SELECT *, CASE _row WHEN 2 THEN DATE '2031-03-01' WHEN 6 THEN DATE '2031-03-03' END AS d FROM "
                + clocks + ")";
        assertThat(seconds(new TimeBase.TimeOfDay("x", Optional.of("d")), dated))
                .isEqualTo("0.0 null 3.0 1.0 4.0 133202.0 172802.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BIGINT       | 90, 1, 1, 1, 80, 2, 2, 2, -70 | 1.0 1.0 1.0 1.0 1.5 2.0 2.0 2.0 2.0
            DECIMAL(4,1) | 0.5, 0.5, NULL, 99, 1, 1      | 0.5 0.5 null 0.75 1.0 1.0
            DOUBLE       | 6.1, 6.1, 16.1, 6.1, 6.1      | 6.1 6.1 16.1 6.1 6.1
            DOUBLE       | 0, 100                        | 0.0 100.0
            DOUBLE       | NULL, NULL                    | null null
            BIGINT       | 1, 1, -9999, NULL, 2, 2       | 1.0 1.0 1.5 null 2.0 2.0
            DOUBLE       | -9999, -9999, 60, -9999       | 60.0 60.0 60.0 60.0
            DOUBLE       | 1, 1, 1, 90, -9999, -9999, -9999, -9999 | 1.0 1.0 1.0 1.0 -9999.0 -9999.0 -9999.0 -9999.0
            """)
    void mendsSpikesWithoutRounding(String type, String values, String mended) throws SQLException {
        assertThat(values(
                        "x",
                        SpikeSql.of(column(values, type), "x", 10, 7, new Placeholders(List.of(-9999.0), List.of()))))
                .isEqualTo(mended);
    }

    @Test
    void mendsASlowChannelAsALoopDoes() throws SQLException {
        Random random = new Random(7);
        int[] readings = IntStream.range(0, ROWS / 3)
                .map(at -> random.nextInt(40) + (random.nextInt(6) == 0 ? 900 : 0))
                .toArray();
        List<Integer> good = new ArrayList<>();
        for (int at = 0; at < readings.length; at++) {
            int[] near = Arrays.copyOfRange(readings, Math.max(0, at - 4), Math.min(readings.length, at + 5));
            Arrays.sort(near);
            if (Math.abs(2 * readings[at] - near[near.length / 2] - near[(near.length - 1) / 2]) <= 2 * 25) {
                good.add(at);
            }
        }
        String expected = each(" ", row -> {
            int before = good.stream().filter(at -> at <= row / 3).reduce(good.get(0), Math::max);
            int after = good.stream().filter(at -> at >= row / 3).findFirst().orElse(before);
            return row % 3 > 0 ? "null" : (readings[before] + readings[after]) / 2.0;
        });

        String rows = column(each(",", row -> row % 3 > 0 ? "NULL" : readings[row / 3]), "BIGINT");
        assertThat(values("x", SpikeSql.of(rows, "x", 25, 9, Placeholders.NONE)))
                .isEqualTo(expected)
                .contains(".5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0   | NULL, 9, 9, 9, 1, 1             | null hot hot hot cold cold
            0   | NULL, NULL                      | null null
            0.2 | 1, 9, 9, 9, 1, 1, 9, 1, 1, 1    | hot hot hot hot hot hot hot cold cold cold
            0.2 | NULL, 9, 9, 9                   | null hot hot hot
            5   | 1, 9                            | null null
            """)
    void marksPhasesThatLastAndNoneWithoutAReading(BigDecimal least, String values, String phases) throws SQLException {
        String rows = timed(column(values, "DOUBLE"), 0);
        List<PhaseSql.Case> cases = List.of(new PhaseSql.Case("hot", "x > 5"), new PhaseSql.Case("cold", "true"));
        assertThat(values("_phase", PhaseSql.of(rows, cases, least))).isEqualTo(phases);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "3, 0, false", "3, 19000000000, true", "7, -700, true"})
    void findsExceedancesAsALoopDoes(int tenths, long start, boolean inPhase) throws SQLException {
        Random random = new Random(tenths);
        int[] levels = random.ints(ROWS, -1, 2).toArray();
        int[] readings = IntStream.range(0, ROWS)
                .map(row -> random.nextInt(3) == 0 ? 0 : levels[row / 9] * (30 + random.nextInt(9)) + 100)
                .toArray();
        List<List<Integer>> stretches = new ArrayList<>();
        int before = 0;
        for (int row = 0; row < ROWS; row++) {
            if (inPhase && (row + 1) % 23 == 0) {
                before = 0;
            } else if (readings[row] > 0) {
                int side = Math.abs(readings[row] - 100) > 30 ? Integer.signum(readings[row] - 100) : 0;
                if (side != 0 && side != before) {
                    stretches.add(new ArrayList<>());
                }
                if (side != 0) {
                    stretches.get(stretches.size() - 1).add(row);
                }
                before = side;
            }
        }
        List<String> expected = new ArrayList<>();
        for (List<Integer> rows : stretches) {
            int last = rows.get(rows.size() - 1);
            int peak = rows.stream()
                    .reduce((one, next) -> Math.abs(readings[next] - 100) > Math.abs(readings[one] - 100) ? next : one)
                    .orElseThrow();
            if (last - rows.get(0) >= tenths) {
                expected.add((rows.get(0) + 1) + "-" + (last + 1) + ":" + readings[peak] + "@" + (start + peak + 1));
            }
        }

        String rows =
                "(SELECT * REPLACE (nullif(x, 0) * 0.1 * 0.1 AS x), if(_row % 23 = 0, 'off', 'it''s on') AS p, 0 AS _piece FROM "
                        + timed(column(each(",", row -> readings[row]), "DOUBLE"), start) + ")";
        Limit limit = new Limit(
                "x",
                Optional.of(new BigDecimal("0.7")),
                Optional.of(new BigDecimal("1.3")),
                BigDecimal.valueOf(tenths, 1),
                Optional.of("it's on").filter(any -> inPhase));
        String found = values(
                "concat(from_row, '-', to_row, ':', (peak * 100)::BIGINT, '@', (peak_s * 10)::BIGINT)",
                "SELECT *, peak_row AS _row FROM ("
                        + new LimitSql(limit, Optional.of("p"), Placeholders.NONE).exceedances(rows) + ")");
        assertThat(expected).hasSizeGreaterThan(10);
        assertThat(found).isEqualTo(String.join(" ", expected));
    }

    private static String each(String separator, IntFunction<Object> value) {
        return IntStream.range(0, ROWS).mapToObj(value).map(Object::toString).collect(Collectors.joining(separator));
    }

    /** The rows stand in reverse, since only {@code _row} may decide their order. */
    private static String column(String values, String type) {
        return "(SELECT x::" + type + " AS x, _row FROM unnest([" + values
                + "]) WITH ORDINALITY t(x, _row) ORDER BY _row DESC)";
    }

    private static String timed(String rows, long start) {
        return "(SELECT *, (_row + " + start + ") / 10 AS _seconds FROM " + rows + ")";
    }

    private static String seconds(TimeBase time, String rows) throws SQLException {
        return values("_seconds", SecondsSql.of(rows, time));
    }

    private static String values(String term, String query) throws SQLException {
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckDb.createStatement();
                ResultSet rows = statement.executeQuery("SELECT " + term + " FROM (" + query + ") ORDER BY _row")) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(String.valueOf(rows.getObject(1)));
            }
            return String.join(" ", values);
        }
    }
}
