package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractSql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The macros that every SQL file may use, against the same steps in Java. */
class MacrosTest {
    private static final int ROWS = 60;
    private static final long SEED = 7;

    /** Missing at rows 11 and 12, and with jumps of exactly 40 and of more. */
    private static final List<@Nullable Double> VALUES = new ArrayList<>();

    private static final List<String> NAMES = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static SqlRun run;

    @BeforeAll
    static void runs() throws Exception {
        System.out.println("seed " + SEED);
        Random random = new Random(SEED);
        StringBuilder csv = new StringBuilder("_row,x,name\n");
        for (int row = 1; row <= ROWS; row++) {
            Double value = row == 11 || row == 12 ? null : (double) random.nextInt(10) + (row % 20 == 0 ? 100 : 0);
            VALUES.add(value);
            NAMES.add(row % 9 == 0 ? "" : "n" + row / 4 % 3 + "x".repeat(row % 5));
            csv.append(row).append(',').append(value == null ? "" : value).append(',');
            csv.append(NAMES.get(row - 1)).append('\n');
        }
        String sql = """
                CREATE VIEW result AS SELECT _row, rolling(x, 3, _row) AS rolling, rolling(x, 1, _row) AS same,
                  smooth(x, 4, _row) AS smooth, despike(x, 40, _row) AS despiked, mask(name, 2) AS masked,
                  section(left(name, 2), _row) AS section, left(name, 2) AS kind, is_first(name, _row) AS first,
                  moment('2026-02-28', '23:59:59.5') AS moment, despike(x, 3, 3, _row) AS narrow
                FROM input""";
        run = SqlRun.of(
                folder,
                Files.writeString(folder.resolve("x.csv"), csv),
                ROWS,
                new ContractSql(sql, List.of()),
                Map.of());
    }

    private static List<String> column(String name) throws Exception {
        return run.read(name, SqlProcess.result(0), "_row").stream()
                .map(row -> row.get(0))
                .toList();
    }

    private static List<String> expected(IntFunction<@Nullable Object> value) {
        return IntStream.range(0, ROWS)
                .mapToObj(row -> String.valueOf(value.apply(row)))
                .toList();
    }

    /** The values around a row that are there, sorted. */
    private static double[] around(int row, int before, int behind) {
        return IntStream.rangeClosed(Math.max(0, row - before), Math.min(ROWS - 1, row + behind))
                .mapToObj(VALUES::get)
                .flatMapToDouble(value -> value == null ? DoubleStream.empty() : DoubleStream.of(value))
                .sorted()
                .toArray();
    }

    private static @Nullable Double mean(double[] values) {
        return values.length == 0 ? null : DoubleStream.of(values).sum() / values.length;
    }

    private static double median(double[] sorted) {
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    @Test
    void meansOfNeighbours() throws Exception {
        assertThat(column("rolling")).isEqualTo(expected(row -> mean(around(row, 2, 0))));
        assertThat(column("same")).isEqualTo(expected(VALUES::get));
        assertThat(column("smooth")).isEqualTo(expected(row -> mean(around(row, 2, 2))));
    }

    @Test
    void replacesOnlyWhatJumpsFurther() throws Exception {
        assertThat(column("despiked")).isEqualTo(expected(row -> {
            Double value = VALUES.get(row);
            double near = median(around(row, 5, 5));
            return value != null && Math.abs(value - near) > 40 ? Double.valueOf(near) : value;
        }));
    }

    @Test
    void hidesAllButTheEnd() throws Exception {
        assertThat(column("coalesce(masked, '')")).isEqualTo(expected(row -> {
            String name = NAMES.get(row);
            int hidden = Math.max(0, name.length() - 2);
            return "*".repeat(hidden) + name.substring(hidden);
        }));
    }

    @Test
    void numbersWhatStandsTogether() throws Exception {
        List<List<String>> rows = run.read("kind, section", SqlProcess.result(0), "_row");
        for (int row = 1; row < ROWS; row++) {
            boolean isSame = rows.get(row).equals(rows.get(row - 1));
            assertThat(isSame)
                    .as("row " + (row + 1))
                    .isEqualTo(rows.get(row).get(0).equals(rows.get(row - 1).get(0)));
        }
        assertThat(rows.stream().distinct().count())
                .as("no two sections share kind and number")
                .isEqualTo(1
                        + IntStream.range(1, ROWS)
                                .filter(row -> !rows.get(row).equals(rows.get(row - 1)))
                                .count());
    }

    @Test
    void findsTheFirstOfEachKey() throws Exception {
        assertThat(column("first")).isEqualTo(expected(row -> NAMES.indexOf(NAMES.get(row)) == row));
    }

    @Test
    void putsDayAndTimeTogether() throws Exception {
        assertThat(column("moment")).containsOnly("2026-02-28 23:59:59.5");
    }

    @Test
    void despikesWithinTheGivenNumberOfRows() throws Exception {
        assertThat(column("narrow")).isEqualTo(expected(row -> {
            Double value = VALUES.get(row);
            double near = median(around(row, 1, 1));
            return value != null && Math.abs(value - near) > 3 ? Double.valueOf(near) : value;
        }));
    }

    @Test
    void advancesTheDayAtMidnight(@TempDir Path own) throws Exception {
        String rows = """
                1,2025-12-31,23:59:58
                2,2025-12-31,23:59:57
                3,2025-12-31,
                4,2025-12-31,00:00:00
                5,2025-12-31,22:00:00
                6,2026-03-01,08:00:00
                """;
        assertThat(moments(own, rows))
                .containsExactly(
                        "2025-12-31 23:59:58",
                        "2025-12-31 23:59:57",
                        "null",
                        "2026-01-01 00:00:00",
                        "2026-01-01 22:00:00",
                        "2026-03-01 08:00:00");
    }

    @Test
    void refusesToPlaceMoreThanADay(@TempDir Path own) {
        String rows = "1,2026-03-01,20:00:00\n2,2026-03-01,19:00:00\n3,2026-03-01,21:00:00\n";
        assertThatThrownBy(() -> moments(own, rows)).hasMessageContaining("21:00:00 follows 19:00:00");
    }

    private static List<String> moments(Path own, String rows) throws Exception {
        Path csv = Files.writeString(own.resolve("clocks.csv"), "_row,day,clock\n" + rows);
        String sql = "CREATE VIEW result AS SELECT _row, moment(day, clock, _row) AS taken FROM input";
        return SqlRun.of(own, csv, rows.lines().count(), new ContractSql(sql, List.of()), Map.of())
                .read("taken::VARCHAR", SqlProcess.result(0), "_row")
                .stream()
                .map(row -> row.get(0))
                .toList();
    }
}
