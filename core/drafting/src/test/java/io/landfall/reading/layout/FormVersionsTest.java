package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Added;
import io.landfall.contract.internal.columns.LineChanges.Way;
import io.landfall.contract.reading.Question;
import io.landfall.reading.layout.WrittenBook.Formula;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormVersionsTest {
    private static final String FORM = """
            Depot: East
            Period: May 2025

            Indicator;Line code;Unit;This month;Year to date
            Wages;10;EUR;731;3107
            Fuel;20;EUR;412;1999
            Total;30;EUR;1143;5106
            Headcount;40;people;12;14
            """;

    /** The second line is the new one, and its figures prove nothing. */
    private static byte[] book(String total, boolean hasNewLine) throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("Form")
                .row("Depot: East")
                .row("Period: May 2025")
                .row()
                .row("Indicator", "Line code", "This month", "Year to date")
                .row("Wages", "10", 731, 3107);
        if (hasNewLine) {
            book.row("Rebate", "15", 0, 0);
        }
        return book.row("Fuel", "20", 412, 1999)
                .row("Total", "30", new Formula(total, 1143), new Formula(total.replace('C', 'D'), 5106))
                .row("Headcount", "40", 12, 14)
                .xlsx();
    }

    @ParameterizedTest
    @CsvSource({"SUM(C5:C7), 1, 0", "C5-C6+C7, 0, 1", "C5+C7, 0, 0"})
    void theFormulaOfTheSenderSaysWhetherATotalIncludesANewLine(String formula, int plus, int minus)
            throws IOException {
        DatasetContract contract = Reading.draft(Reading.file("costs.xlsx", book("SUM(C5:C6)", false)))
                .contract();

        LineChanges changes = LineChanges.in(Reading.question(contract, book(formula, true)), Way.ADD)
                .orElseThrow();

        List<String> total = List.of("Total, 30");
        assertThat(changes.added())
                .containsExactly(new Added("Rebate, 15", "Wages, 10", total.subList(0, plus), total.subList(0, minus)));
        assertThat(changes.month()).isEqualTo("2025-05");
    }

    @Test
    void aLineInAnotherUnitIsNoNewNameAndHasNoRecommendation() throws IOException {
        Question question = Reading.question(contract(), FORM.replace("Fuel;20;EUR", "Fuel;20;thousand EUR"));

        assertThat(LineChanges.in(question, Way.RENAME)).isEmpty();
        assertThat(question.recommended()).isEmpty();
    }

    @Test
    void aLineInThePlaceOfAnotherMayBeItsNewNameButStaysApartByDefault() throws IOException {
        Question question = Reading.question(contract(), FORM.replace("Fuel;20", "Rent;25"));

        assertThat(LineChanges.in(question, Way.RENAME).orElseThrow().renamed())
                .containsExactly(new LineChanges.Renamed("Rent, 25, EUR", "Fuel, 20, EUR"));
        assertThat(question.recommended().orElseThrow().value()).startsWith("add ");
    }

    @Test
    void theAnswerOfEarlierReleasesStoresTheFileAsItIs() throws IOException {
        String text = FORM.replace("Fuel;20", "Petrol;20");
        Map<String, String> stored = Map.of(Reading.question(contract(), text).id(), "keep");

        assertThat(Reading.of(contract(), Reading.utf8(text), stored).rows())
                .contains("Petrol|20|EUR|412|1999|East|2025-05-31");
    }

    private static byte[] payroll(String unit, double wages, double bonuses) throws IOException {
        return new WrittenBook()
                .sheet("Форма")
                .row("Филиал: Восточный")
                .row("за май 2025 г.")
                .row()
                .row("Показатель", "Код строки", "Фонд оплаты, " + unit, "", "Выплаты, " + unit)
                .row("", "", "оклад и тарифная ставка", "премии", "")
                .merge("A4:A5")
                .merge("B4:B5")
                .merge("C4:D4")
                .merge("E4:E5")
                .row("Руководители", "01", wages, bonuses, 3 * bonuses)
                .row("Специалисты", "02", 5 * wages, 2 * bonuses, 7 * bonuses)
                .row("Рабочие", "03", 9 * wages, 4 * bonuses, 11 * bonuses)
                .xlsx();
    }

    @Test
    void thousandsInAHeaderOfTwoRowsAreConvertedAfterOneAnswer() throws IOException {
        DatasetContract contract = Reading.draft(Reading.file("pay.xlsx", payroll("руб.", 1200.25, 310.5)))
                .contract();
        byte[] thousands = payroll("тыс. руб.", 1.5, 0.25);

        assertThat(Reading.question(contract, thousands).kind()).isEqualTo(Question.Kind.UNIT);
        assertThat(Reading.answered(contract, thousands, 0).rows().get(0))
                .matches("Руководители\\|0?1\\|1500[.0]*\\|250[.0]*\\|750[.0]*\\|.*");
    }

    @Test
    void roublesAreNoNewNameOfAColumnOfDecimalThousands() throws IOException {
        DatasetContract contract = Reading.draft(Reading.file("pay.xlsx", payroll("тыс. руб.", 1200.25, 310.25)))
                .contract();

        Question question = Reading.question(contract, payroll("руб.", 1500, 250));

        assertThat(question.kind()).isEqualTo(Question.Kind.UNIT);
        assertThat(question.recommended()).isEmpty();
    }

    private static DatasetContract contract() throws IOException {
        return Reading.draft(Reading.file("costs.csv", Reading.utf8(FORM))).contract();
    }
}
