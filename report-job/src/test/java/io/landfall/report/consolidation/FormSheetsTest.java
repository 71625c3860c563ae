package io.landfall.report.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.servers.OfficeSchemas;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import javax.imageio.ImageIO;
import org.apache.poi.ss.usermodel.BorderStyle;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.ClientAnchor;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A form with two sections comes back whole, with the lines of all its versions. The senders' own figures are 777. */
class FormSheetsTest {
    private static final DatasetContract CONTRACT =
            ContractReader.read("staff.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: staff
            name: Staff
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string}
                  - {name: code, logicalType: string}
                  - {name: heads, logicalType: number}
                  - {name: pay, logicalType: number}
                  - {name: moved, logicalType: number}
                  - {name: day, logicalType: date, customProperties: [{property: landfall.fromTitle, value: for}]}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.overview, value: {time: day, sums: [heads, pay, moved]}}
              - property: landfall.fixedForm
                value:
                  by: [item, code]
                  lines: ["All, 01", "Clerks, 02", "Workers, 03", "Opening, 10", "Hired, 11", "Closing, 12"]
              - {property: landfall.formVersions, value: [{line: "Hired, 11", names: ["Taken on, 11"]}]}
              - property: landfall.formSections
                value:
                  - name: 1. Pay
                    headers: {item: Category, code: Code, heads: Persons, pay: Pay}
                    lines: ["All, 01", "Clerks, 02", "Workers, 03"]
                  - name: 2. Movement
                    headers: {item: Event, code: Code, moved: Moved}
                    lines: ["Opening, 10", "Hired, 11", "Closing, 12"]
            """.getBytes(StandardCharsets.UTF_8));
    private static final Days QUARTER = new Days(LocalDate.of(2026, 1, 1), LocalDate.of(2026, 3, 31));
    private static final String TITLE = "Staff of %s for March 2026\n";
    private static final String PAY = """
            1. Pay
            Category|Code|Persons|Pay|Mean
            All|01|=SUM(C5:C6)|=SUM(D5:D6)|=D4/C4
            Clerks|02|777|777|=D5/C5
            Workers|03|777|777|=D6/C6
            """;
    private static final String MOVEMENT = """
            2. Movement
            Event|Code|Moved
            Opening|10|777
            Hired|11|777
            Closing|12|=C%d+C%d
            Director ____|Ann Lee
            """;
    private static final int[] PAY_FIELDS = {0, 1, 2, 3, -1};
    private static final int[] MOVEMENT_FIELDS = {0, 1, 4};

    private final List<String> payLines = new ArrayList<>(List.of("All, 01", "Clerks, 02", "Workers, 03"));
    private final List<String> movementLines = new ArrayList<>(List.of("Opening, 10", "Hired, 11", "Closing, 12"));
    private final Map<String, List<Integer>> totals = new HashMap<>(Map.of(
            "All, 01", List.of(5, 90),
            "Clerks, 02", List.of(2, 30),
            "Workers, 03", List.of(3, 60),
            "Opening, 10", List.of(4),
            "Hired, 11", List.of(2),
            "Closing, 12", List.of(6)));

    @ParameterizedTest
    @CsvSource({"true,5.01,false", "true,6,true", "false,5.01,true"})
    void theRoundingOfMeansIsNoDoubt(boolean areMeans, BigDecimal all, boolean isInDoubt) throws IOException {
        List<Design> designs = new LentLayout(stacked(true, "North"), List.of(), sections())
                .designs(this::total)
                .toList();
        ConsolidatedBook book =
                new ConsolidatedBook(designs, any -> Optional.empty(), (line, column) -> areMeans, "en");
        book.add(
                "All",
                Design::texts,
                (line, column) -> (line + column).equals("All, 010") ? Value.of(all) : total(line, column),
                false);

        assertThat(TestSheets.lines(book.finish("Staff", List.of()), 0).stream()
                        .anyMatch(line -> line.contains("in doubt")))
                .isEqualTo(isInDoubt);
    }

    @Test
    void stackedSectionsHaveTheirOwnHeadersAndFormulas() throws IOException {
        byte[] report = report(stacked(true, "North"), stacked(true, "South"));

        assertThat(names(report)).containsExactly("All", "A sender whose name fills a tab", "Notes");
        assertThat(TestSheets.lines(report, 0))
                .containsExactly(
                        "Staff of consolidated for Q1 2026",
                        "1. Pay",
                        "Category|Code|Persons|Pay|Mean",
                        "All|01|5=SUM(C5:C6)|90=SUM(D5:D6)|18=D4/C4",
                        "Clerks|02|2|30|15=D5/C5",
                        "Workers|03|3|60|20=D6/C6",
                        "2. Movement",
                        "Event|Code|Moved",
                        "Opening|10|4",
                        "Hired|11|2",
                        "Closing|12|6=C9+C10",
                        "Director ____");
    }

    @Test
    void findsTheLinesBesideALabelThatIsMergedDown() throws IOException {
        payLines.set(2, "Clerks, 03");
        totals.put("Clerks, 03", List.of(3, 60));
        Sheet sheet = TestSheets.sheet(
                WorkbookFactory.create(true),
                TITLE.formatted("North") + PAY.replace("Workers", "") + MOVEMENT.formatted(9, 10));
        sheet.addMergedRegion(CellRangeAddress.valueOf("A5:A6"));
        SentBook sent = new SentBook(
                List.of(table("North", sheet, 1, 6, 3, PAY_FIELDS), table("North", sheet, 7, 12, 8, MOVEMENT_FIELDS)));

        assertThat(TestSheets.lines(report(sent), 0))
                .containsSequence("Clerks|02|2|30|15=D5/C5", "|03|3|60|20=D6/C6", "2. Movement");
    }

    @Test
    void findsALineByItsOtherName() throws IOException {
        SentBook lender = stacked(true, "North");
        lender.tables().get(1).texts().put(new CellAddress("A10"), "Taken on");

        assertThat(TestSheets.lines(report(lender), 0))
                .containsSequence("Opening|10|4", "Taken on|11|2", "Closing|12|6=C9+C10");
    }

    @Test
    void aCutNameOfASheetKeepsTheSendersNumber() throws IOException {
        SentBook lender = onSheets("North");
        List<Design> designs = new LentLayout(lender, List.of(lender), sections())
                .designs(this::total)
                .toList();
        ConsolidatedBook book = new ConsolidatedBook(designs, any -> Optional.empty(), (line, column) -> false, "en");

        book.add("Городская детская больница № 1", any -> Map.of(), this::total, false);
        book.add("Городская детская больница № 17", any -> Map.of(), this::total, false);

        assertThat(names(book.finish("Staff", List.of())))
                .anyMatch(name -> name.matches("Городская детская.*…№ 1, .+"))
                .anyMatch(name -> name.matches("Городская детская.*…№ 17, .+"));
    }

    @Test
    void keepsBordersThatLackTheirFlag() throws IOException {
        try (XSSFWorkbook source = new XSSFWorkbook();
                XSSFWorkbook target = new XSSFWorkbook()) {
            XSSFCellStyle style = source.createCellStyle();
            style.setBorderTop(BorderStyle.THIN);
            style.getCoreXf().unsetApplyBorder();

            assertThat(new Styles(source, target).like(style).getBorderTop()).isEqualTo(BorderStyle.THIN);
        }
    }

    @Test
    void eachSenderHasAllSheetsAndTheTitlePage() throws IOException {
        byte[] report = report(onSheets("North"), onSheets("South"));

        assertThat(names(report))
                .containsExactly(
                        "All, Cover",
                        "All, Pay",
                        "All, Movement",
                        "A sender whose name fill, Cover",
                        "A sender whose name fills, Pay",
                        "A sender whose name f, Movement",
                        "Notes");
        assertThat(TestSheets.lines(report, 0)).containsExactly("Staff of consolidated for Q1 2026", "Contact:");
        assertThat(TestSheets.lines(report, 1)).endsWith("Workers|03|3|60|20=D6/C6");
        assertThat(TestSheets.lines(report, 5))
                .containsExactly(
                        "Staff of East for Q1 2026",
                        "2. Movement",
                        "Event|Code|Moved",
                        "Opening|10|4",
                        "Hired|11|2",
                        "Closing|12|6=C4+C5",
                        "Director ____");
    }

    @Test
    void aSectionThatNoFileLendsIsAPlainTable() throws IOException {
        byte[] report = report(new SentBook(onSheets("North").tables().subList(0, 1)));

        assertThat(TestSheets.lines(report, 1))
                .containsExactly(
                        "Staff",
                        "for Q1 2026",
                        "2. Movement",
                        "Event, Code|Moved",
                        "Opening, 10|4",
                        "Hired, 11|2",
                        "Closing, 12|6");
    }

    @Test
    void thePlainFormHasATableForEachSection() throws IOException {
        ConsolidatedBook book = new ConsolidatedBook(
                List.of(PlainDesign.of(CONTRACT, new TreeMap<>(), sections())),
                any -> Optional.empty(),
                (line, column) -> false,
                "en");
        book.add("All", Design::texts, this::total, false);

        assertThat(TestSheets.lines(book.finish("Staff", List.of()), 0))
                .startsWith("Staff", "1. Pay", "Category, Code|Persons|Pay", "All, 01|5|90")
                .containsSequence("Workers, 03|3|60", "2. Movement", "Event, Code|Moved", "Opening, 10|4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void insertsTheLinesOfOtherVersions(boolean isXlsx) throws IOException {
        payLines.add(2, "Pupils, unpaid or paid");
        payLines.add("Trainees, 4");
        movementLines.add(2, "Left, 13");
        totals.putAll(Map.of(
                "Pupils, unpaid or paid", List.of(1, 4),
                "Trainees, 4", List.of(4, 16),
                "All, 01", List.of(10, 110),
                "Left, 13", List.of(1),
                "Closing, 12", List.of(5)));
        SentBook lender = stacked(isXlsx, "North");
        CellUtil.setCellStyleProperty(
                lender.first().sheet().orElseThrow().getRow(5).getCell(3), CellPropertyType.DATA_FORMAT, (short) 2);

        assertThat(TestSheets.lines(report(lender, stacked(true, "South")), 0))
                .endsWith(
                        "All|01|10=SUM(C5:C8)|110=SUM(D5:D8)|11=D4/C4",
                        "Clerks|02|2|30|15=D5/C5",
                        "Pupils, unpaid or paid||1|4|4=D6/C6",
                        "Workers|03|3|60.00|20=D7/C7",
                        "Trainees|04|4|16.00|4=D8/C8",
                        "2. Movement",
                        "Event|Code|Moved",
                        "Opening|10|4",
                        "Hired|11|2",
                        "Left|13|1",
                        "Closing|12|5=C11+C12-C13",
                        "Director ____");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            5 ; 90 ; All|01|5=SUM(C5,C7)|90=SUM(D5,D7)|18=D4/C4
            6 ; 96 ; All|01|6=SUM(C5:C7)|96=SUM(D5:D7)|16=D4/C4
            6 ; 60 ; All|01|6=SUM(C5:C7)|60|10=D4/C4
            """)
    void aSumHasAnInsertedLineIfTheSentTotalHasIt(int heads, int pay, String expected) throws IOException {
        payLines.add(2, "Typists, 21");
        totals.putAll(Map.of("Typists, 21", List.of(1, 6), "All, 01", List.of(heads, pay)));

        assertThat(TestSheets.lines(report(stacked(true, "North")), 0)).contains(expected);
    }

    @Test
    void aColumnWithoutATotalDoesNotDecideOnASum() throws IOException {
        payLines.add(1, "Typists, 31");
        payLines.add("Of which new, 32");
        totals.put("Of which new, 32", List.of(-1, 5));
        totals.putAll(Map.of("Typists, 31", List.of(1, 6), "All, 01", List.of(0, 96)));
        Design design = new LentLayout(stacked(true, "North"), List.of(), sections())
                .designs((line, column) ->
                        column.equals("1") || line.matches(".*3\\d") ? total(line, column) : Value.NONE)
                .findFirst()
                .orElseThrow();

        assertThat(design.grid().formula(new CellAddress("D4")).map(OwnFormula::text))
                .contains("SUM(D5:D7)");
    }

    @ParameterizedTest
    @CsvSource({"true,South,1", "false,South,1", "true,North,0"})
    void keepsOnlyAPictureThatAnotherSenderHasToo(boolean isXlsx, String otherSender, int kept) throws IOException {
        byte[] logo = png(3);

        byte[] report = report(stacked(isXlsx, "North", logo, png(4)), stacked(true, otherSender, logo, png(5)));

        try (Workbook book = WorkbookFactory.create(OfficeSchemas.valid(report))) {
            assertThat(book.getAllPictures()).hasSize(kept).allMatch(picture -> Arrays.equals(picture.getData(), logo));
            assertThat(SheetPicture.on(book.getSheetAt(1)))
                    .hasSize(kept)
                    .allMatch(picture -> picture.row() == 0 && picture.column() == 3 && picture.size().width > 0);
        }
        assertThat(TestSheets.lines(report, 1)).startsWith("Staff of East for Q1 2026");
    }

    private static byte[] png(int width) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, 2, BufferedImage.TYPE_INT_RGB), "png", bytes);
        return bytes.toByteArray();
    }

    private static SentBook stacked(boolean isXlsx, String sender, byte[]... pictures) throws IOException {
        Workbook workbook = WorkbookFactory.create(isXlsx);
        Sheet sheet = TestSheets.sheet(workbook, TITLE.formatted(sender) + PAY + MOVEMENT.formatted(9, 10));
        for (byte[] picture : pictures) {
            ClientAnchor at = workbook.getCreationHelper().createClientAnchor();
            at.setCol1(3);
            at.setCol2(4);
            at.setRow2(1);
            sheet.createDrawingPatriarch().createPicture(at, workbook.addPicture(picture, Workbook.PICTURE_TYPE_PNG));
        }
        return new SentBook(
                List.of(table(sender, sheet, 1, 6, 3, PAY_FIELDS), table(sender, sheet, 7, 12, 8, MOVEMENT_FIELDS)));
    }

    private static SentBook onSheets(String sender) throws IOException {
        Workbook workbook = WorkbookFactory.create(true);
        String title = TITLE.formatted(sender);
        TestSheets.sheet(workbook, title + "Contact: 777");
        Sheet pay = TestSheets.sheet(workbook, title + PAY);
        Sheet movement = TestSheets.sheet(workbook, title + MOVEMENT.formatted(4, 5));
        TestSheets.sheet(workbook, "Ask Lee");
        List<String> names = List.of("Cover", "Pay", "Movement", "Notes of " + sender);
        names.forEach(name -> workbook.setSheetName(names.indexOf(name), name));
        return new SentBook(
                List.of(table(sender, pay, 1, 6, 3, PAY_FIELDS), table(sender, movement, 1, 7, 3, MOVEMENT_FIELDS)));
    }

    private static SentForm table(String sender, Sheet sheet, int first, int last, int header, int[] fields) {
        Table table = new Table(
                0,
                new Syntax(Syntax.Kind.SHEET, "", List.of(first, last), sheet.getSheetName(), List.of()),
                new Lines(header, 1, header + 1, "", List.of()),
                Fields.of(fields),
                Map.of(),
                Optional.empty(),
                false);
        return new SentForm(CONTRACT, sender, QUARTER.last(), table, Optional.of(sheet), Sheets.texts(sheet));
    }

    private List<FilledSection> sections() {
        List<FormSection> declared = CONTRACT.get(ContractKeys.FORM_SECTIONS).all();
        return List.of(
                new FilledSection(declared.get(0), payLines, new TreeMap<>(Map.of("heads", "0", "pay", "1"))),
                new FilledSection(declared.get(1), movementLines, Map.of("moved", "0")));
    }

    private byte[] report(SentBook... sent) throws IOException {
        LentLayout layout = new LentLayout(sent[0], List.of(sent), sections());
        List<Design> designs = new ArrayList<>(layout.designs(this::total).toList());
        if (!layout.lacking().isEmpty()) {
            designs.add(PlainDesign.of(CONTRACT, new TreeMap<>(), layout.lacking()));
        }
        Function<Design, SheetTexts> texts =
                design -> new SheetTexts(design, CONTRACT, Optional.of(QUARTER), Optional.empty(), "en");
        ConsolidatedBook book = new ConsolidatedBook(designs, any -> Optional.empty(), (line, column) -> false, "en");
        book.add("All", design -> texts.apply(design).ofAll(), this::total, false);
        book.add(
                "A sender whose name fills a tab and more",
                design -> texts.apply(design).of("East"),
                this::total,
                false);
        return book.finish("Staff", List.of());
    }

    private Value total(String line, String column) {
        return Value.of(BigDecimal.valueOf(totals.getOrDefault(line, List.of()).get(Integer.parseInt(column))));
    }

    private static List<String> names(byte[] report) throws IOException {
        List<String> names = new ArrayList<>();
        try (Workbook book = WorkbookFactory.create(OfficeSchemas.valid(report))) {
            book.forEach(sheet -> names.add(sheet.getSheetName()));
        }
        return names;
    }
}
