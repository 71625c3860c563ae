package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a copied folder, neither the times of modification nor the order of arrival show which file corrects which. */
class CorrectedCopiesTest {
    private static final String HEADER = "id,day,amount";
    private static final String ADDITIONS = "series: additions";

    @TempDir
    private Path root;

    private static String[] rows(int count, int firstAmount) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> id + ",2026-05-04," + (id == 1 ? firstAmount : 10))
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @CsvSource({
        "may.csv, may (corrected).csv",
        "Склад май.csv, Склад май_исправленный.csv",
        "Mai.csv, MaiKorrigiert.csv",
        "may_old.csv, may.csv",
        "may v9.csv, may v10.csv",
        "may fixed.csv, may fixed 2.csv",
        "may.csv, may (1).csv",
        "2026/may.csv, 2026/revised/may.csv",
        "sales of may.csv, may final.csv"
    })
    void theNamesDecide(String original, String copy) throws Exception {
        countsInAnyOrder(ADDITIONS, original, copy, rows(19, 17), rows(19, 17));
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshots", "cumulative", "overlapping", "overlapping, complete: true"})
    void noSeriesLetsTheOriginalWin(String kind) throws Exception {
        countsInAnyOrder(
                "series: {date: rows, kind: " + kind + "}", "a.csv", "a fixed.csv", rows(20, 17), rows(20, 17));
    }

    @Test
    void aCopyMayOnlyRemoveARow() throws Exception {
        countsInAnyOrder(ADDITIONS, "a.csv", "a fixed.csv", rows(19, 10), rows(19, 10));
    }

    @Test
    void aFewCorrectedRowsUpdateTheOriginal() throws Exception {
        countsInAnyOrder(ADDITIONS, "a.csv", "a fixed.csv", rows(2, 17), rows(20, 17));
    }

    @ParameterizedTest
    @CsvSource({"may (1).csv, may.csv", "may fixed.csv, may as of june.csv", "may v2.csv, may final.csv"})
    void aClearlyNewerFileWinsWhereNamesProveLittle(String first, String second) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, ADDITIONS);
        data.put(first, rows(20, 10));
        data.clock = data.clock.plus(Duration.ofDays(1));

        assertThat(data.advice(data.put(second, rows(20, 17)))).isEqualTo(Answer.REPLACE);
    }

    private void countsInAnyOrder(String series, String original, String copy, String[] sent, String[] right)
            throws Exception {
        for (List<String> names : List.of(List.of(original, copy), List.of(copy, original))) {
            for (int seconds : List.of(0, -61)) {
                SmallDataset data = new SmallDataset(Files.createTempDirectory(root, "data"), HEADER, series);
                if (names.get(0).equals(copy)) {
                    data.lasting.put(Topic.REPEATS, Answer.REPLACE);
                    data.lasting.put(Topic.OVERLAP, Answer.REPLACE);
                }
                for (String name : names) {
                    data.put(name, name.equals(copy) ? sent : rows(20, 10));
                    data.clock = data.clock.plusSeconds(seconds);
                }
                for (Version asked : data.state.doubted()) {
                    data.answer(asked.id(), data.advice(asked.id()));
                }
                assertThat(data.state.doubted()).isEmpty();
                assertThat(data.counting()).as("%s, %d s", names, seconds).containsExactlyInAnyOrder(right);
            }
        }
    }
}
