package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.COLUMNS;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.poi.ss.util.CellRangeAddress;
import org.junit.jupiter.api.Test;

class SheetsTest {

    private static final DatasetContract RELEASE_1 = Reading.contract(COLUMNS, "format: xlsx");
    private static final List<String> MARCH = List.of("2025-03-01|North|3|700.50", "2025-03-02|South|4|20.25");

    private static WrittenBook month(WrittenBook book, String name, int month) {
        return book.sheet(name)
                .row("Day", "Shop", "Pieces", "Amount")
                .row(LocalDate.of(2025, month, 1), "North", 3, 700.5)
                .row(LocalDate.of(2025, month, 2), "South", 4, 20.25);
    }

    private static WrittenBook twoMonths() {
        return month(month(new WrittenBook(), "Март", 3), "Апрель", 4);
    }

    @Test
    void readsAllVisibleSheetsWithTheTableAndNamesTheOthers() throws IOException {
        Reading read = Reading.of(
                ASK,
                month(twoMonths(), "Old", 1)
                        .sheet("Shops")
                        .row("Shop", "City")
                        .row("North", "Oslo")
                        .sheet("Empty")
                        .and(book -> book.setSheetHidden(2, true)));

        assertThat(read.rows())
                .extracting(row -> row.substring(5, 10))
                .containsExactly("03-01", "03-02", "04-01", "04-02");
        assertThat(String.join("\n", read.notes()))
                .contains("hidden: sheet 'Old'", "not there: sheet 'Shops'")
                .doesNotContain("Empty");
    }

    @Test
    void aContractOfRelease1ReadsTheFirstSheetAndWarnsOfTheOthers() throws IOException {
        Reading read = Reading.of(RELEASE_1, twoMonths());

        assertThat(read.rows()).isEqualTo(MARCH);
        assertThat(read.notes()).singleElement().asString().contains("also on 'Апрель'");
    }

    @Test
    void aContractOfRelease1PassesOverACover() throws IOException {
        assertThat(Reading.of(RELEASE_1, month(new WrittenBook().sheet("Cover").row("Sales"), "Март", 3))
                        .rows())
                .isEqualTo(MARCH);
    }

    @Test
    void findsDeclaredColumnsBelowTheNameOfTheirGroup() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("Март")
                .row("Sales of March")
                .row("Day", "Shop", "Sold", "")
                .row("", "", "Pieces", "Amount")
                .row(LocalDate.of(2025, 3, 1), "North", 3, 700.5)
                .row(LocalDate.of(2025, 3, 2), "South", 4, 20.25);

        assertThat(Reading.of(ASK, book).rows()).isEqualTo(MARCH);
        book.and(merged -> List.of("A2:A3", "B2:B3", "C2:D2")
                .forEach(range -> merged.getSheetAt(0).addMergedRegion(CellRangeAddress.valueOf(range))));
        assertThat(Reading.of(
                                Reading.draft(Reading.file("a.xlsx", book.xlsx()))
                                        .contract(),
                                month(new WrittenBook(), "Март", 3))
                        .rows())
                .as("a plain header under the draft of this one")
                .isEqualTo(MARCH);
    }

    @Test
    void aSeriesOnlyNamesAShortExtractInBlocksSideBySide() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("Best")
                .row("Shop", "Pieces", "Amount", "", "Shop", "Pieces", "Amount")
                .row("North", 3, 700.5, "", "South", 4, 20.25);
        month(book, "Март", 3);
        for (int day = 3; day <= 30; day++) {
            book.row(LocalDate.of(2025, 3, day), "East", 1, 2.5);
        }

        Reading read = Reading.of(Reading.contract(COLUMNS, "reading: ask", "series: additions"), book);

        assertThat(read.rows()).hasSize(30);
        assertThat(String.join("\n", read.notes())).contains("'Best'");
    }

    @Test
    void aDeclaredSheetDecides() throws IOException {
        Reading read = Reading.of(Reading.contract(COLUMNS, "format: xlsx", "reading: ask", "sheet: 2"), twoMonths());

        assertThat(read.rows()).hasSize(2).allMatch(row -> row.startsWith("2025-04"));
        assertThat(read.notes()).singleElement().asString().contains("'Март'");
    }

    @Test
    void aRowKnowsItsSheet() throws IOException {
        DatasetContract drafted =
                Reading.draft(Reading.file("a.xlsx", twoMonths().xlsx())).contract();
        Reading read = Reading.of(drafted, twoMonths().row(LocalDate.of(2025, 4, 3), "East", "many", 1));

        assertThat(read.rows())
                .extracting(row -> row.replaceAll(".*\\|", ""))
                .containsExactly("Март", "Март", "Апрель", "Апрель");
        assertThat(read.trial().violations().get(0).first().reason()).startsWith("sheet Апрель, row 4: ");
    }

    @Test
    void asksAboutASummaryACopyAndASheetWithAPartOfTheHeaderOrNone() throws IOException {
        WrittenBook summary = twoMonths()
                .sheet("Spring")
                .row("Day", "Shop", "Pieces", "Amount")
                .row(LocalDate.of(2025, 5, 1), "North", 6, 1401)
                .row(LocalDate.of(2025, 5, 1), "South", 8, 40.5);

        for (WrittenBook book : List.of(
                summary,
                twoMonths()
                        .sheet("Page 3")
                        .row(LocalDate.of(2025, 5, 1), "East", 1, 2)
                        .row(LocalDate.of(2025, 5, 2), "East", 3, 4),
                month(twoMonths(), "Март (2)", 3),
                twoMonths()
                        .sheet("Pivot")
                        .row("Shop", "Pieces", "Amount")
                        .row("North", 6, 1401)
                        .row("South", 1, 2))) {
            assertThat(Reading.question(ASK, book.xlsx()).kind()).isEqualTo(Question.Kind.SHEET);
            assertThat(Reading.answered(ASK, book.xlsx(), 0).rows()).hasSize(4);
            assertThat(Reading.answered(ASK, book.xlsx(), 1).rows()).hasSize(6);
        }
    }

    @Test
    void aQuestionNamesItsSheet() throws IOException {
        assertThat(Reading.question(ASK, twoMonths().row("Total", "", "", 900).xlsx())
                        .text()
                        .english())
                .contains("'Апрель'", "900", "720.75");
    }

    @Test
    void twoTablesOnASheetAreAQuestion() throws IOException {
        WrittenBook below = month(new WrittenBook(), "A", 3)
                .row()
                .row("Driver", "Route", "Hours")
                .row("Kim", "Coast", 8)
                .row("Lee", "Hills", 7);
        WrittenBook beside = new WrittenBook()
                .sheet("A")
                .row("Day", "Shop", "Pieces", "Amount", "", "Day", "Shop")
                .row(LocalDate.of(2025, 3, 1), "North", 3, 700.5, "", LocalDate.of(2025, 3, 8), "East")
                .row(LocalDate.of(2025, 3, 2), "South", 4, 20.25);

        WrittenBook narrow = month(new WrittenBook(), "A", 3)
                .row()
                .row("Rates:")
                .row("Code", "Rate")
                .row("USD", 90.5)
                .row("EUR", 99);

        for (WrittenBook book : List.of(below, beside, narrow)) {
            assertThat(Reading.question(ASK, book.xlsx()).kind()).isEqualTo(Question.Kind.SECOND_TABLE);
            assertThat(Reading.answered(ASK, book.xlsx(), 0).rows()).isEqualTo(MARCH);
        }
    }

    @Test
    void draftsAFormWithAMergedHeaderGroupsAndSignatures() throws IOException {
        WrittenBook form = new WrittenBook()
                .sheet("Форма")
                .row("Ведомость за май")
                .row()
                .row("", "", "Склад", "Товар", "Партия", "Вид", "Приход", "")
                .row("", "", "", "", "", "", "шт.", "сумма")
                .merge("C3:C4")
                .merge("D3:D4")
                .merge("E3:E4")
                .merge("F3:F4")
                .merge("G3:H3")
                .row("", "", "А", "Б", 1, 2, 3, 4)
                .row("", "", "Северный округ")
                .merge("C6:H6")
                .row("", "", "Порт", "Чай", "п1", "опт", 1, 10.5)
                .row("", "", "", "Соль", "п2", "опт", 2, 7)
                .merge("C7:C8")
                .row("", "", "Луг", "Рис", "п3", "", 4, 1)
                .row("", "", "", "", "", "", new WrittenBook.Formula("SUM(G7:G9)", 7))
                .row()
                .row("Кладовщик", "", "", "__________", "", "", LocalDate.of(2025, 6, 1))
                .and(book -> book.getSheetAt(0).getRow(8).setZeroHeight(true));

        DatasetContract contract =
                Reading.draft(Reading.file("a.xlsx", form.xlsx())).contract();

        assertThat(contract.columns())
                .extracting(Column::source)
                .containsExactly("Склад", "Товар", "Партия", "Вид", "Приход шт.", "Приход сумма", "category");
        for (FileFormat format : List.of(FileFormat.XLSX, FileFormat.XLS)) {
            Reading read = Reading.of(contract, form.as(format), Map.of());
            assertThat(read.rows())
                    .containsExactly(
                            "Порт|Чай|п1|опт|1|10.50|Северный округ",
                            "Порт|Соль|п2|опт|2|7.00|Северный округ",
                            "Луг|Рис|п3||4|1.00|Северный округ");
            assertThat(read.rejected()).isZero();
            assertThat(read.notes()).contains("Hidden rows are read like the others: 9.");
        }
    }

    @Test
    void theSpareRowsOfAFormAreNoneButASparseRowIsOne() throws IOException {
        WrittenBook form = new WrittenBook()
                .sheet("A")
                .row("", "", "", "", "", "in thousands")
                .row("No.", "Name", "Kind", "Weight")
                .row("(1)", "(2)", "(3)", "(4)")
                .row(1, "Tea", "leaf", 5)
                .row(2, "Rice", "grain", 7)
                .row(3, "Salt")
                .row(4)
                .row(5);

        assertThat(Reading.of(Reading.draft(Reading.file("a.xlsx", form.xlsx())).contract(), form)
                        .rows())
                .containsExactly("1|Tea|leaf|5", "2|Rice|grain|7", "3|Salt||");
    }

    @Test
    void aMonthWithOnlyItsTotalHasNoRows() throws IOException {
        assertThat(Reading.of(
                                ASK,
                                twoMonths()
                                        .sheet("Май")
                                        .row("Day", "Shop", "Pieces", "Amount")
                                        .row("Total", "", 0, 0))
                        .trial()
                        .rows())
                .isEqualTo(4);
    }

    @Test
    void groupsAmongTheirItemsAreKnownByTheirSums() throws IOException {
        WrittenBook report = new WrittenBook()
                .sheet("A")
                .row("Shop", "Pieces", "Amount")
                .row("North", 12, 300.75)
                .row("Port", 5, 100.5)
                .row("Hill", 7, 200.25)
                .row("South", 3, 41.5)
                .row("Bay", 1, 40)
                .row("Итого-Сервис ООО", 2, 1.5);

        assertThat(Reading.of(ASK, report).rows())
                .containsExactly("|Port|5|100.50", "|Hill|7|200.25", "|Bay|1|40.00", "|Итого-Сервис ООО|2|1.50");
    }

    @Test
    void aBalanceThatIsCarriedOnMakesNoRow() throws IOException {
        assertThat(Reading.of(
                                ASK,
                                month(new WrittenBook(), "A", 3)
                                        .row("", "", "", new WrittenBook.Formula("D3+C4", 20.25)))
                        .trial()
                        .rows())
                .isEqualTo(2);
    }

    @Test
    void aTotalInAMergedCellMayBeThatOfItsLastColumn() throws IOException {
        assertThat(Reading.of(
                                ASK,
                                month(new WrittenBook(), "A", 3)
                                        .row("Total", "", 720.75)
                                        .merge("C4:E4"))
                        .rows())
                .isEqualTo(MARCH);
    }

    @Test
    void leavesOutNumberedFootnotesDirectlyBelowTheRows() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("A")
                .row("name", "pieces", "amount")
                .row("tea", 2, 7)
                .row("fig", 4, 9)
                .row("7 Spice mix")
                .row("1 Weighed before it was packed.")
                .row("2 Estimated.");

        assertThat(SecondLookTest.names(Reading.of(SecondLookTest.SERIES, book)))
                .isEqualTo("tea fig 7 Spice mix");
    }
}
