package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.reading.form.BookFormulas;
import io.landfall.reading.form.BookFormulas.Place;
import io.landfall.reading.layout.WrittenBook.Formula;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SectionFormulasTest {
    private static WrittenBook start() {
        return new WrittenBook()
                .sheet("Section 1")
                .row("Depot: East")
                .row("Period: May 2025")
                .row();
    }

    /** The moves are in lines 13 to 16 of the first sheet, or in lines 3 to 6 of their own. */
    private static WrittenBook staff(boolean hasTwoSheets, int hired, int end) {
        WrittenBook book = start().row("Section 1. Staff")
                .row("Category", "Line code", "Staff", "Pay")
                .row(
                        "All",
                        "01",
                        new Formula(hasTwoSheets ? "'Section 2'!C5" : "C15", 57),
                        new Formula("SUM(D7:D9)", 9130))
                .row("drivers", "02", 31, 5210)
                .row("fitters", "03", 19, 2900)
                .row("clerks", "04", 7, 1020)
                .row();
        int first = hasTwoSheets ? 3 : 13;
        return (hasTwoSheets ? book.sheet("Section 2") : book)
                .row("Section 2. Moves")
                .row("Indicator", "Line code", "People")
                .row("Earlier", "10", 40)
                .row("Hired", "11", hired)
                .row("Now", "16", new Formula("C" + first + "+C" + (first + 1), end))
                .row(
                        "Pay for each",
                        "20",
                        new Formula((hasTwoSheets ? "'Section 1'!" : "") + "D6/C" + (first + 2), 9130.0 / end));
    }

    private static DatasetContract draft(WrittenBook book) throws IOException {
        return Reading.draft(Reading.file("a.xlsx", book.xlsx())).contract();
    }

    private static FixedForm form(DatasetContract contract) {
        return contract.overview().summaries().form().orElseThrow();
    }

    private static String failures(DatasetContract contract, WrittenBook book) throws IOException {
        ContractTrial trial = Reading.of(contract, book).trial().among(List.of());
        return String.join(
                "; ",
                trial.checks().failures().stream()
                        .map(failure -> failure.english())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCellThatReadsAnotherSectionBecomesAFormulaThatIsChecked(boolean hasTwoSheets) throws IOException {
        DatasetContract contract = draft(staff(hasTwoSheets, 17, 57));

        assertThat(form(contract).formulas())
                .containsExactly(
                        "[01] = SUM([02], [03], [04])",
                        "[16] = [10] + [11]",
                        "[01; staff] = [16; people]",
                        "[20; people] = [01; pay] / [16; people]");
        assertThat(form(contract).unsummed()).containsExactly("Pay for each, 20");
        assertThat(failures(contract, staff(hasTwoSheets, 17, 57))).isEmpty();
        assertThat(failures(contract, staff(hasTwoSheets, 27, 67)))
                .contains(hasTwoSheets ? "cell Section 1!C6 " : "cell C6 ", "has 57", "67");
        assertThat(failures(contract, staff(hasTwoSheets, 27, 57)))
                .contains(hasTwoSheets ? "cell Section 2!C5 " : "cell C15 ", "has 57, but its parts give 67");
    }

    /** A person may be trained in both jobs, and counts once in the total. */
    private static WrittenBook withTraining(int hours) {
        return start().row("Section 1. Work")
                .row("Category", "Line code", "Hours", "Pay")
                .row("All", "01", new Formula("C7+C8", hours), new Formula("D7+D8", 8110))
                .row("drivers", "02", 310, 5210)
                .row("fitters", "03", 190, 2900)
                .row()
                .row("Section 2. Training")
                .row("Category", "Line code", "Trained", "Passed")
                .row("All", "01", 33, 25)
                .row("drivers", "02", 29, 22)
                .row("fitters", "03", 18, 14);
    }

    @Test
    void linesThatAddUpInOnlyOneOfTheirSectionsAreCheckedThere() throws IOException {
        DatasetContract contract = draft(withTraining(500));

        assertThat(form(contract).formulas())
                .containsExactly("[01; hours] = [02; hours] + [03; hours]", "[01; pay] = [02; pay] + [03; pay]");
        assertThat(failures(contract, withTraining(500))).isEmpty();
        assertThat(failures(contract, withTraining(600))).contains("cell C6 ", "has 600, but its parts give 500");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'Bob''s 2'!$C$3*2 | [1; x] = [2; y] * 2",
                "of:=SUM([$'Bob''s 2'.C3:.C4]) | [1; x] = SUM([2; y], [3; y])",
                "of:=[$One.D7]-[.D7] | [1; x] = [1; z] - [1; z]",
                "One!D7+'Bob''s 2'!C4 | [1; x] = [1; z] + [3; y]",
                "Notes!C3 | none",
                "[1]One!D7 | none",
                "C3 | none",
                "7+8 | none"
            })
    void findsTheCellsOfOtherSheets(String formula, String equation) {
        Map<Place, Cell> cells = new LinkedHashMap<>();
        cells.put(new Place("One", 7, 3), new Cell("1", "x"));
        cells.put(new Place("One", 7, 4), new Cell("1", "z"));
        cells.put(new Place("Bob's 2", 3, 3), new Cell("2", "y"));
        cells.put(new Place("Bob's 2", 4, 3), new Cell("3", "y"));

        assertThat(new BookFormulas(cells).of(formula, new Place("One", 7, 3)).orElse("none"))
                .isEqualTo(equation);
    }
}
