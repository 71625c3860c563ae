package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.reading.Check;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.WiderContract;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.value.ValuesInText;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.row.Frame;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Under a new draft, no value costs a row that has its date, key and amounts, and none becomes text without a note. */
class LosslessTypesTest {
    private static final String BERTHS = "day,boat,depth,amount\n2024-05-02,Tern,3.5,40\n2024-05-03,Skua,2.25,65\n";

    private static ContractDraft draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text)));
    }

    private static Reading drafted(String text) throws IOException {
        return Reading.of(draft(text).contract(), text);
    }

    private static String column(String header, String cells) {
        return "boat;" + header + "\nTern;\"" + cells.replace("~", "\n").replace("|", "\"\nTern;\"") + "\"\n";
    }

    private static String values(Reading reading) {
        return String.join("|", reading.rows()).replace("Tern|", "");
    }

    private static List<Growth> needs(DatasetContract contract, String text) throws IOException {
        return new InspectContent(contract, Long.MAX_VALUE)
                .inspect(new BytesOriginal(Reading.utf8(text)))
                .growth();
    }

    private static DatasetContract grown(ContractDraft draft, String text) throws IOException {
        return WiderContract.of(Reading.utf8(draft.yaml()), needs(draft.contract(), text))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "7, 999.99, ''",
        "-7, -0.07, ''",
        "7.5, 1, pieces",
        "7, 1000, amount",
        "7, -1000, amount",
        "7, 0.125, amount"
    })
    void aCellWidensItsColumnOnlyIfItDoesNotFit(double pieces, double amount, String widened) throws IOException {
        DatasetContract contract = Reading.contract(
                "{name: boat, logicalType: string}, {name: pieces, logicalType: integer},"
                        + " {name: amount, logicalType: number, physicalType: 'decimal(5,2)'}",
                "format: xlsx",
                "reading: ask",
                "series: additions");
        byte[] book = new WrittenBook()
                .sheet("May")
                .row("boat", "pieces", "amount")
                .row("Tern", 2, 3.5)
                .row("Skua", pieces, amount)
                .xlsx();

        assertThat(new InspectContent(contract, Long.MAX_VALUE)
                        .inspect(new BytesOriginal(book))
                        .growth())
                .extracting(Growth::subject)
                .isEqualTo(widened.isEmpty() ? List.of() : List.of(widened));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2024-05-04", "deep", "3-4", "<1", "10-20"})
    void anOddValueBesideTheAmountLeavesItsCellEmpty(String odd) throws IOException {
        Reading later = Reading.of(draft(BERTHS).contract(), BERTHS + "2024-05-04,Gull," + odd + ",12\n");

        assertThat(later.rows()).endsWith("2024-05-04|Gull||12.00");
        assertThat(later.notes()).anyMatch(note -> note.contains("'depth'") && note.contains(odd));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2024-05-04,Gull,#DIV/0!,12", "2024-05-04,Gull,1.5,lots", "2024-02-30,Gull,1.5,12"})
    void errorsAndOddDatesAndAmountsStillReject(String line) throws IOException {
        assertThat(Reading.of(draft(BERTHS).contract(), BERTHS + line + "\n2024-05-06,Auk,4.5,7\n")
                        .rejected())
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "Payment month, 2025-01|2025-02|2025-03",
        "Budget, 2022-23|2023-24|2024-25",
        "Salary band, 20-29|30-39|40-50",
        "Budget, 2 million|500000|3 million|1.5 million",
        "Visitors, 2 million|3 million|14 million",
        "Budget, 25k|800|40k|15k"
    })
    void periodsRangesAndMixedScalesAreNoAmounts(String header, String cells) throws IOException {
        assertThat(draft(column(header, cells)).contract().columns().get(1).type())
                .isInstanceOf(ColumnType.Text.class);
    }

    @Test
    void filesWithDifferentUnitsMakeText() throws IOException {
        String metric = column("Weight", "20 kg|35 kg|14 kg");
        String imperial = column("Weight", "21 lb|36 lb|15 lb");
        ContractDraft both = Reading.draft(
                Reading.file("a.csv", Reading.utf8(metric)), Reading.file("b.csv", Reading.utf8(imperial)));

        assertThat(both.contract().columns().get(1).type()).isInstanceOf(ColumnType.Text.class);
        assertThat(needs(draft(metric).contract(), imperial))
                .extracting(Growth::value)
                .contains("string");
    }

    @Test
    void aHeaderWithAnotherZoneAsks() throws IOException {
        DatasetContract contract = Reading.contract("""
                {name: boat, logicalType: string},
                {name: time, logicalType: timestamp, logicalTypeOptions: {format: "yyyy-MM-dd HH:mm", defaultTimezone: "-05:00"},
                 physicalName: "Time GMT-05:00", customProperties: [{property: landfall.aliases, value: ["Time GMT-04:00", "Time EST"]}]}""", "reading: ask", "series: additions");
        String rows = "\nTern,2024-05-02 10:00\nSkua,2024-05-03 11:30\n";

        assertThat(Reading.question(contract, "boat,Time GMT-04:00" + rows).recommendsNone())
                .isTrue();
        assertThat(Reading.answered(contract, "boat,Time GMT-04:00" + rows, 0).rows())
                .hasSize(2);
        assertThat(Reading.of(contract, "boat,Time EST" + rows).rows()).hasSize(2);
    }

    @Test
    void anOlderContractRejectsTheRow() throws IOException {
        DatasetContract older = draft(BERTHS)
                .edited(editor -> editor.removeProperty(editor.root(), "landfall.oddValues"))
                .contract();

        assertThat(Reading.of(older, BERTHS + "2024-05-04,Gull,deep,12\n").rejected())
                .isOne();
    }

    @Test
    void aDateCellAmongNumbersLeavesItsCellEmpty() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("A")
                .row("day", "boat", "depth", "amount")
                .row(LocalDate.of(2024, 5, 2), "Tern", 3.5, 40)
                .row(LocalDate.of(2024, 5, 3), "Skua", LocalDate.of(2024, 5, 1), 65)
                .row(LocalDate.of(2024, 5, 4), "Auk", 1.5, 7);

        assertThat(Reading.of(draft(BERTHS).contract(), book.as(FileFormat.XLS), Map.of())
                        .rows())
                .contains("2024-05-03|Skua||65.00");
    }

    @Test
    void aColumnOfMostlyOddValuesBecomesText() throws IOException {
        String later = IntStream.rangeClosed(1, 6)
                .mapToObj(n -> "2024-05-1" + n + ",Gull,pier " + n + ",1" + n + "\n")
                .collect(Collectors.joining("", BERTHS, ""));

        assertThat(Reading.of(grown(draft(BERTHS), later), later).rows()).endsWith("2024-05-16|Gull|pier 6|16.00");
    }

    @ParameterizedTest
    @CsvSource({"7.25,decimal", "2024-06-01,date", "by card,string"})
    void aColumnWithoutValuesTakesTheTypeOfItsFirstOnes(String value, String type) throws IOException {
        String first = "day,boat,amount,refund\n2024-05-02,Tern,40,\n2024-05-03,Skua,65,\n";
        String later = first + "2024-05-04,Auk,12," + value + "\n";
        ContractDraft draft = draft(first);
        DatasetContract typed = grown(draft, later);

        assertThat(needs(draft.contract(), first)).isEmpty();
        assertThat(Reading.of(typed, later).trial().stored().types()).endsWith(type);
        assertThat(typed.reading().open()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
        when  @ 08:15:30 21.07.2024|9:05:00, 22.07.2024   @ 2024-07-21T08:15:30|2024-07-22T09:05:00
        when  @ 8:15 PM Jul 21, 2024|9:05 AM Jul 22, 2024 @ 2024-07-21T20:15:00|2024-07-22T09:05:00
        when  @ 21.07.2024~Sunday|22.07.2024 (пн)         @ 2024-07-21|2024-07-22
        when  @ dimanche 21/07/2024|22/07/2024, lunedì    @ 2024-07-21|2024-07-22
        when  @ 21.07.2024.|2. 8. 2024.|03.08.2024 r.     @ 2024-07-21|2024-08-02|2024-08-03
        when  @ 2024. 07. 21.|2024年8月2日                 @ 2024-07-21|2024-08-02
        when  @ 21.07.2024. 08:15|22.07.2024 Mon 09:05    @ 2024-07-21T08:15:00|2024-07-22T09:05:00
        when  @ 21.07.2024|22.07.2024 (from 19.07.)|23.07.2024 @ 2024-07-21|2024-07-22|2024-07-23
        price @ 8=05|1 200=50|60=|7                       @ 8.05|1200.50|60.00|7.00
        price @ 8-05|1200-50|7                            @ 8.05|1200.50|7.00
        цена  @ 8 руб. 05 коп.|120 руб. 50 коп.           @ 8.05|120.50
        rest  @ 6 h|11h|1 hour|3 hours                    @ 6|11|1|3
        rest  @ 1 день|2 дня|5 дней                       @ 1|2|5
        load  @ 1 crate|14 crates|3 crates                @ 1|14|3
        load  @ 1 210|340E|56 \\2|x|F|975                 @ 1210|340|56|||975
        load  @ 210|c|340|c|975                           @ 210||340||975
        built @ 1990.0|2004.0                             @ 1990|2004
        """)
    void readsTheSpellingOfAWholeColumn(String header, String cells, String expected) throws IOException {
        assertThat(values(drafted(column(header, cells)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10-20|20-30|30-40", "1 класс|2 класс|3 класс", "M|F|F", "12A|14A|3A", "1.2.10.|1.2.11."})
    void labelsStayText(String cells) throws IOException {
        Reading reading = drafted(column("group", cells));

        assertThat(values(reading)).isEqualTo(cells);
        assertThat(reading.notes()).isEmpty();
    }

    @Test
    void aLaterFileWithAnotherUnitIsNotAddedUp() throws IOException {
        DatasetContract contract = draft(column("hours", "6 h|11 h")).contract();

        assertThat(Reading.of(contract, column("hours", "2 hrs|45 min|3 h")).rows())
                .containsExactly("Tern|2", "Tern|3");
    }

    @Test
    void betweenCommasThousandsThatGoOnFromHundredsNeedNoQuestion() throws IOException {
        ChosenAnswers questions = new ChosenAnswers(List.of(), Map.of());
        String text = "boat,miles\nTern,640\nSkua,\"1,275\"\nAuk,815\nGull,\"2,030\"\n";
        ContractDraft draft =
                ContractDraft.of(List.of(Reading.file("a.csv", Reading.utf8(text))), "any", "UTF-8", questions);

        assertThat(questions.asked()).isEmpty();
        assertThat(Reading.of(draft.contract(), text).rows()).contains("Skua|1275");
    }

    @Test
    void eachFileNamesItsMarks() throws IOException {
        assertThat(drafted(column("amount", "210|(D)|x|975")).notes()).contains("read as missing values: '(D)', 'x'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"500 g|1 l|2 kg", "<0.5|1.25|7.5", "12.5 p|13.1|9.9"})
    void figuresThatAreTextOnPurposeGetANote(String cells) throws IOException {
        assertThat(drafted(column("size", cells)).notes()).anyMatch(note -> note.startsWith("'size' is text"));
    }

    @Test
    void figuresInAColumnOfTextFailTheCheckThatNothingIsLeftBehind() throws IOException {
        Decisions decisions = new Decisions(Map.of(), Decisions.Asker.WAIT);
        Grid rows = taker -> {
            for (int line = 2; line < 5; line++) {
                taker.take(new Row(line, List.of("Tern", line + ".25")));
            }
        };

        UnreadValues.check(
                rows,
                new Frame(List.of(), List.of(), List.of(), List.of("boat", "depth"), List.of()),
                new int[] {0, 1},
                new Terms(draft(column("depth", "deep|flat")).contract(), decisions, any -> text -> true));

        assertThat(decisions.checks()).extracting(Check::state).containsExactly(Check.State.FAILS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '@', textBlock = """
        true  @ when    @ 21 juillet 2024|22 juillet 2024|2 août 2024
        true  @ when    @ from 21.07.2024|from 22.07.2024|open
        true  @ depth   @ ca. 3.5|~2.25|4.0?
        true  @ amount  @ 40|65|free|12
        false @ house   @ 12|7a|31
        false @ part    @ Hook 8|Rail 12|Hinge 3
        false @ cause   @ E11.9|J45.0|K21.9
        false @ version @ 1.10|1.11|2.0
        false @ paper   @ No 5 of 21.07.2024|No 6 of 22.07.2024|No 7 of 23.07.2024
        false @ host    @ 10.100.100.200|10.100.100.201|10.100.100.202
        """)
    void findsFiguresAndDatesInText(boolean expected, String header, String cells) {
        assertThat(ValuesInText.in(header, List.of(cells.split("\\|", -1))).isPresent())
                .isEqualTo(expected);
    }
}
