package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrossTableTest {

    private static final DatasetContract PLAN = Reading.contract(
            "{name: product, physicalName: Product, logicalType: string}, {name: month, logicalType: date}, {name: amount, logicalType: integer}",
            "reading: ask",
            "unpivot: {period: month, value: amount}");

    @Test
    void eachCellOfATextIsARowAndTotalsAreNone() throws IOException {
        Reading read = Reading.of(
                PLAN,
                "Product;Jan 2026;02.2026;март 2026 г.;Q1 2026;Total\nTea;5;;1 000;1005;1005\nRice;x1;2;3;5;5\nTotal;5;2;1003;1010;1010\n");

        assertThat(read.rows())
                .containsExactly(
                        "Tea|2026-01-01|5",
                        "Tea|2026-02-01|",
                        "Tea|2026-03-01|1000",
                        "Rice|2026-02-01|2",
                        "Rice|2026-03-01|3");
        assertThat(read.trial().violations())
                .singleElement()
                .satisfies(violation -> assertThat(violation.first().line()).isEqualTo(3));
    }

    @Test
    void monthsTakeTheYearsAboveThem() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("A")
                .row("Product", 2025, 2026, "")
                .row("", "December", "January", "February")
                .merge("A1:A2")
                .merge("C1:D1")
                .row("Tea", 7, 8, 4);

        assertThat(Reading.of(PLAN, book).rows())
                .containsExactly("Tea|2025-12-01|7", "Tea|2026-01-01|8", "Tea|2026-02-01|4");
    }

    @Test
    void aLongTableKeepsItsOrder() throws IOException {
        String text = IntStream.range(0, 40_000)
                .mapToObj(row -> "p," + 2 * row + "," + (2 * row + 1) + "\n")
                .collect(Collectors.joining("", "Product,2026-01,2026-02\n", ""));

        assertThat(Reading.of(PLAN, text).rows())
                .isEqualTo(IntStream.range(0, 80_000)
                        .mapToObj(cell -> "p|2026-0" + (1 + cell % 2) + "-01|" + cell)
                        .toList());
    }

    @Test
    void aTableWithoutPeriodsIsRefused() {
        assertThatThrownBy(() -> Reading.of(PLAN, "Product,Price\nTea,5\n"))
                .hasMessageContaining("a column for each month");
    }

    @Test
    void aDraftOffersItAndThenReadsOtherPeriods() throws IOException {
        LocalDate day = LocalDate.of(2026, 5, 1);
        byte[] may = new WrittenBook()
                .sheet("A")
                .row("Shop", day, day.plusDays(1), day.plusDays(2), "Итого")
                .row("North", 5, 1, 3, 9)
                .row("South", 2, 8, 1, 11)
                .xlsx();
        DatasetContract rows = ContractDraft.of(
                        List.of(Reading.file("a.xlsx", may)),
                        "any",
                        CsvDialect.FIND_CHARSET,
                        new ChosenAnswers(List.of(1), Map.of()))
                .contract();

        assertThat(Reading.draft(Reading.file("a.xlsx", may)).contract().columns())
                .hasSize(5);
        assertThat(Reading.of(rows, "Shop,01.06.2026,02.06.2026\nEast,4,6\n").rows())
                .containsExactly("East|2026-06-01|4", "East|2026-06-02|6");
    }

    @Test
    void twoDigitsAreAYearOnlyIfTheMonthsChange() throws IOException {
        assertThat(Reading.of(PLAN, "Product,Jan-25,Feb-25\nTea,1,2\n").rows())
                .containsExactly("Tea|2025-01-01|1", "Tea|2025-02-01|2");
        assertThat(Reading.of(PLAN, "Product,Jan-25,Jan-26\nTea,1,2\n").rejected())
                .isEqualTo(2);
    }
}
