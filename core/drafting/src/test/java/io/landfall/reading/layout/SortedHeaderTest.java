package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.COLUMNS;
import static io.landfall.reading.layout.Sales.HEADER;
import static io.landfall.reading.layout.Sales.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SortedHeaderTest {
    private static final DatasetContract PAIRS = Reading.contract(
            "{name: item, physicalName: Item, logicalType: string}, {name: pieces, physicalName: Pieces, logicalType: integer}",
            "reading: ask");

    @ParameterizedTest
    @CsvSource({"1,0", "1,1", "30,30", "500,0"})
    void readsTheRowsOnBothSidesOfTheHeader(int above, int below) throws IOException {
        Reading reading = Reading.of(ASK, BODY.repeat(above) + HEADER + BODY.repeat(below));

        assertThat(reading.rows()).hasSize(3 * (above + below)).hasSameElementsAs(ROWS);
        assertThat(reading.rejected()).isZero();
    }

    @Test
    void takesTheOrderOfTheFieldsFromThatLineAndKeepsATitleOut() throws IOException {
        String text = """
                Sales
                10.50,,3,North,2025-03-01
                20.25,,4,South,2025-03-02
                1200.00,,5,North,2025-03-03
                Amount,,Pieces,Shop,Day
                """;

        assertThat(Reading.of(ASK, text).rows()).isEqualTo(ROWS);
    }

    @Test
    void readsSuchASheet() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("Sales")
                .row("2025-03-01", "North", 3, 10.5)
                .row("2025-03-02", "South", 4, 20.25)
                .row("2025-03-03", "North", 5, 1200)
                .row("Day", "Shop", "Pieces", "Amount");

        assertThat(Reading.of(ASK, book).rows()).isEqualTo(ROWS);
    }

    @Test
    void figuresAboveADeclaredOrSeparateHeaderAreNoRows() throws IOException {
        DatasetContract declared = Reading.contract(COLUMNS, "reading: ask", "csv: {skipLines: 3}");

        assertThat(Reading.of(declared, BODY + HEADER + BODY).rows()).isEqualTo(ROWS);
        assertThat(Reading.of(ASK, BODY + "\n" + HEADER + BODY).rows()).isEqualTo(ROWS);
    }

    @Test
    void aFewLinesBelowATitleOrWithABalanceAreParticulars() throws IOException {
        assertThat(Reading.recommended(ASK, "Account 4711\n" + BODY + HEADER + BODY)
                        .rows())
                .isEqualTo(ROWS);
        assertThat(Reading.recommended(ASK, BODY.replace("South", "Opening balance") + HEADER + BODY)
                        .rows())
                .isEqualTo(ROWS);
    }

    @Test
    void aFewNamesWithOneValueAreRowsOnlyIfNoneFollowTheHeader() throws IOException {
        assertThat(Reading.of(PAIRS, "Year,2026\nMonth,3\nShop,12\nItem,Pieces\nTea,4\n")
                        .rows())
                .containsExactly("Tea|4");
        assertThat(Reading.of(PAIRS, "Apple,7\nBean,3\nCorn,12\nItem,Pieces\n").rows())
                .containsExactly("Apple|7", "Bean|3", "Corn|12");
    }

    @Test
    void theAuditReportsRowsAboveTheHeaderAlsoIfNoneAreStored() throws IOException {
        Reading reading = Reading.of(ASK, BODY + "\n" + HEADER);

        assertThat(reading.rows()).isEmpty();
        assertThat(reading.trial().checks().failures()).isNotEmpty();
        assertThat(reading.trial().statement().orElseThrow().amountInFile(0)).isEqualByComparingTo("1230.75");
    }
}
