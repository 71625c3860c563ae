package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static io.landfall.reading.layout.Sales.ROWS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.date.NamedPeriod;
import io.landfall.reading.decision.Surroundings;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How files are read under a contract whose columns and types follow them. */
class GrowingDatasetTest {
    private static final DatasetContract SERIES = series(Sales.COLUMNS);

    private static DatasetContract series(String columns) {
        return Reading.contract(columns, "reading: ask", "series: additions");
    }

    private static Inspection inspect(DatasetContract contract, String text, Surroundings around) throws IOException {
        return new InspectContent(contract, Long.MAX_VALUE, Map.of(), around)
                .inspect(new BytesOriginal(Reading.utf8(text)));
    }

    private static List<String> growth(DatasetContract contract, String text) throws IOException {
        return inspect(contract, text, Surroundings.NONE).growth().stream()
                .map(change -> (change.subject() + " " + change.value()).strip())
                .toList();
    }

    private static List<String> renames(Question question, int choice) {
        return ColumnChoices.parse(question.choices().get(choice).value()).orElseThrow().renames().stream()
                .map(rename -> rename.header() + " = " + rename.column())
                .toList();
    }

    @Test
    void takesSingleRowsWithEmptyFieldsBeyondTheLastColumn() throws IOException {
        String text = HEADER + BODY.replace("20.25", "20.25,,");
        assertThat(Reading.of(SERIES, text).rows()).isEqualTo(ROWS);
        assertThat(Reading.of(ASK, text).rejected()).isEqualTo(1);
        assertThat(Reading.of(SERIES, HEADER + BODY.replace("20.25", "20,25")).rejected())
                .isEqualTo(1);
    }

    @Test
    void rejectsARowWhoseValueMovedIntoAnEmptyLastColumn() throws IOException {
        Reading reading = Reading.of(
                series(Sales.COLUMNS + ", {name: note, logicalType: string}"),
                "Day,Shop,Pieces,Amount,note\n" + BODY.replace("\n", ",\n").replace("1200.00", "1,200.00"));
        assertThat(reading.rejected()).isEqualTo(1);
    }

    @Test
    void readsTheDeclaredOrderWithDaysOfAnotherWidth() throws IOException {
        DatasetContract contract =
                series(Sales.COLUMNS.replace("date}", "date, logicalTypeOptions: {format: M/dd/yyyy}}"));
        assertThat(Reading.of(contract, HEADER + "6/2/2025,North,1,2\n").rows())
                .containsExactly("2025-06-02|North|1|2.00");
    }

    @ParameterizedTest
    @CsvSource({"2025-06-03/sales.csv,2025-06-02", "sales Feb 2025.csv,2025-02-06", "2025/Q2 2025.csv,2025-06-02"})
    void takesTheOrderOfDayAndMonthFromThePath(String path, String day) throws IOException {
        String text = HEADER + "6/2/2025,North,1,2\n";
        Inspection found = inspect(SERIES, text, new Surroundings(NamedPeriod.containing(SERIES, path), Map::of));
        assertThat(Reading.of(SERIES, Reading.utf8(text), Long.MAX_VALUE, found).rows())
                .containsExactly(day + "|North|1|2.00");
    }

    @ParameterizedTest
    @CsvSource({"sales 2025.csv", "2025-09-01.csv", "sales.csv"})
    void asksIfThePathFitsBothOrdersOrNone(String path) {
        assertThatThrownBy(() -> inspect(
                        SERIES,
                        HEADER + "6/2/2025,North,1,2\n",
                        new Surroundings(NamedPeriod.containing(SERIES, path), Map::of)))
                .hasMessageContaining("6/2/2025");
    }

    @ParameterizedTest
    @CsvSource({
        "sales 2025-06.csv,true",
        "2025-06-07/sales.csv,true",
        "sales 2025.csv,false",
        "2025-02.csv,false",
        "sales.csv,false"
    })
    void asksIfThePathContradictsTheDeclaredOrder(String path, boolean asks) throws IOException {
        DatasetContract contract =
                series(Sales.COLUMNS.replace("date}", "date, logicalTypeOptions: {format: dd/MM/yyyy}}"));
        String text = HEADER + "06/06/2025,North,1,2\n06/02/2025,South,5,7\n";
        Surroundings around = new Surroundings(NamedPeriod.containing(contract, path), Map::of);
        if (asks) {
            assertThatThrownBy(() -> inspect(contract, text, around))
                    .hasMessageContainingAll("2025-02-06 in the usual order", "2025-06-02 by the name");
        } else {
            assertThat(Reading.of(contract, Reading.utf8(text), Long.MAX_VALUE, inspect(contract, text, around))
                            .rows())
                    .endsWith("2025-02-06|South|5|7.00");
        }
    }

    @Test
    void learnsAnOrderThatAFileProves() throws IOException {
        assertThat(growth(SERIES, HEADER + "06/23/2025,North,1,2\n")).containsExactly("day yyyy-MM-dd | M/d/yyyy");
        assertThat(growth(ASK, HEADER + "06/23/2025,North,1,2\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "2.5,1.00;pieces decimal(18,2)",
                "2,1.0625;amount decimal(18,4)",
                "2,12345678901.5;amount decimal(18,2)",
                "2,0.333333333;amount number"
            })
    void widensATypeThatHasNoRoomForAValue(String values, String type) throws IOException {
        String text = HEADER + BODY + "2025-03-04,East," + values + "\n";
        assertThat(growth(SERIES, text)).containsExactly(type);
        assertThat(growth(ASK, text)).isEmpty();
    }

    @Test
    void widensNeitherForBinaryNoiseNorInAKey() throws IOException {
        assertThat(growth(SERIES, HEADER + "2025-03-04,East,2.0,0.30000000000000004\n"))
                .isEmpty();
        assertThat(growth(
                        series(Sales.COLUMNS.replace("integer", "integer, primaryKey: true")),
                        HEADER + BODY + "2025-03-04,East,2.5,1\n"))
                .isEmpty();
    }

    @Test
    void addsNewColumnsWithTypesThatRejectNothing() throws IOException {
        assertThat(growth(SERIES, """
                        Day,Shop,Pieces,Amount,Boxes,Weight,Paid,Gate,Remark
                        2025-03-01,North,3,10.50,1,2,2025-04-01,7,5
                        2025-03-02,South,4,20.25,,2.5,2025-04-02,007,late
                        """))
                .containsExactly("Boxes integer", "Weight decimal(18,2)", "Paid date", "Gate string", "Remark string");
    }

    @ParameterizedTest
    @CsvSource({"ask,true", "strict,true", "'',true", "ask,false"})
    void anOlderContractIsAmberOnlyWhereZerosJoinValues(String mode, boolean isUneven) throws IOException {
        DatasetContract contract =
                mode.isEmpty() ? Sales.RELEASE_1 : Reading.contract(Sales.COLUMNS, "reading: " + mode);
        String text = HEADER + "2025-03-01,North,004,0.50\n2025-03-02,South," + (isUneven ? "4" : "114") + ",1\n";
        assertThat(Reading.of(contract, text).trial().notes().stream().map(note -> note.code()))
                .isEqualTo(isUneven ? List.of("unusual.leading-zeros") : List.of());
    }

    @Test
    void asksOnceAboutAllChangedColumns() throws IOException {
        String text = "Day,Shops,Van,Peices,Amount\n2025-03-01,North,red,3,10.50\n";
        Question question = Reading.question(SERIES, text);
        assertThat(renames(question, 0)).containsExactly("Shops = shop", "Peices = pieces");
        assertThat(question.choices().get(0).rows()).containsExactly(List.of("2025-03-01", "North", "3", "10.50"));
        assertThat(Reading.answered(SERIES, text, 0).rows()).containsExactly(ROWS.get(0));
    }

    @Test
    void aColumnThatWentEarlierRaisesNoQuestionAboutANewOne() throws IOException {
        String text = "Day,Shop,Amount,Weight\n2025-03-01,North,10.50,350\n";
        assertThat(renames(Reading.question(SERIES, text), 1)).containsExactly("Weight = pieces");
        assertThat(inspect(SERIES, text, new Surroundings(day -> false, () -> Map.of("pieces", List.of())))
                        .growth())
                .hasSize(1);
    }

    @Test
    void takesAWideTableOfWhichManyColumnsTurnOverAndRefusesAnotherOne() throws IOException {
        DatasetContract wide = series(IntStream.range(0, 50)
                .mapToObj(n -> "{name: c" + n + ", logicalType: integer}")
                .collect(Collectors.joining(", ")));
        String text = IntStream.range(25, 75).mapToObj(n -> "c" + n).collect(Collectors.joining(",")) + "\n"
                + "1,".repeat(49) + "1\n";
        assertThat(renames(Reading.question(wide, text), 0)).isEmpty();
        assertThat(Reading.answered(wide, text, 0).rows()).containsExactly("|".repeat(25) + "1|".repeat(24) + "1");
        assertThatThrownBy(() -> Reading.of(SERIES, "Day,Room,Guests,Hours\n" + BODY))
                .hasMessageContaining("a table of other columns");
    }

    @Test
    void findsAHeaderThatGotASecondLevelAndOffersBothGroups() throws IOException {
        String text = """
                Day,,Sold,,Returned,
                ,Shop,Pieces,Amount,Pieces,Amount
                2025-03-01,North,3,10.50,1,2.50
                """;
        Question question = Reading.question(SERIES, text);
        assertThat(renames(question, 0)).containsExactly("Sold Pieces = pieces", "Sold Amount = amount");
        assertThat(renames(question, 1)).containsExactly("Returned Pieces = pieces", "Returned Amount = amount");
        assertThat(Reading.answered(SERIES, text, 1).rows()).containsExactly("2025-03-01|North|1|2.50");
    }

    private static Question question(DatasetContract contract, String text, Map<String, String> answers) {
        Map<String, List<String>> stored = Map.of(
                "day", List.of("2025-02-03", "2025-02-04"),
                "shop", List.of("0310", "0420"),
                "pieces", List.of("3", "4"),
                "amount", List.of("610.00", "745.50"));
        return catchThrowableOfType(
                        UnreadableFileException.class,
                        () -> new InspectContent(
                                        contract, Long.MAX_VALUE, answers, new Surroundings(day -> false, () -> stored))
                                .inspect(new BytesOriginal(Reading.utf8(text))))
                .question()
                .orElseThrow();
    }

    @Test
    void asksAboutCodesThatGotAnotherNameAndPlace() {
        String text = "Day,Pieces,Amount,Outlet,Van\n2025-03-01,3,650,0420,red\n2025-03-02,4,700,0310,blue\n";
        assertThat(renames(question(SERIES, text, Map.of()), 0)).containsExactly("Outlet = shop");
    }

    @Test
    void asksAboutEachRenameAloneOnRequest() throws IOException {
        String text = "Day,Shops,Peices,Amount\n2025-03-01,North,3,10.50\n";
        Question all = Reading.question(SERIES, text);
        assertThat(all.choices()).extracting(Question.Choice::value).endsWith("each", Question.REFUSE);

        Map<String, String> answers = new HashMap<>(Map.of(all.id(), "each"));
        for (int n = 0; n < 2; n++) {
            Question one = question(SERIES, text, answers);
            answers.put(one.id(), one.subject().equals("shop") ? "header:Shops" : "absent");
        }
        assertThat(Reading.of(SERIES, Reading.utf8(text), answers).rows()).containsExactly("2025-03-01|North||10.50");
    }

    @Test
    void followsATotalThatMovedAndRecommendsNothingIfItsValuesDoNotContinue() {
        String text = "Day,Takings,Shop,Pieces,Van\n2025-03-01,%s,0310,3,red\n";
        assertThat(renames(question(SERIES, text.formatted("655"), Map.of()), 0))
                .containsExactly("Takings = amount");

        Question open = question(SERIES, text.formatted("65500"), Map.of());
        assertThat(open.recommendsNone()).isTrue();
        assertThat(renames(open, 1)).containsExactly("Takings = amount");
    }

    @Test
    void doesNotTakeANameBelowAGroupWhoseValuesAreElsewhere() throws IOException {
        String text = """
                Day,Shop,Pieces,Sold,,Rebates,
                ,,,Net amount,Bags,Amount,Cases
                2025-03-01,0310,3,640.50,2,4.00,1
                """;
        Question question = question(SERIES, text, Map.of());
        assertThat(renames(question, 0)).containsExactly("Sold Net amount = amount");
        assertThat(Reading.of(
                                SERIES,
                                Reading.utf8(text),
                                Map.of(question.id(), question.choices().get(0).value()))
                        .rows())
                .containsExactly("2025-03-01|0310|3|640.50");
    }

    @Test
    void keepsAnAnswerAboutAHeaderWhoseGroupWasDropped() throws IOException {
        String text = "Day,Shop,Sold,,Rebates,\n,,Net amount,Bags,Amount,Cases\n2025-03-01,0310,%s,2,%s,1\n";
        Question earlier = question(SERIES, text.formatted(4, 640), Map.of());
        Map<String, String> answers =
                Map.of(earlier.id(), earlier.choices().get(0).value());

        assertThat(Reading.of(SERIES, Reading.utf8(text.formatted(640, 4)), answers)
                        .rows())
                .singleElement()
                .asString()
                .endsWith("|4.00");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"1,2025-03-01,0310,3,640.50;0", "2025-03-01,0310,3,640.50,777;1", "2025-03-01,0310,3,640,50;-1"})
    void recommendsThePlaceOfAFieldWithoutANameByTheValues(String row, int recommended) {
        assertThat(question(SERIES, HEADER + (row + "\n").repeat(2), Map.of()).recommendation())
                .isEqualTo(recommended);
    }

    @Test
    void numbersInWordsAreNoCodesAndAreRejectedOrNamed() throws IOException {
        String plain = "2025-03-01,North,3,10.50,2\n".repeat(20);
        String text = "Day,Shop,Pieces,Amount,floor\n" + plain + "2025-03-02,South,4,7.25,two\n".repeat(3) + plain;
        DatasetContract declared = series(Sales.COLUMNS + ", {name: floor, logicalType: integer}");
        DatasetContract drafted =
                Reading.draft(Reading.file("floors.csv", Reading.utf8(text))).contract();

        assertThat(Reading.of(declared, text).rejected()).isEqualTo(3);
        assertThat(Reading.of(drafted, text).rejected()).isZero();
        assertThat(Reading.of(drafted, text).notes()).anyMatch(note -> note.endsWith("the rows are stored: 'two'"));
    }

    @Test
    void asksAboutARecurringWordAmongNumbersThatAreNotAddedUp() throws IOException {
        DatasetContract contract = series(Sales.COLUMNS + ", {name: floor, logicalType: integer}");
        String plain = "2025-03-01,North,3,10.50,2\n".repeat(20);
        String start = "Day,Shop,Pieces,Amount,floor\n" + plain;
        String ground = "2025-03-02,South,4,7.25,G\n";

        assertThat(Reading.question(contract, start + ground.repeat(3) + plain).subject())
                .isEqualTo("floor");
        assertThat(Reading.answered(contract, start + ground.repeat(3) + plain, 1)
                        .rejected())
                .isEqualTo(3);
        assertThat(Reading.of(contract, start + ground + plain).rejected()).isEqualTo(1);
        assertThat(Reading.of(contract, start + "2025-03-02,South,G,7.25,1\n".repeat(3) + plain)
                        .rejected())
                .isEqualTo(3);
    }

    @Test
    void followsRemarksWithoutAHeaderWhenTheTableGetsWider() throws IOException {
        DatasetContract contract = series(Sales.COLUMNS
                + ", {name: remark, logicalType: string, customProperties: [{property: landfall.position, value: 4}]}");

        assertThat(Reading.of(contract, "Day,Shop,Pieces,Amount,\n2025-03-01,North,3,10.50,late\n")
                        .rows())
                .containsExactly("2025-03-01|North|3|10.50|late");
    }

    @Test
    void takesEveryDashForAMissingNumber() throws IOException {
        assertThat(Reading.of(SERIES, HEADER + "2025-03-04,East,‐,1\n" + BODY).rejected())
                .isZero();
    }
}
