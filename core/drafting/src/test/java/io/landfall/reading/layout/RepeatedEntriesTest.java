package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RepeatedEntriesTest {
    private static final DatasetContract SERIES = Reading.contract(Sales.COLUMNS, "reading: ask", "series: cumulative");
    private static final String LONGER = BODY + "2025-03-04,West,2,9.00\n";

    private static byte[] zip(String second) throws IOException {
        return Reading.zip(Map.of("a.csv", Reading.utf8(HEADER + BODY), "b.csv", Reading.utf8(HEADER + second)));
    }

    @Test
    void aZipWhoseFilesRepeatRowsWaits() throws IOException {
        Question question = Reading.question(SERIES, zip(LONGER));

        assertThat(question.text().english()).contains("'b.csv' repeats rows of 'a.csv'");
        assertThat(question.choices().get(0).value()).isEqualTo(Question.REFUSE);
        assertThat(Reading.answered(SERIES, zip(LONGER), 1).rows()).hasSize(7);
    }

    @Test
    void withoutASeriesItIsStoredWithAWarning() throws IOException {
        Reading reading = Reading.of(Sales.ASK, zip(LONGER), Map.of());

        assertThat(reading.rows()).hasSize(7);
        assertThat(reading.notes()).anyMatch(note -> note.contains("count twice"));
    }

    @Test
    void filesOfOtherDaysRaiseNothing() throws IOException {
        assertThat(Reading.of(SERIES, zip(BODY.replace("2025-03", "2025-04")), Map.of())
                        .rows())
                .hasSize(6);
    }
}
