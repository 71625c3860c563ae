package io.landfall.drafting.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddedSectionsTest {
    private static WrittenBook staff() {
        return staff("May");
    }

    private static WrittenBook staff(String month) {
        return new WrittenBook()
                .sheet("1")
                .row("Depot: East")
                .row("Period: " + month + " 2025")
                .row("Section 1. Work")
                .row("Indicator", "Line code", "Total", "Nights")
                .row("All staff", "01", new WrittenBook.Formula("C6+C7", 30), 12)
                .row("Drivers", "02", 21, 4)
                .row("Fitters", "03", 9, 8);
    }

    private static ContractDraft draft(WrittenBook book) throws IOException {
        return Reading.draft(Reading.file("east.xlsx", book.xlsx()));
    }

    @Test
    void aFormOfOneTableIsAmberUntilItHasTheSections() throws IOException {
        ContractDraft old = draft(staff());
        byte[] both = staff().sheet("2")
                .row("Section 2. Fuel")
                .row("Kind", "Line code", "Total", "Lost", "Sold")
                .row("Petrol", "01", 417, 35, 1)
                .row("Gas", "02", 58, 19, 6)
                .xlsx();

        Marked added = Marked.dataset(old.yaml(), both, Marked.at(Pointing.Kind.SECTIONS));

        assertThat(failures(old.contract(), both))
                .singleElement()
                .asString()
                .contains("several sections", "Section 2. Fuel");
        assertThat(notes(old, both)).contains("section.addable");
        assertThat(failures(added.contract(), both)).isEmpty();
        assertThat(added.next(both))
                .hasSize(5)
                .startsWith("All staff|01|30|12|East|2025-05-31||||Section 1. Work")
                .endsWith("Gas|02|||East|2025-05-31|58|19|6|Section 2. Fuel");
        assertThat(added.contract().overview().summaries().form().orElseThrow().formulas())
                .singleElement()
                .asString()
                .startsWith("[All staff, 01] = ");
    }

    @Test
    void aFurtherSectionWithATotalOfTheSameNameGetsItsFormula() throws IOException {
        ContractDraft old = draft(staff());
        byte[] both = staff().sheet("2")
                .row("Section 2. Leave")
                .row("Kind", "Line code", "Days", "Cases")
                .row("All staff", "01", new WrittenBook.Formula("C4+C5", 475), 54)
                .row("Sick", "11", 417, 35)
                .row("Unpaid", "12", 58, 19)
                .xlsx();

        Marked added = Marked.dataset(old.yaml(), both, Marked.at(Pointing.Kind.SECTIONS));

        assertThat(FormFormulas.of(added.contract()).all())
                .map(formula -> Set.copyOf(formula.inputs().values()))
                .containsExactly(Set.of("Drivers, 02", "Fitters, 03"), Set.of("Sick, 11", "Unpaid, 12"));
    }

    @Test
    void theSheetOfAFormHasNoSumsOverItsLines() throws IOException {
        byte[] may = withFuel(staff()).xlsx();
        String yaml = Reading.draft(Reading.file("east.xlsx", may)).yaml();

        assertThat(Marked.dataset(yaml, may).view().result().orElseThrow().columns())
                .isNotEmpty()
                .allMatch(column -> column.sum().isEmpty());
    }

    private static WrittenBook withFuel(WrittenBook book) {
        return book.sheet("2")
                .row("Section 2. Fuel")
                .row("Kind", "Line code", "Total", "Lost")
                .row("Petrol", "11", 417, 35)
                .row("Gas", "12", 58, 19);
    }

    @ParameterizedTest
    @CsvSource({"Hours, Cases", "Total, Lost"})
    void aFormWithSectionsGetsAFurtherOneFromThePeriodOfTheFileOn(String first, String second) throws IOException {
        byte[] may = withFuel(staff()).xlsx();
        ContractDraft old = draft(withFuel(staff()));
        byte[] june = withFuel(staff("June"))
                .sheet("3")
                .row("Section 3. Repairs")
                .row("Kind", "Line code", first, second)
                .row("All repairs", "01", new WrittenBook.Formula("C4+C5", 95), 13)
                .row("Engines", "22", 72, 9)
                .row("Doors", "23", 23, 4)
                .xlsx();

        Marked added = Marked.dataset(old.yaml(), june, Marked.at(Pointing.Kind.SECTIONS));
        DatasetContract contract = added.contract();

        assertThat(question(old.contract(), june)).contains("Sheet \"3\"", "Add the sections");
        assertThat(notes(old, june)).contains("section.addable");
        assertThat(added.next(june))
                .hasSize(8)
                .contains(
                        "Gas|12|||58|19|East|2025-06-30|Section 2. Fuel||",
                        "Engines|22|||||East|2025-06-30|Section 3. Repairs|72|9");
        assertThat(failures(contract, june)).isEmpty();
        assertThat(FormFormulas.of(contract).all())
                .map(formula -> Set.copyOf(formula.inputs().values()))
                .containsExactly(Set.of("Drivers, 02", "Fitters, 03"), Set.of("Engines, 22", "Doors, 23"));
        assertThat(added.next(may)).hasSize(5);
        assertThat(failures(contract, may)).isEmpty();
        assertThat(question(contract, withFuel(staff("July")).xlsx())).contains("lacks", "Section 3. Repairs");
        assertThat(Marked.dataset(added.yaml(), june, Marked.at(Pointing.Kind.SECTIONS))
                        .view()
                        .edits())
                .isEmpty();
    }

    @Test
    void figuresOutsideAllTablesAsk() throws IOException {
        DatasetContract contract = draft(withFuel(staff())).contract();
        WrittenBook pairs = withFuel(staff()).sheet("3").row("Sites", 7).row("Boilers", 12);
        WrittenBook wide = withFuel(staff()).sheet("3").row("Coal", "Wood").row(7, 12);
        WrittenBook beside = withFuel(staff()).row("Oil", "13", 5, 1, "", "Sites", 7);
        WrittenBook words =
                withFuel(staff()).sheet("3").row("Fill in 2 sections.").row("ИНН", 7701234567L);

        assertThat(question(contract, pairs.xlsx())).contains("in no section", "Sites", "Boilers");
        assertThat(question(contract, wide.xlsx())).contains("in no section", "Coal", "Wood");
        assertThat(question(contract, beside.xlsx())).contains("in no section", "Sites");
        assertThat(Reading.of(contract, words.xlsx(), Map.of()).rows()).hasSize(5);
    }

    /** A form with a title page, and further rows at one place. A row is a text with a bar between its cells. */
    private static WrittenBook withRows(String place, String rows) {
        WrittenBook book = new WrittenBook();
        Consumer<String> addAt = here -> {
            if (here.equals(place)) {
                book.row();
                rows.lines().forEach(row -> book.row((Object[]) row.split("\\|", -1)));
                book.row();
            }
        };
        book.sheet("Title").row("Monthly report").row("Depot: East").row("Period: May 2025");
        addAt.accept("title page");
        book.sheet("1");
        addAt.accept("above");
        book.row("Section 1. Work")
                .row("Indicator", "Line code", "Total", "Nights")
                .row("Drivers", "02", 21, 4)
                .row("Fitters", "03", 9, 8);
        withFuel(book).row().row("Director ________ Lee").row("ИНН", 7701234567L);
        addAt.accept("below");
        return book;
    }

    @ParameterizedTest
    @ValueSource(strings = {"title page", "above", "below"})
    void figuresAmongTitlesAndSignaturesAsk(String place) throws IOException {
        DatasetContract contract = draft(withRows("nowhere", "")).contract();

        for (String rows : List.of("Boilers|12", "Boilers||12|5", "Boilers|Pumps\n12|5")) {
            assertThat(question(contract, withRows(place, rows).xlsx()))
                    .as(rows)
                    .contains("Boilers");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"title page", "above"})
    void codesAndDatesAmongTitlesDoNotAsk(String place) throws IOException {
        DatasetContract contract = draft(withRows("nowhere", "")).contract();
        WrittenBook book = withRows(place, """
                Форма по ОКУД|0606010
                Приказ №|412|от|15
                Order no|77
                Page|1
                Phone|123456
                Иванова А. А.|84951234567
                Edition|2024
                """);

        assertThat(Reading.of(contract, book.xlsx(), Map.of()).rows()).hasSize(4);
    }

    @Test
    void figuresThatTheFormAlwaysHasOnItsTitlePageAskOnce() throws IOException {
        DatasetContract contract = draft(withRows("nowhere", "")).contract();
        Question question = catchThrowableOfType(
                        UnreadableFileException.class,
                        () -> Reading.of(
                                contract, withRows("title page", "Boilers|12").xlsx(), Map.of()))
                .question()
                .orElseThrow();

        byte[] next = withRows("title page", "Boilers|14").xlsx();

        assertThat(Reading.of(contract, next, Map.of(question.id(), Decisions.LEAVE_OUT))
                        .rows())
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tablesSideBySideAreRefused(boolean isNumbered) throws IOException {
        DatasetContract contract = draft(withFuel(staff())).contract();
        WrittenBook book = staff().sheet("2")
                .row("Section 2. Fuel")
                .row("Kind", "Line code", "Total", "Lost", "Work", "Line code", "Hours");
        byte[] both = (isNumbered ? book.row("A", "B", 1, 2, "A", "B", 1) : book)
                .row("Petrol", "11", 417, 35, "Engines", "22", 72)
                .row("Gas", "12", 58, 19, "Doors", "23", 23)
                .xlsx();

        assertThatThrownBy(() -> Reading.of(contract, both, Map.of())).hasMessageContaining("side by side");
        assertThatThrownBy(() -> Reading.of(
                        Reading.draft(Reading.file("east.xlsx", both)).contract(), both, Map.of()))
                .hasMessageContaining("side by side");
    }

    private static List<String> notes(ContractDraft draft, byte[] file) throws IOException {
        return Marked.dataset(draft.yaml(), file).view().result().orElseThrow().notes().stream()
                .map(Message::code)
                .toList();
    }

    private static String question(DatasetContract contract, byte[] file) {
        return catchThrowableOfType(UnreadableFileException.class, () -> Reading.of(contract, file, Map.of()))
                .question()
                .orElseThrow()
                .text()
                .english();
    }

    private static List<String> failures(DatasetContract contract, byte[] file) throws IOException {
        return Reading.of(contract, file, Map.of()).trial().checks().checks().stream()
                .filter(check -> check.state() == Check.State.FAILS)
                .map(check -> check.detail().english())
                .toList();
    }
}
