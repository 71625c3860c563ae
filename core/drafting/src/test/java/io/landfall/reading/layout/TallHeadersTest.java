package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TallHeadersTest {
    private static final String CARD = """
            Day,Payee,Debit,,Credit,
            ,,Account,,Account,
            2025-03-17,Ash,51,410.25,62.01,
            2025-03-18,Elm,60.01,,51,77.50
            2025-03-19,Oak,51,123.10,76.09,
            2025-03-20,Fir,60.01,,51,308.75
            2025-03-21,Yew,51,19.40,62.01,
            Turnover,,552.75,,386.25,
            """;

    private static DatasetContract draft(byte[] file) throws IOException {
        return Reading.draft(Reading.file("a", file)).contract();
    }

    private static Reading read(byte[] file) throws IOException {
        return Reading.of(draft(file), file, Map.of());
    }

    @Test
    void aLineOfNumbersAboveTheTitleIsNoRow() throws IOException {
        byte[] file = new WrittenBook()
                .sheet("A")
                .row("", "", 7, 4, 9)
                .row("Loans by library")
                .row("Source:", "the county")
                .row("Library", "Town", "Books", "Films", "Games")
                .row("Old Mill", "Ely", 310, 45, 12, "east")
                .row("Harbour", "Rye", 127, 83, 31, "south")
                .row("Castle", "Ayr", 564, 20, 58, "north")
                .row("Market", "Wye", 92, 67, 14, "south")
                .xlsx();

        assertThat(draft(file).columns()).extracting(Column::source).contains("Library", "Games");
        assertThat(read(file).rows()).hasSize(4).startsWith("Old Mill|Ely|310|45|12|east");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "lot "})
    void theLinesOfAHeaderAboveWordsAreNoRows(String beforeNumber) throws IOException {
        byte[] file = Reading.utf8("""
                Farm,Size,Inspection,,,,Grade
                ,,Barn,,Field,,
                ,,Roof,Drains,Fence,Drains,
                Ash,#31,good,poor,good,fair,high
                Elm,#47,fair,good,poor,good,low
                Oak,#12,good,good,fair,poor,low
                Fir,#85,poor,fair,good,good,high
                """.replace("#", beforeNumber));

        assertThat(draft(file).columns())
                .extracting(Column::source)
                .contains("Inspection Barn Roof", "Inspection Field Drains");
        assertThat(read(file).rows())
                .extracting(row -> row.substring(0, 3))
                .containsExactly("Ash", "Elm", "Oak", "Fir");
    }

    @Test
    void aFirstRowWithoutANameStaysARow() throws IOException {
        byte[] file =
                Reading.utf8("Farm,Owner,Crops,\n,,rye,oats\nAsh,Ann,oats,rye\nElm,Bob,rye,peas\nOak,Cy,peas,oats\n");

        assertThat(Reading.recommended(draft(file), file).rows()).hasSize(4);
    }

    @Test
    void theAmountBesideAnAccountHasTheNameOfItsSideAndItsTotal() throws IOException {
        byte[] file = Reading.utf8(CARD);
        Reading read = read(file);

        assertThat(draft(file).columns())
                .extracting(Column::source)
                .containsExactly("Day", "Payee", "Debit Account", "Debit", "Credit Account", "Credit");
        assertThat(read.rows()).hasSize(5).startsWith("2025-03-17|Ash|51|410.25|62.01|");
        assertThat(read.notes()).anyMatch(note -> note.contains("Turnover") && note.contains("is a total"));
    }

    @Test
    void aContractThatKnowsTheseAmountsByTheirPositionsStillReadsThem() throws IOException {
        DatasetContract contract = Reading.contract(
                "{name: day, logicalType: date}, {name: payee, logicalType: string}, "
                        + "{name: da, physicalName: Debit Account, logicalType: string}, "
                        + "{name: column_4, logicalType: number, customProperties: [{property: landfall.position, value: 4}]}, "
                        + "{name: ca, physicalName: Credit Account, logicalType: string}, "
                        + "{name: column_6, logicalType: number, customProperties: [{property: landfall.position, value: 6}]}",
                "reading: ask");

        assertThat(Reading.of(contract, CARD.substring(0, CARD.indexOf("Turnover")))
                        .rows())
                .hasSize(5)
                .startsWith("2025-03-17|Ash|51|410.25|62.01|");
    }

    @Test
    void figuresWithUnitsAreRowsAlthoughOnlyTheFooterHasBareValues() throws IOException {
        byte[] file = new WrittenBook()
                .sheet("A")
                .row("Driver", "Van", "", "Early", "Late")
                .row("Ann", "red", "", "3 h", "7 h")
                .row("Bob", "blue", "", "11 h", "2 h")
                .row("Cy", "red", "", "6 h", "9 h")
                .row("Di", "grey", "", "4 h", "1 h")
                .row("Ed", "blue", "", "8 h", "5 h")
                .row()
                .row("2025-06-02 08:12:44", "", "1")
                .xlsx();

        assertThat(Reading.recommended(draft(file), file).rows()).hasSize(5).startsWith("Ann|red|3|7", "Bob|blue|11|2");
    }

    @Test
    void aFormWithNumberedColumnsAndEmptyOnesHasItsWholeHeaderWithoutAQuestion() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("A")
                .row("", "Shifts by day", "", "", "", "", "", "Overtime", "", "Absent")
                .row("Name", 1, 2, 3, 4, 5, "Paid", "Hours")
                .row("", "", "", "", "", "", "", "Of which")
                .row("", "", "", "", "", "", "", "at night", "on Sundays")
                .row(1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
                .merge("B1:F1")
                .merge("A2:A4")
                .merge("J1:J4");
        book.row("Ann", 8, 7, "off", 6, 8, 370)
                .row("Bob", 4, 8, "off", 8, 3, 281)
                .row("Cy", 9, 2, "off", 7, 7, 313);
        byte[] file = book.xlsx();

        assertThat(draft(file).columns()).extracting(Column::source).anyMatch(name -> name.startsWith("Absent"));
        assertThat(read(file).rows()).hasSize(3);
    }
}
