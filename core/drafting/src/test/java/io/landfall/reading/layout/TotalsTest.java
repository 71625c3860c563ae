package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static io.landfall.reading.layout.Sales.RELEASE_1;
import static io.landfall.reading.layout.Sales.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TotalsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                ",Total,12,1230.75",
                "Итого:,,12,1230.75",
                ",,12,1230.75",
                ",All shops,12,1230.75",
                ",Summe,,1231",
                ",Total,4,1230.75"
            })
    void leavesOutATotalThatAgrees(String total) throws IOException {
        for (DatasetContract contract : List.of(ASK, RELEASE_1)) {
            Reading reading = Reading.of(contract, HEADER + BODY + total);
            assertThat(reading.rows()).isEqualTo(ROWS);
            assertThat(reading.trial().layout().orElseThrow().inWords().english())
                    .isEqualTo("UTF-8, commas, header in line 1, total in line 5");
            assertThat(reading.trial().checks().checks().get(0).state()).isEqualTo(Check.State.HOLDS);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2025-03-04,Total Energy Ltd,2,9.00",
                ",Total Energy Ltd,2,9.00",
                "2025-03-04,West,12,1230.75",
                "2025-03-04,Total,2,9.00",
                ",West,12,"
            })
    void storesARowThatOnlyResemblesOne(String row) throws IOException {
        assertThat(Reading.of(ASK, HEADER + BODY + row).rows()).hasSize(4);
    }

    @Test
    void recommendsKeepingAnItemThatIsCalledLikeATotalOnlyInASeries() throws IOException {
        String text = IntStream.range(100, 130)
                .mapToObj(n -> "item " + n + "," + n + "," + n + ".5\n")
                .collect(Collectors.joining("", "name,pieces,amount\n", "Sum,3,4.5\nTia,7,8.5\n"));
        DatasetContract older = Reading.contract(SecondLookTest.COLUMNS, "reading: ask");

        assertThat(Reading.recommended(SecondLookTest.SERIES, text).rows()).hasSize(32);
        assertThat(Reading.answered(older, text, 1).rows()).hasSize(32);
    }

    @Test
    void leavesOutAMeanAndCallsItNoTotal() throws IOException {
        for (DatasetContract contract : List.of(ASK, RELEASE_1)) {
            Reading reading = Reading.of(contract, HEADER + BODY + ",Average,4,410.25");
            assertThat(reading.rows()).isEqualTo(ROWS);
            assertThat(reading.trial().layout().orElseThrow().tables().get(0).total())
                    .isEmpty();
        }
    }

    @Test
    void checksATotalAboveItsRows() throws IOException {
        assertThat(Reading.of(ASK, HEADER + ",Total,12,1230.75\n" + BODY).rows())
                .isEqualTo(ROWS);
        assertThat(Reading.question(ASK, HEADER + ",Total,12,1830.75\n" + BODY).kind())
                .isEqualTo(Question.Kind.TOTAL);
    }

    @Test
    void asksWithBothNumbersIfATotalDisagrees() throws IOException {
        String text = HEADER + BODY + ",Total,12,1330.75\n";
        assertThat(Reading.question(ASK, text).text().english()).contains("1330.75", "1230.75");
        assertThat(Reading.answered(ASK, text, 0).rows()).isEqualTo(ROWS);
        assertThat(Reading.answered(ASK, text, 1).rows()).hasSize(4);
        assertThatThrownBy(() -> Reading.answered(ASK, text, 2)).hasMessageContaining("do not store");
        assertThat(Reading.of(RELEASE_1, text).notes())
                .anyMatch(note -> note.contains("1330.75") && note.contains("Assumed"));
    }

    @Test
    void anUnreadableRowExplainsADifference() throws IOException {
        Reading reading = Reading.of(ASK, HEADER + BODY + "2025-03-04,West,1,1OO.OO\n,Total,13,1330.75\n");
        assertThat(reading.rows()).isEqualTo(ROWS);
        assertThat(reading.rejected()).isOne();
    }

    @Test
    void aGradeCalledAverageIsData() throws IOException {
        String text = "Grade,Points\nGood,5\nPoor,1\nAverage,3\nGood,4\nAverage,2\n";
        Reading reading = Reading.of(
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract(), text);
        assertThat(reading.rows()).hasSize(5);
        assertThat(reading.notes()).isEmpty();
    }
}
