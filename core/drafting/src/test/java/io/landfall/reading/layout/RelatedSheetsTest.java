package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.TableQuestions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RelatedSheetsTest {
    private static final DatasetContract TRIPS = Reading.contract(
            "{name: driver, logicalType: string}, {name: van, logicalType: string}, {name: town, logicalType: string}, "
                    + "{name: stops, logicalType: integer}, {name: amount, logicalType: integer}",
            "format: xlsx",
            "reading: ask",
            "series: additions");

    private static byte[] trips(int lastStops) throws IOException {
        return new WrittenBook()
                .sheet("All")
                .row("driver", "van", "town", "stops", "amount")
                .row("Ann", "red", "Ely", 7, 410)
                .row("Ann", "red", "Rye", 3, 125)
                .row("Bob", "blue", "Ayr", 12, 370)
                .row("Bob", "grey", "Wye", 5, 88)
                .sheet("Ann")
                .row("driver", "van", "town", "stops")
                .row("Ann", "red", "Ely", 7)
                .row("Ann", "red", "Rye", 3)
                .sheet("Bob")
                .row("driver", "van", "town", "stops")
                .row("Bob", "blue", "Ayr", 12)
                .row("Bob", "grey", "Wye", lastStops)
                .xlsx();
    }

    private static byte[] routes(String first, String second) throws IOException {
        WrittenBook book = new WrittenBook();
        for (int number = 1; number <= 2; number++) {
            book.sheet("Table " + number)
                    .row(number == 1 ? first : second)
                    .row()
                    .row("driver", "van", "town", "stops", "amount")
                    .row("Ann", "red", "Ely", 7 + number, 410 * number)
                    .row("Bob", "blue", "Ayr", 12 + number, 370 * number);
        }
        return book.xlsx();
    }

    @Test
    void oneAnswerLeavesOutTheSheetsThatRepeatRowsWithoutTheirAmounts() throws IOException {
        assertThat(Reading.question(TRIPS, trips(5)).text().english())
                .contains("'Ann', 'Bob' are also on the sheet 'All'");
        assertThat(Reading.answered(TRIPS, trips(5), 0).rows())
                .containsExactly("Ann|red|Ely|7|410", "Ann|red|Rye|3|125", "Bob|blue|Ayr|12|370", "Bob|grey|Wye|5|88");
    }

    private static final DatasetContract SALES = Reading.contract(
            "{name: name, logicalType: string}, {name: amount, logicalType: number}",
            "format: xlsx",
            "reading: ask",
            "series: additions",
            "overview: {sums: [amount]}");

    /** The items have 4,492.76. */
    private static byte[] sales(String drinks) throws IOException {
        return new WrittenBook()
                .sheet("First")
                .row("name", "amount")
                .row("Meals", "$3,759.40")
                .row("Drinks", drinks)
                .sheet("Second")
                .row("name", "amount")
                .row("Soup", "$1,707.45")
                .row("Pie", "$2,051.95")
                .row("Tea", "$268.45")
                .row("Cider", "$464.91")
                .xlsx();
    }

    @Test
    void asksAboutASheetWithTheTotalOfALongerOneAndWarnsIfItIsKept() throws IOException {
        byte[] rounded = sales("$733.35");
        Question question = Reading.question(SALES, rounded);
        Reading both = Reading.of(SALES, rounded, Map.of(question.id(), Decisions.KEEP));

        assertThat(question.text().english()).contains("'First' seems to repeat or add up");
        assertThat(Reading.recommended(SALES, rounded).rows()).hasSize(4);
        assertThat(both.notes()).anyMatch(note -> note.contains("the same total as those of sheet 'First'"));
        assertThat(Reading.of(SALES, sales("$733.95"), Map.of()).rows()).hasSize(6);
    }

    @Test
    void sheetsWithTheSameNumbersOfPeopleAreNoBreakdown() throws IOException {
        WrittenBook book = new WrittenBook();
        for (String run : List.of("Salary", "Overtime")) {
            book.sheet(run).row("driver", "van", "town", "stops", "amount");
            for (int person = 1; person <= 3; person++) {
                book.row("Driver " + person, run, "Ely", 104_217 + person, 37 * person * run.length());
            }
        }
        book.row("Trainee", "Overtime", "Ely", 0, 95);

        assertThat(Reading.of(TRIPS, book).rows()).hasSize(7);
    }

    @Test
    void aSheetWithARowOfItsOwnIsNoExtract() throws IOException {
        assertThat(Reading.question(TRIPS, trips(6)).text().english())
                .contains("'Ann'")
                .doesNotContain("'Bob'");
    }

    @Test
    void anEarlierAnswerAboutTheSummaryHolds() throws IOException {
        Map<String, String> answers = Map.of(TableQuestions.repeats("All").id(), Decisions.LEAVE_OUT);

        assertThat(Reading.of(TRIPS, trips(5), answers).rows()).hasSize(4).allMatch(row -> row.endsWith("|"));
    }

    @Test
    void aSheetOfTheOtherDirectionIsNotAddedUnasked() throws IOException {
        byte[] file = routes("Parcels from Leeds to York", "Parcels from York to Leeds");
        Question question = Reading.question(TRIPS, file);

        assertThat(question.text().english()).contains("Parcels from York to Leeds");
        assertThat(Reading.recommended(TRIPS, file).rows()).hasSize(2);
    }

    @Test
    void aSheetOfAnotherOriginIsAdded() throws IOException {
        byte[] file = routes("Parcels from Leeds to York", "Parcels from Hull to York");

        assertThat(Reading.of(TRIPS, file, Map.of()).rows()).hasSize(4);
    }

    @Test
    void groupsWithOneItemDoNotHideABreakdown() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("First")
                .row("name", "amount")
                .row("Meals", "$3,759.41")
                .row("Hot drinks", "$268.45")
                .row("Cold drinks", "$464.91")
                .sheet("Second")
                .row("name", "amount")
                .row("Soup", "$1,707.46")
                .row("Pie", "$2,051.95")
                .row("Tea", "$268.45")
                .row("Cider", "$464.91");

        assertThat(Reading.recommended(SALES, book.xlsx()).rows()).hasSize(4);
    }

    @Test
    void oneQuestionCoversManySheetsWithOtherTitlesAndSingleAnswersStay() throws IOException {
        WrittenBook book = new WrittenBook();
        List<String> titles = List.of("", " with delays", " at night", " with complaints");
        for (int sheet = 0; sheet < titles.size(); sheet++) {
            book.sheet("Part " + "ABCD".charAt(sheet))
                    .row("Trips" + titles.get(sheet))
                    .row()
                    .row("name", "amount")
                    .row("Ann", sheet == 0 ? 9_100 : 17 + sheet)
                    .row("Bob", sheet == 0 ? 8_300 : 29 + sheet);
        }
        byte[] bytes = book.xlsx();
        Question question = Reading.question(SALES, bytes);
        Map<String, String> single = Map.of(
                TableQuestions.otherTitle("Part B", "", "", Advice.LEAVE_OUT).id(), Decisions.KEEP,
                TableQuestions.otherTitle("Part C", "", "", Advice.LEAVE_OUT).id(), Decisions.LEAVE_OUT,
                TableQuestions.otherTitle("Part D", "", "", Advice.LEAVE_OUT).id(), Decisions.LEAVE_OUT);

        assertThat(question.text().english()).contains("'Part B', 'Part C', 'Part D'");
        assertThat(Reading.of(SALES, bytes, Map.of(question.id(), Decisions.LEAVE_OUT))
                        .rows())
                .hasSize(2);
        assertThat(Reading.of(SALES, bytes, Map.of(question.id(), Decisions.KEEP))
                        .rows())
                .hasSize(8);
        assertThat(Reading.of(SALES, bytes, single).rows()).hasSize(4);
    }
}
