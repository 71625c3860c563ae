package io.landfall.report.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a report takes from a sender's file. All that is only the sender's has the digits 777 or the name Lee. */
class LentLayoutTest {
    private static final String YAML = """
            apiVersion: v3.1.0
            kind: DataContract
            id: costs
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string}
                  - {name: now, logicalType: number}
                  - {name: so_far, logicalType: number}
                  - {name: depot, logicalType: string, customProperties: [{property: landfall.fromTitle, value: Depot}]}
                  - {name: day, logicalType: date, customProperties: [{property: landfall.fromTitle, value: for}]}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.overview, value: {time: day, sums: [now], last: [so_far]}}
              - {property: landfall.fixedForm, value: {by: [item], unsummed: [Share]}}
              - {property: landfall.senders, value: [{name: North, column: depot, equalTo: North}]}
            """;
    private static final DatasetContract CONTRACT =
            ContractReader.read("costs.odcs.yaml", YAML.getBytes(StandardCharsets.UTF_8));
    private static final Table TABLE = new Table(
            0,
            Syntax.ofText(Syntax.Kind.DELIMITED, ";"),
            new Lines(4, 1, 5, "", List.of()),
            Fields.of(new int[] {0, 1, 2}),
            Map.of(),
            Optional.empty(),
            false);
    private static final Map<String, String> FIGURES = new TreeMap<>(Map.of("now", "0", "so_far", "1"));
    private static final Days QUARTER = new Days(LocalDate.of(2026, 1, 1), LocalDate.of(2026, 3, 31));
    private static final String FORM = """
            Form 12 of costs for March 2026||£'000
            Depot:|North|777
            Contact: Ann Lee|Phone: 777
            Item|This month|Year to date|777
            Fuel|=700+77|=777+B5|ask Lee
            Tyres|=Sheet0!A1|=B6
            All|=SUM(B5:B6)|777
            Share|=ROUND(B5/B7*100,1)|=C5/777
            Of which 777 are disputed
            Depot manager ____ Lee
            Accountant ____ Lee|777
            """;

    private final Map<String, List<Integer>> totals =
            new HashMap<>(Map.of("Fuel", List.of(30, 31), "Tyres", List.of(10, 12), "All", List.of(40, 43)));

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void keepsTheFormAndNothingOfItsSender(boolean isXlsx, boolean hasOtherSender) throws IOException {
        SentForm lender = sent(isXlsx, "North", FORM);
        Sheet sheet = lender.sheet().orElseThrow();
        CellUtil.setCellStyleProperty(sheet.getRow(6).getCell(1), CellPropertyType.DATA_FORMAT, (short) 2);
        sheet.getFooter().setLeft("Lee");
        sheet.getWorkbook().createName().setNameName("Lee_");
        Optional<SentForm> other =
                Optional.of(sent(true, "South", FORM.replace("North", "South").replace("Ann Lee", "Bo")));

        byte[] report = report(lender, other.filter(any -> hasOtherSender));

        assertThat(TestSheets.lines(report, 0))
                .containsExactly(
                        "Form 12 of costs for Q1 2026||£'000",
                        "Depot:|consolidated",
                        "Contact:|Phone:",
                        "Item|This period|Year to date",
                        "Fuel|30|31",
                        "Tyres|10|12",
                        "All|40.00=SUM(B5:B6)|43",
                        "Share|75=ROUND(B5/B7*100,1)|–",
                        "Accountant ____");
        assertThat(TestSheets.lines(report, 1)).contains("Depot:|=1+1/[x]", "Depot manager ____");
        try (ZipInputStream parts = new ZipInputStream(new ByteArrayInputStream(report))) {
            while (parts.getNextEntry() != null) {
                assertThat(new String(parts.readAllBytes(), StandardCharsets.UTF_8))
                        .doesNotContain("777", "Lee", "North", "Sheet0");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Форма № М-7", "Приложение № 2", "Form No. 12"})
    void keepsTheNumberOfTheForm(String number) throws IOException {
        SentForm lender = sent(true, "North", FORM.replace("£'000", number));

        assertThat(TestSheets.lines(report(lender, Optional.empty()), 0).get(0)).endsWith("|" + number);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Код по ОКЕИ: тысяча рублей - 384",
                "Коды по ОКЕИ: койка - 911; человек - 792",
                "(2003)|(дети 0-17 лет)",
                "Форма по ОКУД|0503999",
                "Форма 0503999 с.2",
                "Depots with more than 15 vehicles must send this form within 4 days"
            })
    void keepsCodesAndInstructionsThatTwoSendersHave(String printed) throws IOException {
        String form = FORM.replace("Contact: Ann Lee|Phone: 777", printed);
        SentForm other = sent(true, "South", form.replace("North", "South"));

        assertThat(TestSheets.lines(report(sent(true, "North", form), Optional.of(other)), 0))
                .contains(printed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "(месяц); false",
                "(отчётный месяц); false",
                "(месяц, год); false",
                "(month); false",
                "(нарастающим итогом); true"
            })
    void dropsTheCaptionOfABlankForThePeriod(String caption, boolean stays) throws IOException {
        String form = FORM.replace("Depot:|North|777\nContact: Ann Lee|Phone: 777", caption + "\nDepot:|North");
        SentForm other = sent(true, "South", form.replace("North", "South"));

        assertThat(TestSheets.lines(report(sent(true, "North", form), Optional.of(other)), 0))
                .filteredOn(caption::equals)
                .hasSize(stays ? 1 : 0);
    }

    @Test
    void keepsTheHeadersOfCodesAboveTheirNumbers() throws IOException {
        String headers = "Place: town - 1|Repairs - 1|Hired - 2";
        String form = FORM.replace("Depot:|North|777\nContact: Ann Lee|Phone: 777", headers + "\n1|2|3");

        assertThat(TestSheets.lines(report(sent(true, "North", form), Optional.of(sent(true, "South", form))), 0))
                .contains("Place: town - 1|Repairs - 1|Hired - 2");
    }

    @Test
    void dropsASentenceWithTheFigureOfOneSender() throws IOException {
        String form =
                FORM.replace("Contact: Ann Lee|Phone: 777", "The costs include 777 for repairs that were paid late");
        SentForm other = sent(true, "South", form.replace("North", "South").replace("include 777", "include 5"));

        assertThat(TestSheets.lines(report(sent(true, "North", form), Optional.of(other)), 0))
                .noneMatch(line -> line.contains("777"));
    }

    @Test
    void threePreviousMonthsAreNotThePreviousPeriod() throws IOException {
        Design design = design(sent(true, "North", FORM.replace("Year to date", "Previous month")), Optional.empty())
                .orElseThrow();

        assertThat(new Heads(QUARTER, 1, any -> true).fit(design)).containsExactly("Previous month");
        assertThat(design.texts().values()).contains("This period", "Previous month");
    }

    @Test
    void aSheetOfBalancesWithoutADateGetsTheLastDay() throws IOException {
        DatasetContract dated = ContractReader.read(
                "costs.odcs.yaml",
                YAML.replace("sums: [now], last: [so_far]", "sums: [], last: [now, so_far]")
                        .replace("by: [item]", "by: [item], months: 0")
                        .getBytes(StandardCharsets.UTF_8));
        Design design = design(sent(true, "North", FORM.replace(" for March 2026", "")), Optional.empty())
                .orElseThrow();

        assertThat(new SheetTexts(design, dated, Optional.of(QUARTER), Optional.empty(), "ru")
                        .ofAll()
                        .values())
                .contains("Form 12 of costs (на 31.03.2026)");
    }

    @Test
    void aTitlePageKeepsTheSenderBelowAnApproval() throws IOException {
        String page = "Costs for March 2026\nApproved by the board\nDepot:|North\nDepot manager ____";
        SentForm lender = sent(true, "North", page);
        Sheet sheet = lender.sheet().orElseThrow();
        FormTitle title = new FormTitle(
                lender.titlePage(sheet), List.of(sent(true, "South", page).titlePage(sheet)));
        Design design = new Design("", new Grid(sheet, false, List.of()), title.above(), List.of(), false);

        assertThat(new SheetTexts(design, CONTRACT, Optional.of(QUARTER), Optional.empty(), "en")
                        .ofAll()
                        .values())
                .contains("Depot:", "consolidated")
                .noneMatch(text -> text.contains("manager"));
    }

    @Test
    void makesRoomForLongHeadsAndLabels() throws IOException {
        SentForm lender = sent(true, "North", FORM.replace("This month|Year to date", "Expenditure|Costs since start"));
        lender.sheet().orElseThrow().setColumnWidth(0, 2 * 256);

        try (Workbook book = WorkbookFactory.create(OfficeSchemas.valid(report(lender, Optional.empty())))) {
            Sheet sheet = book.getSheetAt(0);
            assertThat(sheet.getColumnWidth(0)).isGreaterThan("Tyres".length() * 256);
            assertThat(sheet.getColumnWidth(1)).isGreaterThan("Expenditure".length() * 256);
            assertThat(sheet.getRow(3).getHeightInPoints())
                    .isEqualTo(3 * sheet.getRow(4).getHeightInPoints());
        }
    }

    @Test
    void namesATotalThatItsPartsDoNotGive() throws IOException {
        totals.put("All", List.of(60, 43));
        byte[] report = report(sent(true, "North", FORM), Optional.empty());

        assertThat(TestSheets.lines(report, 0))
                .contains("All|60|43")
                .endsWith("Accountant ____")
                .element(8)
                .isEqualTo("The figures are incomplete or in doubt: see the sheet «Notes».");
        assertThat(TestSheets.lines(report, 2))
                .anyMatch(note -> note.startsWith("Sheet «All», B7: the total that was sent differs"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "C8+1",
                "IFERROR(B5/D5,0)",
                "SUM(C5:C9)",
                "B5/(B6-B6)",
                "INDIRECT(A5)",
                "HYPERLINK(A5,B5)",
                "IF(B5>0,\"777\",0)"
            })
    void hasNoRatioFromAFormulaThatFailsOrReadsAnythingElse(String formula) throws IOException {
        SentForm lender = sent(true, "North", FORM.replace("C5/777", formula));

        assertThat(TestSheets.lines(report(lender, Optional.empty()), 0)).contains("Share|75=ROUND(B5/B7*100,1)|–");
    }

    @Test
    void keepsAFormulaThatShowsTheTotalInPercent() throws IOException {
        totals.put("Share", List.of(75, 72));
        SentForm lender = sent(true, "North", FORM.replace("ROUND(B5/B7*100,1)", "B5/B7"));
        short percent = 9;
        CellUtil.setCellStyleProperty(
                lender.sheet().orElseThrow().getRow(7).getCell(1), CellPropertyType.DATA_FORMAT, percent);

        assertThat(TestSheets.lines(report(lender, Optional.empty()), 0)).contains("Share|75%=B5/B7|72");
    }

    @Test
    void namesASummedRatioAndATotalThatMayBeInPercent() throws IOException {
        totals.put("Share", List.of(75, 72));
        SentForm lender = sent(true, "North", FORM.replace("|=B6", "|=B6/B$7").replace("=C5/777", "1"));
        CellUtil.setCellStyleProperty(
                lender.sheet().orElseThrow().getRow(7).getCell(2), CellPropertyType.DATA_FORMAT, (short) 9);

        byte[] report = report(lender, Optional.empty());

        assertThat(TestSheets.lines(report, 0)).contains("Share|75=ROUND(B5/B7*100,1)|72");
        assertThat(TestSheets.lines(report, 2))
                .anyMatch(note -> note.contains("C6: the form's formula gives another ratio"))
                .anyMatch(note -> note.contains("C8: the total may be a fraction"));
    }

    @Test
    void namesAnUploadedColumnWithoutValues() throws IOException {
        Design lent = design(sent(true, "North", FORM.replaceAll("=[^|\n]+", "1")), Optional.empty())
                .orElseThrow();
        ConsolidatedBook book = new ConsolidatedBook(
                List.of(new Design("", lent.grid(), lent.texts(), lent.blocks(), true)),
                any -> Optional.empty(),
                (line, column) -> false,
                "en");
        book.add(
                "All", any -> Map.of(), (line, column) -> column.equals("1") ? Value.NONE : total(line, column), false);
        byte[] report = book.finish("Costs", List.of());

        assertThat(TestSheets.lines(report, 0)).contains("|30|–");
        assertThat(TestSheets.lines(report, 1))
                .anyMatch(note -> note.contains("C5") && note.contains("no values for this period"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Факт за март|% за март 2026 г.   ; 0  ; Факт за 1-й квартал 2026|% за 1-й квартал 2026 ; 0
            Факт за март|Факт за март 2025   ; 01 ; Факт за 1-й квартал 2026|Факт за март 2025     ; 1
            За месяц|Остаток на 1 марта      ; 0  ; За период|Остаток на 1 марта                   ; 1
            Февраль|Март                     ; 01 ; Февраль|Март                                   ; 2
            Площадь, кв. м|Сети 10 кВ        ; 01 ; Площадь, кв. м|Сети 10 кВ                      ; 0
            """)
    void aHeadGetsThePeriodOfItsFiguresOrANote(String heads, String added, String expected, int noted)
            throws IOException {
        Design design = design(sent(true, "North", FORM.replace("This month|Year to date", heads)), Optional.empty())
                .orElseThrow();

        assertThat(new Heads(QUARTER, 1, added::contains).fit(design)).hasSize(noted);
        assertThat(PeriodText.filled(Sheets.row(design.texts(), 3), PeriodText.of(QUARTER), "ru"))
                .isEqualTo("Item " + expected.replace('|', ' '));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Chief Accountant Ann Lee ____         ; Chief Accountant ____
            Ann Lee|____                          ; |____
            Главный бухгалтер ____ Ли Анна ____   ; Главный бухгалтер ____ ____
            Кассир отдела|____|(Анна Ли)          ; Кассир отдела|____
            """)
    void dropsTheNameOfOneWhoSignsForSeveralSenders(String line, String expected) throws IOException {
        String form = FORM.replace("Accountant ____ Lee|777", line);

        assertThat(TestSheets.lines(report(sent(true, "North", form), Optional.of(sent(true, "South", form))), 0))
                .endsWith(expected);
    }

    @Test
    void aPlainTableShowsFractionsInPercent() throws IOException {
        String yaml = YAML.replace(", last: [so_far]", "")
                .replace(
                        "so_far, logicalType: number",
                        "so_far, logicalType: number, customProperties: [{property: landfall.percent, value: fraction}]");
        Design design = PlainDesign.of(
                ContractReader.read("costs.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8)),
                new TreeMap<>(),
                List.of(new FilledSection(FilledSection.UNNAMED, List.of("Fuel"), FIGURES)));
        ConsolidatedBook book = new ConsolidatedBook(
                List.of(design), any -> Optional.of(Percent.FRACTION), (line, column) -> false, "en");
        book.add("All", Design::texts, (line, column) -> Value.of(new BigDecimal("1.25")), false);

        assertThat(TestSheets.lines(book.finish("Costs", List.of()), 0)).endsWith("Fuel|1.25|125.0%");
    }

    @Test
    void aFileThatRepeatsALineLendsNoLayout() throws IOException {
        assertThat(design(sent(true, "North", FORM.replace("Tyres", "Fuel")), Optional.empty()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Отчёт за март 2026 г.                   | Отчёт за 1-й квартал 2026
            Бюджет на 2026 год за январь–март       | Бюджет на 2026 год за 1-й квартал 2026
            за период с 01.03.2026 по 31.03.2026    | за 1-й квартал 2026
            по состоянию на «31» марта 2026 года, т | за 1-й квартал 2026, т
            Период: 03.2026                         | Период: 1-й квартал 2026
            Форма 2 за ________ 20__ г.             | Форма 2 за 1-й квартал 2026
            for the month ended March 31, 2026      | за 1-й квартал 2026
            приказ от 5 мая 2020 г.                 | приказ от 5 мая 2020 г.
            """)
    void replacesThePeriodOfATitle(String title, String expected) {
        assertThat(PeriodText.filled(PeriodText.masked(title, false), PeriodText.of(QUARTER), "ru"))
                .isEqualTo(expected);
    }

    @Test
    void readsTheTitleOfAnOdsWithoutItsComments() throws IOException {
        ByteArrayOutputStream ods = new ByteArrayOutputStream();
        try (ZipOutputStream parts = new ZipOutputStream(ods)) {
            parts.putNextEntry(new ZipEntry("content.xml"));
            parts.write("""
                    <content xmlns:table="t"><table><table-row table:number-rows-repeated="2"/>
                    <table-row><table-cell><annotation><p>Lee</p></annotation><p>Costs</p></table-cell></table-row>
                    <table-row><table-cell><p>Item</p></table-cell></table-row></table></content>
                    """.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(PlainTitles.ofOds(ods.toByteArray(), TABLE)).isEqualTo(Map.of(new CellAddress("A3"), "Costs"));
    }

    private static SentForm sent(boolean isXlsx, String sender, String lines) throws IOException {
        Workbook workbook = WorkbookFactory.create(isXlsx);
        TestSheets.sheet(workbook, "777");
        Sheet sheet = TestSheets.sheet(workbook, lines);
        return new SentForm(CONTRACT, sender, QUARTER.last(), TABLE, Optional.of(sheet), Sheets.texts(sheet));
    }

    private Optional<Design> design(SentForm lender, Optional<SentForm> other) {
        List<SentBook> all = Stream.concat(Stream.of(lender), other.stream())
                .map(form -> new SentBook(List.of(form)))
                .toList();
        FilledSection section =
                new FilledSection(FilledSection.UNNAMED, List.of("Fuel", "Tyres", "All", "Share"), FIGURES);
        return new LentLayout(all.get(0), all, List.of(section))
                .designs(this::total)
                .findFirst();
    }

    private byte[] report(SentForm lender, Optional<SentForm> other) throws IOException {
        Design design = design(lender, other).orElseThrow();
        new Heads(QUARTER, 1, "0"::equals).fit(design);
        SheetTexts texts = new SheetTexts(design, CONTRACT, Optional.of(QUARTER), Optional.empty(), "en");
        ConsolidatedBook book =
                new ConsolidatedBook(List.of(design), any -> Optional.empty(), (line, column) -> false, "en");
        book.add("All", any -> texts.ofAll(), this::total, false);
        book.add("=1+1/[x]", any -> texts.of("=1+1/[x]"), this::total, false);
        return book.finish("Costs", List.of());
    }

    private Value total(String line, String column) {
        List<Integer> figures = totals.get(line);
        return figures == null
                ? new Value.Missing(Message.text("not added"))
                : Value.of(BigDecimal.valueOf(figures.get(Integer.parseInt(column))));
    }
}
