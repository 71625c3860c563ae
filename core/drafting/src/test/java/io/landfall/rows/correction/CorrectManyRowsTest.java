package io.landfall.rows.correction;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.RejectOverview.Cause;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectOverview.Proposal;
import io.landfall.contract.ledger.RejectOverview.Value;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.drafting.trial.EditCells;
import io.landfall.drafting.trial.EditCells.Cell;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.storage.schema.SampleRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Groups of rejected rows, what is proposed for them, and what each action stores. */
class CorrectManyRowsTest {
    private static final String COLUMNS =
            "{name: id, physicalName: Номер, logicalType: string, required: true, unique: true},"
                    + "{name: day, physicalName: Дата, logicalType: date, required: true}, {name: count, physicalName: Штук, logicalType: integer}";
    private static final DatasetContract ORDERS = Reading.contract(COLUMNS, "reading: ask");
    private static final String HEAD = "Номер;Дата;Штук\nА1;21.03.25;1\nА2;22.03.25;2\n";
    private static final String TAIL = "Я1;23.03.25;3\n";

    private static RejectedRecords file(DatasetContract contract, byte[] content) throws IOException {
        BytesOriginal original = new BytesOriginal(content);
        return new RejectedRecords(
                contract,
                LocalInspection.inspect(contract, "a", original, Instant.parse("2026-01-01T00:00:00Z"), Map.of()),
                original,
                Corrections.NONE,
                new TreeMap<>());
    }

    private static RejectedRecords csv(String rows) throws IOException {
        return file(ORDERS, (HEAD + rows + TAIL).getBytes(Charset.forName("windows-1251")));
    }

    private static RejectedRecords with(RejectedRecords file, Corrections corrections) {
        return new RejectedRecords(
                file.contract(),
                file.file(),
                file.original(),
                Json.read(Json.bytes(corrections), Corrections.class),
                file.quarantined());
    }

    private static RejectedRecords after(RejectedRecords file, Correction action) throws IOException {
        Correction.Result result = action.applyTo(file);
        assertThat(result.corrections()).as(result.message().english()).isPresent();
        return with(file, result.corrections().orElseThrow());
    }

    private static String refusal(RejectedRecords file, Correction action) throws IOException {
        Correction.Result result = action.applyTo(file);
        assertThat(result.corrections()).isEmpty();
        return result.message().english();
    }

    private static Correction replace(String column, String text, String by) {
        return new SubstituteValue(ORDERS, new Replacement(column, text, false, by), false);
    }

    private static Correction edit(long line, Optional<String> sheet, String column, String text) {
        return new EditCells(
                List.of(new Cell(line, sheet, Optional.empty(), column, text)),
                new EditCells.Terms(CellEdit.Author.UNKNOWN, Optional.empty(), false, ""));
    }

    private static List<Cause> causes(RejectedRecords file) throws IOException {
        return new RejectListing(file, Filter.ALL, 0, false)
                .read(file.file().file(), file.contract())
                .overview()
                .orElseThrow()
                .causes();
    }

    private static List<String> stored(RejectedRecords file) throws IOException {
        Validation validation = new Validation();
        SampleRows rows = new SampleRows(file.contract()).keeping(Long.MAX_VALUE);
        LocalRows.read(
                file.file(),
                file.contract(),
                file.original(),
                file.corrections(),
                batch -> rows.add(validation.validate(batch)));
        return rows.kept().stream()
                .map(row -> row.stream().map(value -> value.orElse("")).collect(Collectors.joining("|")))
                .toList();
    }

    @Test
    void proposesOneReplacementForThousandsOfDifferentDaysAndListsThemAll() throws IOException {
        RejectedRecords file = csv(IntStream.range(0, 5_000)
                .mapToObj(row -> "Б%d;%02d.О3.25;7\n".formatted(row, row % 31 + 1))
                .collect(Collectors.joining()));
        Replacement expected = new Replacement("day", ".О3.25", true, ".03.25");

        assertThat(causes(file).get(0).proposals()).containsExactly(new Proposal(expected, 5_000, "01.О3.25"));
        assertThat(new RejectListing(file, Filter.ALL, 4_998, false)
                        .read(file.file().file(), ORDERS)
                        .rows())
                .extracting(row -> row.line().orElseThrow())
                .containsExactly(5_002L, 5_003L);
        RejectedRecords mended = after(file, new SubstituteValue(ORDERS, expected, false));
        assertThat(stored(mended)).hasSize(5_003).contains("Б30|2025-03-31|7", "Б4999|2025-03-09|7");
        assertThat(mended.corrections().rows()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1 мешок|2 мешок|30 мешок, ' мешок>'",
        "1о|2о5, о>0",
        "1о|1о, 1о>10",
        "2 мешка, ''",
        "<1|<2|<3, ''",
        "1 тыс. мешков|2 тыс. мешков|3 тыс. мешков, ''",
        "много|мало|много, ''"
    })
    void proposesOnlyWhatKeepsTheMeaning(String values, String proposed) throws IOException {
        String[] each = values.split("\\|", -1);
        RejectedRecords file = csv(IntStream.range(0, each.length)
                .mapToObj(row -> "Б" + row + ";21.03.25;" + each[row] + "\n")
                .collect(Collectors.joining()));
        assertThat(causes(file).get(0).proposals().stream()
                        .map(Proposal::replacement)
                        .map(found -> found.text() + ">" + found.by())
                        .collect(Collectors.joining()))
                .isEqualTo(proposed);
    }

    @Test
    void replacesAPartOnlyInInvalidValuesThatBecomeValid() throws IOException {
        RejectedRecords file = csv("Б1;21.03.25;-5\nБ2;21.03.25;1-2\nБ3;21.03.25;x-2\n");
        Replacement hyphen = new Replacement("count", "-", true, "");
        assertThat(new SubstituteValue(ORDERS, hyphen, false)
                        .applyTo(file)
                        .message()
                        .english())
                .contains("replaced in 1 row; 1 row stays as before");
        RejectedRecords mended = after(file, new SubstituteValue(ORDERS, hyphen, false));
        assertThat(stored(mended)).contains("Б1|2025-03-21|-5", "Б2|2025-03-21|12");
        assertThat(causes(mended).get(0).values()).containsExactly(new Value("x-2", 1, new RowPlace("", 6)));
    }

    @Test
    void mendsEachFaultOfARowByItsGroup() throws IOException {
        RejectedRecords file = csv("Б1;;\"как \"\"вчера\"\"\"\nБ2;;4\n");
        assertThat(causes(file))
                .extracting(cause -> cause.title() + " " + cause.rule() + " " + cause.rows())
                .containsExactly("Дата required 2", "Штук type 1");
        assertThat(stored(after(after(file, replace("count", "как \"вчера\"", "")), replace("day", "", "01.03.25"))))
                .contains("Б1|2025-03-01|", "Б2|2025-03-01|4");
    }

    @Test
    void changesOnlyTheRejectedRowOfARepeatedKey() throws IOException {
        RejectedRecords file = csv("А1;25.03.25;9\n");
        assertThat(stored(after(file, replace("id", "А1", "А9")))).contains("А1|2025-03-21|1", "А9|2025-03-25|9");
        assertThat(refusal(file, new SubstituteValue(ORDERS, new Replacement("id", "А1", false, "А9"), true)))
                .contains("this file only");
    }

    @ParameterizedTest
    @CsvSource({"32.03.25", "31.04.25", "30.02.25", "00.03.25"})
    void rejectsADayThatDoesNotExistInsteadOfReadingTheYearFirst(String day) throws IOException {
        RejectedRecords file = csv("Б1;05.03.25;4\nБ2;" + day + ";5\n");
        assertThat(stored(file))
                .containsExactly("А1|2025-03-21|1", "А2|2025-03-22|2", "Б1|2025-03-05|4", "Я1|2025-03-23|3");
        assertThat(stored(after(file, replace("day", day, "02.03.25")))).contains("Б2|2025-03-02|5");
    }

    @Test
    void draftsTheDayFirstDespiteADayThatDoesNotExist() throws IOException {
        assertThat(Reading.draft(Reading.file(
                                "a.csv",
                                Reading.utf8(HEAD
                                        + IntStream.rangeClosed(1, 32)
                                                .mapToObj(day -> "Б%d;%<02d.03.25;1\n".formatted(day))
                                                .collect(Collectors.joining())
                                        + TAIL)))
                        .yaml())
                .contains("dd.MM.yy");
    }

    @Test
    void stillReadsTheYearFirstWhereTheDatesShowIt() throws IOException {
        assertThat(Reading.of(ORDERS, "Номер;Дата;Штук\nА;99.12.30;1\nБ;01.01.05;1\nВ;01.01.17;1\nГ;01.01.28;1\n")
                        .rows())
                .contains("А|1999-12-30|1", "Г|2001-01-28|1");
    }

    @Test
    void refusesWhatMendsNothing() throws IOException {
        RejectedRecords file = csv("Б1;21.03.25;пять\n");
        assertThat(refusal(file, replace("count", "пять", "5x"))).contains("'Штук': '5x' is not");
        assertThat(refusal(file, replace("count", "1", "2"))).contains("no rejected cell");
        assertThat(refusal(file, edit(4, Optional.empty(), "id", "中"))).contains("line 4", "windows-1251");
        assertThat(refusal(file, edit(2, Optional.empty(), "count", "5"))).contains("line 2 has no rejected row");
        assertThat(refusal(file, new DropRows(any -> true, List.of(4L, 5L), "test", "me")))
                .contains("line 5 has no rejected row");
    }

    @ParameterizedTest
    @EnumSource(names = {"XLS", "XLSX", "ODS"})
    void namesAndCorrectsRowsBySheetAndLine(FileFormat format) throws IOException {
        LocalDate day = LocalDate.of(2025, 3, 21);
        RejectedRecords file = file(
                ORDERS,
                new WrittenBook()
                        .sheet("Один")
                        .row("Заказы")
                        .row("")
                        .row("Номер", "Дата", "Штук")
                        .row("А1", day, 1)
                        .row("А2", "30.02.2025", 2)
                        .row("А3", day, 3)
                        .sheet("Два")
                        .row("Номер", "Дата", "Штук")
                        .row("Б1", day, 4)
                        .row("Б1", day, 5)
                        .row("А3", day, 6)
                        .row("Б4", day, "семь")
                        .row("Б5", day, 8)
                        .as(format));
        List<String> reasons = new ArrayList<>();
        file.each(reject -> reasons.add(reject.why().reason()));
        assertThat(String.join("\n", reasons))
                .containsSubsequence(
                        "sheet Один, row 5",
                        "sheet Два, row 3: 'Номер': line 2 has",
                        "sheet Два, row 4: 'Номер': line 6 (sheet Один) has",
                        "sheet Два, row 5");

        assertThat(refusal(file, edit(5, Optional.empty(), "count", "7"))).contains("name the sheet");
        assertThat(stored(after(
                        after(file, edit(5, Optional.of("Два"), "count", "7")),
                        replace("day", "30.02.2025", "03.02.2025"))))
                .contains("А2|2025-02-03|2", "Б4|2025-03-21|7");
    }

    @Test
    void takesADecimalCommaForACellOfAWorkbookUnlessItIsAmbiguous() throws IOException {
        RejectedRecords file = file(
                Reading.contract("{name: id, logicalType: string}, {name: price, logicalType: number}", "reading: ask"),
                new WrittenBook()
                        .sheet("a")
                        .row("id", "price")
                        .row("A1", 1.5)
                        .row("A2", "позже")
                        .row("A3", 2)
                        .as(FileFormat.XLSX));
        assertThat(stored(after(file, edit(3, Optional.empty(), "price", "2,25"))))
                .contains("A2|2.25");
        assertThat(refusal(file, edit(3, Optional.empty(), "price", "2,250"))).contains("is not a number");
    }

    @Test
    void keepsARowDroppedThatAnotherContractWouldStore() throws IOException {
        RejectedRecords file =
                after(csv("Я1;21.03.25;пять\n"), new DropRows(any -> true, List.of(), "a test order", "web"));
        RejectedRecords looser = file(
                Reading.contract(COLUMNS.replace("integer", "string"), "reading: ask"),
                (HEAD + "Я1;21.03.25;пять\n" + TAIL).getBytes(Charset.forName("windows-1251")));
        Corrections carried = CarriedCorrections.of(
                        file.corrections(),
                        file.original(),
                        new CarriedCorrections.Reading(ORDERS, file.file()),
                        new CarriedCorrections.Reading(looser.contract(), looser.file()))
                .corrections();

        assertThat(stored(with(looser, carried)))
                .containsExactly("А1|2025-03-21|1", "А2|2025-03-22|2", "Я1|2025-03-23|3");
        assertThat(Message.inEnglish(carried.notes(ORDERS, Map.of())))
                .containsExactly("1 row dropped by web: a test order; in the file: 4");
    }

    @Test
    void makesTheReplacementsOfAContractAndSaysSo() throws IOException {
        Reading read = Reading.of(
                Reading.contract(
                        COLUMNS.replace(
                                "integer",
                                "integer, customProperties: [{property: landfall.replace, value: [{value: пара, by: '2'}, {part: о, by: '0'}]}]"),
                        "reading: ask"),
                HEAD + "Б1;21.03.25;пара\nБ2;21.03.25;1оо\n" + TAIL);
        assertThat(read.rows()).contains("Б1|2025-03-21|2", "Б2|2025-03-21|100");
        assertThat(read.notes())
                .contains("'Штук': 'пара' → '2', replaced in 1 row", "'Штук': 'о' → '0', replaced in 1 row");
    }

    @Test
    void readsTheCorrectionsOfRelease10() {
        assertThat(Json.read(Reading.utf8("{\"rows\":{\"3\":{\"a\":\"b\"}}}"), Corrections.class))
                .isEqualTo(Corrections.NONE.with(Map.of(3L, Map.of("a", "b"))));
    }

    @Test
    void listsValidNumbersAndDaysInRussianAndTakesThemBackSo() throws IOException {
        DatasetContract priced = Reading.contract(COLUMNS + ", {name: price, logicalType: number}", "reading: ask");
        RejectedRecords file = file(
                priced,
                "Номер;Дата;Штук;price\nА1;2025-03-21;1;2.5\n10.01;2025-03-22;1.5x;2119.82\nА3;2025-03-23;3;4.25\n"
                        .getBytes(StandardCharsets.UTF_8));

        assertThat(new RejectListing(file, Filter.ALL, 0, true)
                        .read(file.file().file(), priced)
                        .rows()
                        .get(0)
                        .texts())
                .containsExactly("10.01", "22.03.2025", "1.5x", "2119,82");
        RejectedRecords edited = after(file, edit(3, Optional.empty(), "price", "2119,83"));
        assertThat(stored(after(edited, edit(3, Optional.empty(), "count", "2"))))
                .contains("10.01|2025-03-22|2|2119.83");
    }
}
