package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.value.WrittenNumber;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Columns whose values are written in several ways. */
class MixedSpellingsTest {
    private static DatasetContract dated(String type) {
        return Reading.contract(
                "{name: day, logicalType: " + type + "}, {name: item, logicalType: string}",
                "reading: ask",
                "format: xlsx");
    }

    private static byte[] book(Object... days) throws IOException {
        WrittenBook book = new WrittenBook().sheet("Sales").row("day", "item");
        for (Object day : days) {
            book.row(day, "ash");
        }
        return book.xlsx();
    }

    @ParameterizedTest
    @CsvSource({"24/09/2025, 27/09/2025", "9/24/2025, 9/27/2025", "24.09.2025, 27.09.2025"})
    void swapsTheDateCellsOfAHalfConvertedColumn(String first, String second) throws IOException {
        byte[] book = book(LocalDate.of(2025, 3, 9), LocalDate.of(2025, 11, 9), first, second);

        assertThat(Reading.recommended(dated("date"), book).rows())
                .containsExactly("2025-09-03|ash", "2025-09-11|ash", "2025-09-24|ash", "2025-09-27|ash");
        assertThat(Reading.answered(dated("date"), book, 1).rows()).startsWith("2025-03-09|ash", "2025-11-09|ash");
    }

    @Test
    void swapsTheDaysOfTimestamps() throws IOException {
        byte[] book = book(
                LocalDate.of(2025, 2, 9),
                LocalDateTime.of(2025, 3, 9, 8, 15),
                LocalDateTime.of(2025, 4, 9, 8, 15, 1, 500_000_000),
                "24/09/2025 17:40");

        assertThat(Reading.recommended(dated("timestamp"), book).rows())
                .extracting(row -> row.substring(0, 16))
                .containsExactly("2025-09-02T00:00", "2025-09-03T08:15", "2025-09-04T08:15", "2025-09-24T17:40");
    }

    @Test
    void asksNothingIfTheCellsFitTheTextsOrOneHasALateDay() throws IOException {
        byte[] fitting = book(LocalDate.of(2025, 9, 3), LocalDate.of(2025, 9, 11), "24/09/2025");
        byte[] late = book(LocalDate.of(2025, 3, 9), LocalDate.of(2025, 3, 19), "24/09/2025");

        assertThat(Reading.of(dated("date"), fitting, Map.of()).rows()).startsWith("2025-09-03|ash");
        assertThat(Reading.of(dated("date"), late, Map.of()).rows()).startsWith("2025-03-09|ash");
    }

    @ParameterizedTest
    @CsvSource({"₦, NGN", "KSh, KES", "₱, PHP", "₺, TRY"})
    void readsOneCurrencyByItsSignAndItsCode(String sign, String code) throws IOException {
        String text = "Item,Amount\nash,\"4,100\"\nelm,\"" + sign + " 7,250.50\"\noak,\"" + code + " 1,900.00\"\n";
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.of(contract, text).rows()).containsExactly("ash|4100.00", "elm|7250.50", "oak|1900.00");
        assertThat(contract.columns().get(1).unit()).contains(code);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5 sek", "Try 2", "12 pen"})
    void takesNoWordForTheCodeOfACurrency(String text) {
        assertThat(WrittenNumber.of(text)).isEmpty();
    }

    @Test
    void widensADecimalForAllDigitsOfALongNumber() throws IOException {
        DatasetContract contract = Reading.draft(
                        Reading.file("a.csv", Reading.utf8("Item,Amount\nash,4.10\nelm,7.25\n")))
                .contract();

        assertThat(new InspectContent(contract, Long.MAX_VALUE)
                        .inspect(new BytesOriginal(Reading.utf8("Item,Amount\nash,98765432109876.543\nelm,7.25\n")))
                        .growth())
                .singleElement()
                .asString()
                .contains("decimal(18,3)");
    }
}
