package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MergedAmountsTest {
    private static final String COLUMNS =
            "{name: name, logicalType: string}, {name: price, logicalType: integer}, {name: amount, logicalType: integer, required: true}";
    private static final DatasetContract SERIES =
            Reading.contract(COLUMNS, "format: xlsx", "reading: ask", "series: additions");

    private final WrittenBook book = new WrittenBook()
            .sheet("A")
            .row("", "name", "price", "amount")
            .row("", "tea", 7, 410)
            .row("", "fig", "", "")
            .row("", "plum", 9, 88)
            .merge("C2:C3");

    @Test
    void anAmountCountsOnceAndSoAgreesWithTheTotal() throws IOException {
        book.merge("D2:D3").row("", "Total", "", 498);

        assertThat(Reading.answered(SERIES, book.xlsx(), 0).rows())
                .containsExactly("tea|7|410", "fig|7|0", "plum|9|88");
    }

    @Test
    void theOtherAnswerAndEarlierContractsRepeatIt() throws IOException {
        Reading earlier = Reading.of(Reading.contract(COLUMNS, "format: xlsx", "reading: ask"), book.merge("D2:D3"));

        assertThat(Reading.answered(SERIES, book.xlsx(), 1).rows())
                .contains("fig|7|410")
                .isEqualTo(earlier.rows());
        assertThat(earlier.notes()).singleElement().asString().contains("'amount' are merged", "lines 2 to 3");
    }

    @Test
    void aNameThatResemblesATotalIsAskedAboutToo() throws IOException {
        book.row("", "Total Energy Ltd", 3, 50).row("", "pear", 4, "").merge("D5:D6");

        assertThat(Reading.answered(SERIES, book.xlsx(), 0).rows()).endsWith("Total Energy Ltd|3|50", "pear|4|0");
    }

    @Test
    void aMergedPriceRaisesNothing() throws IOException {
        assertThat(Reading.of(SERIES, book).notes()).isEmpty();
    }

    @Test
    void oneAnswerHoldsForAllAmountsThatAreMergedOverTheSameLines() throws IOException {
        DatasetContract two = Reading.contract(
                "{name: name, logicalType: string}, {name: cost, logicalType: integer}, {name: amount, logicalType: integer}",
                "format: xlsx",
                "reading: ask",
                "series: additions",
                "overview: {sums: [cost, amount]}");
        byte[] file = new WrittenBook()
                .sheet("A")
                .row("name", "cost", "amount")
                .row("tea", 70, 410)
                .row("fig", "", "")
                .row("plum", 9, 88)
                .merge("B2:B3")
                .merge("C2:C3")
                .xlsx();

        assertThat(Reading.question(two, file).text().english()).contains("'cost', 'amount' are merged");
        assertThat(Reading.answered(two, file, 0).rows()).containsExactly("tea|70|410", "fig|0|0", "plum|9|88");
    }
}
