package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.json.Json;
import io.landfall.drafting.preview.SeriesRequest;
import io.landfall.drafting.preview.SeriesRequest.Answer;
import io.landfall.drafting.preview.StoredFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dataset of additions whose files are of another kind. Each day has one row, and its number as the amount. */
class SeriesQuestionTest {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theThirdCumulativeFileAsksAndTheAnswerGivesWhatItShowed(boolean hasKey) throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, "additions", hasKey)) {
            sales.send("a.csv", days(1, 3));
            sales.send("b.csv", days(1, 5));
            sales.answer("replace");
            sales.send("c.csv", days(1, 7));
            assertThat(request(sales)).isEmpty();
            sales.send("d.csv", days(1, 9));

            SeriesRequest.Found found = found(sales);
            assertThat(found.text().english()).contains("each file adds its rows", "5 rows", "15");
            assertThat(found.answers()).hasSize(2);
            Answer cumulative = found.answers().get(1);
            assertThat(cumulative.label().english())
                    .contains("replaces the earlier ones that it covers", "9 rows", "45");

            sales.order("edit", "changes", Json.text(List.of(cumulative.edit())));

            assertThat(sales.amounts()).isEqualTo("1 2 3 4 5 6 7 8 9");
            assertThat(sales.doubts()).isEmpty();
            assertThat(request(sales)).isEmpty();
        }
    }

    @Test
    void windowsOfWhichEverySecondOneWaitsAreOverlapping() throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, "additions", false)) {
            for (int first = 1; first <= 16; first += 3) {
                sales.send("from-" + (char) ('a' + first) + ".csv", days(first, first + 4));
            }

            assertThat(found(sales).answers())
                    .singleElement()
                    .satisfies(answer -> assertThat(answer.label().english())
                            .contains("replaces the earlier rows of its days", "20 rows", "210"));
        }
    }

    private static String[] days(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(day -> "%d;2026-03-%02d;Tver;%d".formatted(day, day, day))
                .toArray(String[]::new);
    }

    private static Optional<SeriesRequest> request(CorrectedSales sales) throws Exception {
        return SeriesRequest.of(
                new StoredFiles(sales.store()).contract(CorrectedSales.DATASET),
                sales.history().state());
    }

    /** Through JSON, as the worker answers. */
    private static SeriesRequest.Found found(CorrectedSales sales) throws Exception {
        return Json.read(Json.bytes(request(sales).orElseThrow().carryOut(sales.store())), SeriesRequest.Found.class);
    }
}
