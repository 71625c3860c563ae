package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.reading.layout.WrittenBook.Formula;
import io.landfall.reading.layout.WrittenBook.Styled;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;

class TypedCellsTest {

    private static final LocalDate DAY = LocalDate.of(2025, 3, 1);

    private static WrittenBook sales() {
        return new WrittenBook().sheet("A").row("Day", "Shop", "Pieces", "Amount");
    }

    private static WrittenBook column(Object... cells) {
        WrittenBook book = new WrittenBook().sheet("A").row("n", "v");
        for (Object cell : cells) {
            book.row(book.lines(), cell);
        }
        return book;
    }

    private static List<String> values(String type, WrittenBook book) throws IOException {
        return Reading.of(
                        Reading.contract(
                                "{name: v, " + type + "}",
                                "reading: ask",
                                "csv: {delimiter: ';', decimalSeparator: ',', thousandsSeparator: '.'}"),
                        book)
                .rows();
    }

    private static List<String> drafted(WrittenBook book) throws IOException {
        return Reading.of(Reading.draft(Reading.file("a.xlsx", book.xlsx())).contract(), book).rows().stream()
                .map(row -> row.substring(2))
                .toList();
    }

    @Test
    void theSpellingOfTextsNeverChangesANumberCell() throws IOException {
        assertThat(values("logicalType: number", column(1.234, "1.234,5", 0.1 + 0.2)))
                .containsExactly("1.234", "1234.5", "0.3");
    }

    @Test
    void aDecimalDropsNoiseButNoDigit() throws IOException {
        assertThat(values(
                        "logicalType: number, physicalType: 'decimal(9,2)'",
                        column(100.1 - 100, 0.125, 1 / 3.0, "8764,629999999999", "0,3333333333333333")))
                .containsExactly("0.10", "8764.63");
    }

    @Test
    void aDateCellKeepsItsCenturyUnderAFormatWithTwoDigits() throws IOException {
        assertThat(values(
                        "logicalType: date, logicalTypeOptions: {format: dd.MM.yy}",
                        column(LocalDate.of(1921, 2, 3), "04.03.25")))
                .containsExactly("1921-02-03", "2025-03-04");
    }

    @Test
    void bareSerialsAmongDatesAreDaysOfTheWorkbooksCalendar() throws IOException {
        assertThat(drafted(column(DAY, "02.03.2025", 45_719)))
                .containsExactly("2025-03-01", "2025-03-02", "2025-03-03");
        assertThat(values(
                        "logicalType: date",
                        column(new Styled(44_255, "d/m/yy"), 44_256)
                                .and(book -> ((XSSFWorkbook) book)
                                        .getCTWorkbook()
                                        .getWorkbookPr()
                                        .setDate1904(true))))
                .containsExactly("2025-03-01", "2025-03-02");
        assertThat(values("logicalType: date", column(DAY, 25_000))).containsExactly("2025-03-01");
    }

    @Test
    void aPercentCellAndAPercentTextHaveOneScale() throws IOException {
        WrittenBook book = column(new Styled(0.125, "0.0%"), "12,5 %");

        assertThat(drafted(book)).containsExactly("0.125", "0.125");
        assertThat(values("logicalType: number, customProperties: [{property: landfall.percent, value: points}]", book))
                .containsExactly("12.5", "12.5");
    }

    @Test
    void codesTimesAndDurationsAreWhatTheyShow() throws IOException {
        assertThat(drafted(column(new Styled(42, "000000"), new Styled(123_456, "000000"))))
                .containsExactly("000042", "123456");
        assertThat(drafted(column(new Styled(0.25, "h:mm"), new Styled(0.75, "h:mm"))))
                .containsExactly("06:00:00", "18:00:00");
        assertThat(drafted(column(new Styled(0.25, "[h]:mm"), new Styled(1.5, "[h]:mm"))))
                .containsExactly("6:00:00", "36:00:00");
    }

    @Test
    void aCellWithoutAValueRejectsItsRowAndSaysSo() throws IOException {
        Reading read = Reading.of(
                ASK,
                sales().row(DAY, "North", 1, 2)
                        .row(DAY, FormulaError.NA, 1, 2)
                        .row(DAY, "South", 1, new Formula("C4*2", Double.NaN))
                        .row("", "", "", new Formula("C5*2", 0)));

        assertThat(read.rows()).containsExactly("2025-03-01|North|1|2.00");
        assertThat(read.trial().violations())
                .extracting(violation -> violation.first().reason())
                .satisfiesExactly(
                        reason -> assertThat(reason).contains("row 3", "'Shop'", "#N/A"),
                        reason -> assertThat(reason).contains("row 4", "without a stored value"));
    }

    @Test
    void aColumnOfFormulasWithoutValuesRefusesTheFile() {
        for (double stored : new double[] {Double.NaN, 0}) {
            WrittenBook book = sales().row(DAY, "North", 1, new Formula("C2*2", stored))
                    .row(DAY, "South", 2, new Formula("C3*2", stored))
                    .and(written -> written.setForceFormulaRecalculation(true));
            assertThatThrownBy(() -> Reading.of(ASK, book)).hasMessageContaining("'Amount' has only formulas");
        }
    }
}
