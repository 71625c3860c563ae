package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractSql;
import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recording of a flight with 200 channels: its SQL fits on a page, and Java comes to the same phases. */
@Tag("heavy")
class RecordingSqlTest {
    private static final int ROWS = 24_000;
    private static final int OTHERS = 191;

    /** Rows with a wrong altitude, and rows in which the altimeters differ. */
    private static final List<Integer> SPIKES = List.of(900, 4_000, 9_999, 12_345, 17_000, 23_000);

    private static final List<Integer> BROKEN = List.of(5_000, 5_001, 15_000);

    private static final String SQL = """
            CREATE VIEW clean AS                                   -- units, the date, spikes, means
            SELECT * EXCLUDE (clock, h_1, v, nx, ny, nz), COLUMNS('^n[xyz]$') / 9.81, v / 3.6 AS v,
                   moment(parameter('flight.date'), clock) AS time, despike(h_1, 50, _row) AS h_1,
                   smooth(climb, 100, _row) AS climb_mean, smooth(v / 3.6, 100, _row) AS v_mean
            FROM input;
            CREATE VIEW result AS                                  -- phases as a column
            SELECT *, CASE WHEN gear = 1 AND v_mean < 5 THEN 'parked' WHEN gear = 1 THEN 'ground'
                           WHEN climb_mean > 1.5 THEN 'climb' WHEN climb_mean < -1.5 THEN 'descent' ELSE 'level' END AS phase,
                   section(phase, _row) AS phase_no
            FROM clean;
            CREATE VIEW rejected AS                                -- a rule across columns
            SELECT _row, 'altimeters' AS rule, h_1 || ' and ' || h_2 AS message FROM result WHERE abs(h_1 - h_2) > 20;
            CREATE VIEW phases AS                                  -- phases as a table
            SELECT phase, min(_row) AS first, max(_row) AS last, count(*) AS n, max(h_1) AS h FROM result
            GROUP BY phase, phase_no ORDER BY first;
            CREATE VIEW extremes AS                                -- the moment of the greatest load of each phase
            SELECT DISTINCT ON (phase, phase_no) phase, _row AS place, ny, v, h_1 FROM result
            ORDER BY phase, phase_no, ny DESC, _row;
            """;

    @TempDir
    private Path folder;

    /** A row as it is recorded. */
    private record Moment(double v, double climb, int gear, double load, double h1, double h2) {}

    private static Moment moment(int row) {
        double v = at(row, 0, 2_000, 0, 3_000, 250, 8_000, 500, 16_000, 500, 21_000, 240, 22_000, 0);
        double climb = row > 3_000 && row <= 8_000 ? 10 : row > 16_000 && row <= 21_000 ? -8 : 0;
        double h = at(row, 100, 3_000, 100, 8_000, 5_100, 16_000, 5_100, 21_000, 100);
        double wave = (row * 7_919L % 101) / 100.0;
        return new Moment(
                v,
                climb + wave - 0.5,
                row <= 3_000 || row > 21_000 ? 1 : 0,
                9.81 * (1 + (row * 104_729L % 9_973) / 9_973.0),
                SPIKES.contains(row) ? h + 700 : h,
                BROKEN.contains(row) ? h + 100 : h + wave);
    }

    /** A line through points, given as place and value; the first value holds from the beginning. */
    private static double at(int row, double first, int... points) {
        double from = first;
        int begin = 0;
        for (int i = 0; i < points.length; i += 2) {
            if (row <= points[i]) {
                return from + (points[i + 1] - from) * (row - begin) / (points[i] - begin);
            }
            from = points[i + 1];
            begin = points[i];
        }
        return from;
    }

    private Path recording() throws Exception {
        Path file = folder.resolve("flight.csv");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("_row,clock,v,climb,gear,nx,ny,nz,h_1,h_2");
            for (int channel = 0; channel < OTHERS; channel++) {
                out.write(",ch_" + channel);
            }
            for (int row = 1; row <= ROWS; row++) {
                Moment at = moment(row);
                out.write("\n" + row + ","
                        + String.format(
                                Locale.ROOT, "%02d:%02d:%02d.%d", row / 36_000, row / 600 % 60, row / 10 % 60, row % 10)
                        + "," + at.v() + "," + at.climb() + "," + at.gear() + ",0.5," + at.load() + ",1.5," + at.h1()
                        + ","
                        + at.h2());
                for (int channel = 0; channel < OTHERS; channel++) {
                    out.write("," + (row * (channel + 3L) % 1_000) / 10.0);
                }
            }
            out.write("\n");
        }
        return file;
    }

    @Test
    void findsThePhasesThatJavaFinds() throws Exception {
        assertThat(SQL.lines().count()).isLessThanOrEqualTo(40);
        SqlRun run = SqlRun.of(
                folder,
                recording(),
                ROWS,
                new ContractSql(SQL, List.of("phases", "extremes")),
                Map.of("flight.date", "2025-04-17"));

        String[] phases = phases();
        List<String> stored = new ArrayList<>();
        IntStream.rangeClosed(1, ROWS)
                .filter(row -> !BROKEN.contains(row))
                .forEach(row -> stored.add(phases[row] + " "
                        + (SPIKES.contains(row) ? "" : moment(row).h1())));
        List<String> found = new ArrayList<>();
        for (List<String> row : run.read("_row, phase, h_1, time", SqlProcess.result(0), "_row")) {
            int number = Integer.parseInt(row.get(0));
            found.add(row.get(1) + " " + (SPIKES.contains(number) ? "" : row.get(2)));
            if (SPIKES.contains(number)) {
                assertThat(Double.parseDouble(row.get(2))).isBetween(0.0, 5_200.0);
            }
        }
        assertThat(found).isEqualTo(stored);

        Map<Integer, Integer> last = new LinkedHashMap<>();
        int begin = 1;
        for (int row = 2; row <= ROWS + 1; row++) {
            if (row > ROWS || !phases[row].equals(phases[row - 1])) {
                last.put(begin, row - 1);
                begin = row;
            }
        }
        assertThat(last).hasSizeGreaterThan(5);
        assertThat(run.read("phase, first, last, n", SqlProcess.table("phases"), "first"))
                .isEqualTo(last.entrySet().stream()
                        .map(each -> List.of(
                                phases[each.getKey()],
                                "" + each.getKey(),
                                "" + each.getValue(),
                                "" + (each.getValue() - each.getKey() + 1)))
                        .toList());
        assertThat(run.read("phase, place", SqlProcess.table("extremes"), "place"))
                .isEqualTo(last.entrySet().stream()
                        .map(each -> IntStream.rangeClosed(each.getKey(), each.getValue())
                                .boxed()
                                .reduce((one, other) ->
                                        moment(other).load() > moment(one).load() ? other : one)
                                .orElseThrow())
                        .map(row -> List.of(phases[row], "" + row))
                        .toList());
    }

    /** The phase of each row, by its number. */
    private static String[] phases() {
        String[] phases = new String[ROWS + 1];
        for (int row = 1; row <= ROWS; row++) {
            int[] around = IntStream.rangeClosed(Math.max(1, row - 50), Math.min(ROWS, row + 50))
                    .toArray();
            double speed = Arrays.stream(around)
                    .mapToDouble(each -> moment(each).v() / 3.6)
                    .average()
                    .orElseThrow();
            double climb = Arrays.stream(around)
                    .mapToDouble(each -> moment(each).climb())
                    .average()
                    .orElseThrow();
            if (moment(row).gear() == 1) {
                phases[row] = speed < 5 ? "parked" : "ground";
            } else {
                phases[row] = climb > 1.5 ? "climb" : climb < -1.5 ? "descent" : "level";
            }
        }
        return phases;
    }
}
