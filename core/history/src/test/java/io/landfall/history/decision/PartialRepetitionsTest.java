package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file repeats a part of another. With a series it waits; without, it is amber at least. One answer gives the right rows. */
class PartialRepetitionsTest {
    /** Forty rows a day. */
    private static String[] rows(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(id -> id + "," + LocalDate.of(2026, 3, 1).plusDays(id / 40) + ",10")
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @CsvSource({
        "series: additions, id, 1, 4, 3, 6", "reading: ask, id, 1, 4, 3, 6",
        "series: additions, id, 1, 1000, 501, 510", "reading: ask, id, 1, 1000, 501, 510",
        "series: additions, item, 1, 1000, 501, 510", "reading: ask, item, 1, 1000, 501, 510"
    })
    void halfOfAFileOrTenRowsOfAThousandCountOnce(
            String contract, String column, int first, int last, int from, int to, @TempDir Path root)
            throws Exception {
        SmallDataset data = new SmallDataset(root, column + ",day,amount", contract);
        data.put("a.csv", rows(first, last));
        String part = data.put("b.csv", rows(from, to));
        assertThat(data.status(part)).isEqualTo(contract.contains("series") ? FileStatus.WAITS : FileStatus.AMBER);

        data.answer(part, Answer.UPDATE);
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactlyInAnyOrder(rows(first, Math.max(last, to)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"series: additions", "delivery: [day]"})
    void oneCorrectedRowDoesNotEndTheOtherNineteen(String contract, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,day,amount", "reading: ask", contract);
        String[] month = rows(1, 20);
        data.put("a.csv", month);
        month[0] = "1,2026-03-01,17";
        String one = data.put("b.csv", month[0]);
        assertThat(data.status(one)).isEqualTo(contract.contains("series") ? FileStatus.WAITS : FileStatus.AMBER);

        data.answer(one, Answer.UPDATE);
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactlyInAnyOrder(month);
    }
}
