package io.landfall.report.excel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.LocalText;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.pdf.TestOffice;
import io.landfall.report.query.FormRemarks;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.Results;
import io.landfall.report.template.Formats;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.SheetConditionalFormatting;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xddf.usermodel.chart.AxisPosition;
import org.apache.poi.xddf.usermodel.chart.ChartTypes;
import org.apache.poi.xddf.usermodel.chart.XDDFChartData;
import org.apache.poi.xddf.usermodel.chart.XDDFDataSourcesFactory;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFChart;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFName;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExcelReportTest {
    private static final String FORMULA = "=1+1 _x0041_ {{items.name}} R&D";
    private static final LocalDate DAY = LocalDate.of(2026, 3, 14);
    private static final Map<String, ResultTable> RESULTS = Map.of(
            "shops", table("shop", RowFactory.create("North"), RowFactory.create("South")),
            "items",
                    table(
                            "shop name amount",
                            RowFactory.create("North", "tea", 10),
                            RowFactory.create("North", "rice", 30),
                            RowFactory.create("South", "salt", 60)),
            "wordy", table("text", RowFactory.create("Q&A ".repeat(80))),
            "none", table("amount"),
            "forty",
                    table(
                            "n",
                            IntStream.rangeClosed(1, 40)
                                    .mapToObj(n -> RowFactory.create(n))
                                    .toArray(Row[]::new)),
            "many",
                    table(
                            "n",
                            IntStream.rangeClosed(1, 300)
                                    .mapToObj(n -> RowFactory.create(n))
                                    .toArray(Row[]::new)),
            "one",
                    table(
                            "text day clock third code zeros missing",
                            RowFactory.create(
                                    FORMULA, DAY, LocalTime.of(18, 0), 1 / 3.0, 12_345_678_901_234_567L, "007", null)));

    @TempDir
    private Path folder;

    private final XSSFWorkbook template = new XSSFWorkbook();
    private final XSSFSheet sheet = template.createSheet("Q1's data");

    @Test
    void formulasFollowRepeatedRows() throws IOException {
        write(
                sheet,
                "No.|=2",
                "=SUM(A1)+1|{{items.amount}}|=B2*B1|=SUM(B$2:B2)|=B2/B3|=B2/SUM($B$2:$B$2)",
                "Total|=SUM(B2)|=SUMPRODUCT(A2:A2,B2:B2)|=\"B3 \"&LOG10(B3)");
        write(template.createSheet("Cover"), "='Q1''s data'!B3+MAX('Q1''s data'!C2:C2)");
        sheet.setArrayFormula("SUM(B2:B2*C2:C2)", CellRangeAddress.valueOf("E3"));
        XSSFWorkbook filled = filled();

        assertThat(lines(filled.getSheetAt(0)))
                .containsExactly(
                        "No.|2",
                        "1|10|20|10|0.1|0.1",
                        "2|30|60|40|0.3|0.3",
                        "3|60|120|100|0.6|0.6",
                        "Total|100|250|B3 2|9200");
        assertThat(filled.getSheetAt(0).getRow(4).getCell(1).getCellFormula()).isEqualTo("SUM(B2:B4)");
        assertThat(lines(filled.getSheet("Cover"))).containsExactly("220");
    }

    @Test
    void totalsCountNeitherSubtotalsNorItemsTwice() throws IOException {
        write(
                sheet,
                "{{#shops}}",
                "{{items.name}}|{{items.amount}}",
                "{{shops.shop}}|=SUM(B2:B2)",
                "{{/shops}}",
                "=SUM(B3:B3)|=SUM(B2:B2)|=AVERAGE(B3)");
        assertThat(lines(filled().getSheetAt(0)))
                .containsExactly("tea|10", "rice|30", "North|40", "salt|60", "South|60", "100|100|50");
    }

    @Test
    void conditionalAndRunningSumsSkipTheRowsBetween() throws IOException {
        write(
                sheet,
                "{{#shops}}{{items.shop}}|{{items.amount}}",
                "{{shops.shop}}|=SUM(B1:B1)|=SUM(B$2:B2)|{{/shops}}",
                "=2*SUMIF(A1:A1,\"North\",B1:B1)|=COUNTIF(B1:B1,\">\"&MIN(B1:B1,20))|=SUMPRODUCT(B1:B1,B1:B1)"
                        + "|=SUMIFS(B1:B1,A1:A1,\"North\",B1:B1,\">10\")|=VLOOKUP(\"South\",A1:B1,2,FALSE)");

        assertThat(lines(filled().getSheetAt(0))).endsWith("South|60|100|", "80|2|4600|30|60");
    }

    @Test
    void aCriterionThatNoSubtotalMeetsKeepsItsWholeRange() throws IOException {
        write(
                sheet,
                "{{#many}}tea|{{many.n}}",
                "Total {{many.n}}|=B1|{{/many}}",
                "=SUMIF(A1:A1,\"tea\",B1:B1)|=2*AVERAGEIF(A1:A1,\"te*\",B1:B1)");

        assertThat(lines(filled().getSheetAt(0))).endsWith((300 * 301 / 2) + "|301");
    }

    @Test
    void aTypedLabelOfSubtotalsIsNotCounted() throws IOException {
        write(sheet, "{{#shops}}{{items.shop}}", "Subtotal|{{/shops}}", "=COUNTIF(A1:A1,\"<>South\")");

        assertThat(lines(filled().getSheetAt(0))).endsWith("2");
    }

    /** The items are North 10, North 30 and South 60. Each subtotal has the name of its shop. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVERAGEIF(A2:A2,A1,B2:B2) | 20
            AVERAGEIF(A2:A2,"<>South",B2:B2) | 20
            AVERAGEIF(B2:B2,">"&Limit) | 45
            AVERAGEIFS(B2:B2,A2:A2,A1,B2:B2,">"&Limit) | 30
            _xlfn.MAXIFS(B2:B2,A2:A2,A1) | 30
            _xlfn.MINIFS(B2:B2,B2:B2,">30") | 60
            COUNTIF(C2:C2,"<>"&A1)+10*COUNTBLANK(C2:C2) | 33
            LARGE(B2:B2,2)+RANK(10,B2:B2) | 33
            INDEX(A2:A2,MATCH(LARGE(B2:B2,1),B2:B2,0)) | South
            PERCENTRANK(B2:B2,30) | 0.5
            ROUND(TREND(B2:B2,,4),2) | 83.33
            MMULT(TRANSPOSE(B2:B2),B2:B2) | 4600
            _xlfn.TEXTJOIN("-",TRUE,B2:B2) | 10-30-60
            SUM(Amounts) | 100
            SUM(amounts,Limit)+COUNT(Amounts) | 113
            SUBTOTAL(9,Amounts) | 100
            SUM(Amount) | 100
            SUBTOTAL(9,Alias) | 100
            SUM(INDEX(A2:B2,0,2)) | 100
            SUM(OFFSET(A2:A2,0,1)) | 100
            LARGE(OFFSET(Shops,0,MATCH(10,A1:B1,0)-1,,1),2) | 30
            SUM(Beside)+LARGE(Beside,2) | 130
            SUM(OFFSET(B2,0,0,2,1)) | 40
            SUM(OFFSET(B2,0,0,5,1))/2 | 100
            SUM(B:B)/2 | 105
            SUM(B:B)/2000 | 0.105
            'SUM(B:B)||=A4/2' | '210||105'
            SUMIF(B:B,"<35") | 50
            SUMIF(B:B,40) | 40
            SUM(Areas) | 110
            SUM(WithSubtotals)/2 | 100
            SUM(OFFSET(A2:A3,0,1))/2 | 100
            2*Total | 202
            SUMIF(Shops,A1,Amounts) | 40
            SUMPRODUCT(Amounts,B2:B2) | 4600
            AVERAGEIF(Shops,A1,Amounts) | 20
            INDEX(Amounts,MATCH("South",Shops,0)) | 60
            """)
    void statisticsAndNamesSkipSubtotals(String formula, String value) throws IOException {
        writeGroups("", "=" + formula);

        assertThat(lines(filled().getSheetAt(0))).endsWith(value);
    }

    @Test
    @Tag("heavy")
    void libreOfficeSkipsSubtotalsTooAndPrintsNoExtract() throws IOException {
        LibreOffice office = TestOffice.office();
        writeGroups(
                "=MAX(0,Amounts*2)",
                "=AVERAGEIF(Shops,A1,C2:C2)|=SUMPRODUCT(B2:B2/COUNTIF(A2:A2,A2:A2))|=QUARTILE(Amounts,2)"
                        + "|=SUMPRODUCT(ISNUMBER(MATCH(Shops,A1:B1,0))*Amounts)|=SUMPRODUCT((Amounts>Limit)*ROW(Amounts))"
                        + "|=AVERAGEIF(A2:A2,A1,OFFSET(A2:A2,0,1))|=SUMPRODUCT(SUMIF(A2:A2,INDEX(A2:B2,0,1),B2:B2))"
                        + "|=SUMPRODUCT(MAX((Shops=A1)*ROW(Shops)))|=SUMPRODUCT(--(Beside>Limit))");
        sheet.setFitToPage(true);
        byte[] filled = report(saved(), Optional.of(office)).fill("", () -> FormRemarks.atEnd(List.of()));
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        office.print(Files.write(folder.resolve("filled.xlsx"), filled), "ru", pdf);

        assertThat(lines(new XSSFWorkbook(OfficeSchemas.valid(filled)).getSheetAt(0)))
                .contains("North|30|60")
                .endsWith("40|80|30|40|8|20|140|3|2");
        try (PDDocument printed = Loader.loadPDF(pdf.toByteArray())) {
            assertThat(printed.getNumberOfPages()).isEqualTo(1);
        }
    }

    @Test
    void aNameBesideAnOperatorMeansItsCellInTheSameRow() throws IOException {
        writeGroups("=Amounts/SUM(Amounts)|=IF(Shops=\"North\",MAX(25,Amounts*2),-Amounts)|=Shops&Amounts", "");

        assertThat(lines(filled().getSheetAt(0)))
                .contains("North|10|0.1|25|North10", "North|30|0.3|60|North30", "South|60|0.6|-60|South60");
    }

    @Test
    @Tag("heavy")
    void aRangeThatReachesAnOperatorStaysInItsRow() throws IOException {
        LibreOffice office = TestOffice.office();
        writeGroups(
                "=MAX(0,(Amounts)*2)|=MAX(0,2*INDEX(Amounts,0,1))|=MAX(0,Beside*2)"
                        + "|=LOOKUP(MAX(0,Amounts*2),{0,120})|=MAX(0,IF(Limit>0,Amounts,0)*2)",
                "");
        byte[] filled = report(saved(), Optional.of(office)).fill("", () -> FormRemarks.atEnd(List.of()));

        assertThat(lines(new XSSFWorkbook(OfficeSchemas.valid(filled)).getSheetAt(0)))
                .contains("South|60" + "|120".repeat(5));
    }

    @Test
    void subtotalReadsTheVisibleRowsSoThatItFollowsAFilter() throws IOException {
        write(sheet, "{{#forty}}{{forty.n}}", "=SUM(A1:A1)|{{/forty}}", "=SUBTOTAL(9,A1:A1)");
        XSSFWorkbook filled = filled();

        assertThat(lines(filled.getSheetAt(0))).endsWith("820");
        assertThat(filled.getNumberOfSheets()).isEqualTo(1);
    }

    @Test
    void refusesMoreArgumentsThanExcelReads() {
        write(sheet, "{{#many}}{{many.n}}", "=1", "=SUM(A1:A2)|{{/many}}", "=SUBTOTAL(9,A1:A2)");

        assertThatThrownBy(this::filled).hasMessageContainingAll("A4", "subtotals");
    }

    @Test
    void aCalculatedRangeOfAnotherSheetMayHaveSubtotalsThatAreSkipped() throws IOException {
        write(sheet, "=SUBTOTAL(9,OFFSET(Items!A1,0,0,5,1))");
        write(template.createSheet("Items"), "{{#shops}}{{items.amount}}", "=SUBTOTAL(9,A1:A1)|{{/shops}}");
        assertThat(lines(filled().getSheetAt(0))).containsExactly("100");

        write(sheet, "=SUM(OFFSET(Items!A1,0,0,5,1))");
        assertThatThrownBy(this::filled).hasMessageContainingAll("data!A1", "subtotals");
    }

    @Test
    void aNameOfASheetTakesPrecedence() throws IOException {
        writeGroups("", "=COUNT(Amounts)");
        XSSFSheet other = template.createSheet("Rows_1");
        XSSFName own = template.createName();
        own.setSheetIndex(1);
        own.setNameName("Amounts");
        own.setRefersToFormula("'Q1''s data'!$B$3:$B$3");
        write(other, "=COUNT(Amounts)|=SMALL(Amounts,1)");
        XSSFWorkbook filled = filled();

        assertThat(lines(filled.getSheetAt(0))).endsWith("3");
        assertThat(lines(filled.getSheetAt(1))).containsExactly("2|40");
    }

    @Test
    void skipsTheSubtotalsOfManyGroups() throws IOException {
        name("Amounts", "@$B$1:$B$1");
        write(
                sheet,
                "{{#many}}tea|{{many.n}}",
                "tea|=B1*2|=AVERAGE(B$2:B2)|{{/many}}",
                "tea|=SUMIF(A1:A1,A3,B1:B1)|=AVERAGEIF(A1:A1,A3,B1:B1)|=SUM(Amounts)|=AVERAGE(Amounts)");

        assertThat(lines(filled().getSheetAt(0))).contains("tea|200|101|").endsWith("tea|45150|150.5|45150|150.5");
    }

    @Test
    void aStatisticInASectionTakesOnlyItsRows() throws IOException {
        write(
                sheet,
                "{{#shops}}",
                "{{#items}}{{items.amount}}",
                "=A2/10|{{/items}}",
                "=SMALL(A2:A2,1)|least{{/shops}}");

        assertThat(lines(filled().getSheetAt(0))).contains("10|least", "60|least");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AVERAGEIF(A2:A2,A1,OFFSET(A2,0,1,4))",
                "SUM(Relative)",
                "SUM(Growing)",
                "SUM(B:B)",
                "SUMIF(A:A,A1,B:B)",
                "SUMIFS(B:B,A:A,A1,B:B,\">10\")",
                "SUMIF(Growing,\">0\")",
                "1+SUM(OFFSET(B2,0,0,ROWS(B2:B2),1))",
                "SUM(INDIRECT(\"B2:B\"&ROW()-2))",
                "SUM(B2:OFFSET(B4,-2,0))",
                "SUBTOTAL(9,OFFSET(A2:A2,0,1))"
            })
    void refusesAFunctionThatCannotSkipSubtotals(String formula) {
        writeGroups("", "=" + formula);

        assertThatThrownBy(this::filled).hasMessageContainingAll("A4", "subtotals");
    }

    @Test
    void leavesACriterionThatExcludesSubtotalsToLibreOffice() {
        write(sheet, "чай|{{items.amount}}", "Итого|=SUM(B1:B1)|=SUMIF(A:A,\"<>итог*\",B:B)");
        assertThatThrownBy(this::filled).hasMessageContaining("needs LibreOffice");
    }

    @Test
    void addsTheSubtotalsOfMoreGroupsThanAFunctionHasArguments() throws IOException {
        write(sheet, "{{#many}}{{many.n}}", "=A1*2|{{/many}}", "=SUM(A2)");
        assertThat(lines(filled().getSheetAt(0))).last().isEqualTo(Integer.toString(300 * 301));
    }

    @Test
    void hidesWhatHasNoRows() throws IOException {
        write(
                sheet,
                "{{none.amount}}",
                "{{?none}}",
                "=5",
                "{{/none}}",
                "=SUM(A1:A3)|{{^none}}empty{{/none}}|{{#shops}}{{shops.shop}};{{/shops}}");
        sheet.getRow(4).createCell(3).setCellValue("{{|none}}Tax {{none.amount}}");
        XSSFSheet filled = filled().getSheetAt(0);

        assertThat(lines(filled)).containsExactly("0|empty|North;South;|Tax –");
        assertThat(filled.getRow(0).getZeroHeight()).isTrue();
        assertThat(filled.isColumnHidden(3)).isTrue();
    }

    @Test
    void valuesKeepTheirTypesAndTextStaysText() throws IOException {
        write(
                sheet,
                "{{one.text}}|{{one.day}}|{{one.clock}}|{{one.third}}|{{one.code}}|{{one.zeros}}|{{one.missing}}|On {{one.day}}");
        sheet.getFooter().setLeft("{{one.text}}");
        XSSFSheet filled = filled().getSheetAt(0);
        XSSFRow row = filled.getRow(0);

        assertThat(row.getCell(0).getCellType()).isEqualTo(CellType.STRING);
        assertThat(row.getCell(0).getCellStyle().getQuotePrefixed()).isTrue();
        assertThat(row.getCell(1).getLocalDateTimeCellValue()).isEqualTo(DAY.atStartOfDay());
        assertThat(row.getCell(2).getNumericCellValue()).isEqualTo(0.75);
        assertThat(row.getCell(3).getNumericCellValue()).isEqualTo(1 / 3.0);
        assertThat(lines(filled).get(0))
                .startsWith(FORMULA + "|14.03.2026|18:00:00|")
                .endsWith("|12345678901234567|007||On 14.03.2026");
        assertThat(filled.getFooter().getLeft()).endsWith("R&&D");
    }

    @Test
    void shortensTheValuesOfAFooterToTheLengthThatExcelAllows() throws IOException {
        write(sheet, "{{items.name}}");
        sheet.getFooter().setLeft("{{wordy.text}}, {{one.day}}");
        sheet.getFooter().setRight("Page &P");
        sheet.getHeader().setCenter("{{#many}}{{many.n}}&&{{/many}}");
        XSSFSheet filled = filled().getSheetAt(0);

        assertThat(filled.getCTWorksheet().getHeaderFooter().getOddFooter())
                .hasSizeBetween(245, 255)
                .matches("&L(Q|&&|A| )+…, 14.03.2026&RPage &P");
        assertThat(filled.getCTWorksheet().getHeaderFooter().getOddHeader())
                .hasSizeBetween(245, 255)
                .matches("&C(\\d|&&)+…");
    }

    @Test
    void mergedCellsFormatsAndPrintSettingsMoveWithTheirRows() throws IOException {
        write(sheet, "Head", "{{items.name}}|{{items.amount}}", "|per piece", "Total");
        Stream.of("A2:A3", "B3:C3", "A4:C4").map(CellRangeAddress::valueOf).forEach(sheet::addMergedRegion);
        sheet.getRow(2).setHeightInPoints(33);
        CellUtil.setCellStyleProperty(
                sheet.getRow(1).getCell(1),
                CellPropertyType.DATA_FORMAT,
                template.createDataFormat().getFormat("0.00"));
        template.setPrintArea(0, "$A$1:$C$4");
        sheet.setRepeatingRows(CellRangeAddress.valueOf("1:1"));
        sheet.setRowBreak(3);
        sheet.getPrintSetup().setLandscape(true);
        SheetConditionalFormatting rules = sheet.getSheetConditionalFormatting();
        rules.addConditionalFormatting(
                new CellRangeAddress[] {CellRangeAddress.valueOf("B2")},
                rules.createConditionalFormattingRule("B2>$A$4"));
        sheet.createDrawingPatriarch()
                .createCellComment(new XSSFClientAnchor(0, 0, 0, 0, 0, 3, 2, 5))
                .setString("Sign here");
        XSSFSheet filled = filled().getSheetAt(0);

        assertThat(lines(filled)).endsWith("salt|60.00", "|per piece", "Total");
        assertThat(filled.getMergedRegions())
                .extracting(cells -> cells.formatAsString())
                .containsExactly("A2:A3", "A4:A5", "A6:A7", "B3:C3", "B5:C5", "B7:C7", "A8:C8");
        assertThat(filled.getRow(6).getHeightInPoints()).isEqualTo(33);
        assertThat(filled.getWorkbook().getPrintArea(0)).endsWith("!$A$1:$C$8");
        assertThat(filled.getRepeatingRows().formatAsString()).isEqualTo("1:1");
        assertThat(filled.getRowBreaks()).containsExactly(7);
        assertThat(filled.getPrintSetup().getLandscape()).isTrue();
        assertThat(filled.getCTWorksheet().xmlText()).contains("sqref=\"B2 B4 B6\"", "$A$8");
        assertThat(filled.getCellComments()).containsOnlyKeys(new CellAddress("A8"));
    }

    @Test
    void tablesAndChartsOfExcelGrowAndThoseOfTheFormAreDrawn() throws IOException {
        write(sheet, "Name|Amount", "{{items.name}}|{{items.amount}}", "{{chart.amounts}}");
        sheet.createTable(new AreaReference("A1:B2", SpreadsheetVersion.EXCEL2007));
        XSSFChart chart = sheet.createDrawingPatriarch().createChart(new XSSFClientAnchor(0, 0, 0, 0, 0, 4, 5, 14));
        XDDFChartData data = chart.createData(
                ChartTypes.BAR,
                chart.createCategoryAxis(AxisPosition.BOTTOM),
                chart.createValueAxis(AxisPosition.LEFT));
        data.addSeries(
                        XDDFDataSourcesFactory.fromStringCellRange(sheet, CellRangeAddress.valueOf("A2")),
                        XDDFDataSourcesFactory.fromNumericCellRange(sheet, CellRangeAddress.valueOf("B2")))
                .setTitle("Amount");
        chart.plot(data);
        XSSFSheet filled = filled().getSheetAt(0);

        assertThat(filled.getTables().get(0).getCTTable().getRef()).isEqualTo("A1:B4");
        assertThat(filled.getDrawingPatriarch().getCharts().get(0).getCTChart().xmlText())
                .contains("$B$2:$B$4")
                .doesNotContain("{{");
        assertThat(filled.getDrawingPatriarch().getCTDrawing().getTwoCellAnchorList())
                .extracting(anchor -> anchor.getFrom().getRow())
                .containsExactly(6, 4);
        assertThat(filled.getWorkbook().getAllPictures()).hasSize(1);
    }

    @Test
    void remarksArePrintedAndTheSameResultsGiveTheSameBytes() throws IOException {
        write(sheet, "{{items.name}}");
        template.setPrintArea(0, "$A$1:$C$1");
        ExcelReport report = report(saved(), Optional.empty());
        byte[] bytes = report.fill("Title", () -> FormRemarks.atEnd(List.of("Not counted: 3 rows")));
        XSSFWorkbook filled = new XSSFWorkbook(OfficeSchemas.valid(bytes));

        assertThat(lines(filled.getSheetAt(0))).endsWith("salt", "Not counted: 3 rows");
        assertThat(filled.getPrintArea(0)).endsWith("$A$1:$C$4");
        assertThat(report.fill("Title", () -> FormRemarks.atEnd(List.of("Not counted: 3 rows"))))
                .isEqualTo(bytes);
    }

    @Test
    void namesTheMistakesOfATemplate() throws IOException {
        write(sheet, "{{items.name}}", "=INFO(\"system\")");
        assertThatThrownBy(this::filled).hasMessageContainingAll("Q1's data!A2", "INFO", "in a query");

        write(sheet, "{{#shops}}", "{{items.nam}}");
        assertThatThrownBy(this::filled).hasMessageContaining("{{#shops}} has no end");
        assertThat(ExcelTemplate.problems(
                        saved(), query -> new GivenResults().result(query).columns(), new GivenResults()::chart))
                .containsExactly(
                        "template.xlsx, Q1's data: {{items.nam}}: items has no column nam; it has shop, name, amount",
                        "template.xlsx, Q1's data: {{#shops}} has no end");
        for (Path other : List.of(
                Files.writeString(folder.resolve("text.xlsx"), "no zip"),
                Path.of("../reports/data-quality/template.docx"))) {
            assertThatThrownBy(() -> report(other, Optional.empty()).fill("", () -> FormRemarks.atEnd(List.of())))
                    .hasMessageContaining("is no Excel workbook");
        }
    }

    private void writeGroups(String besideItem, String totals) {
        name("Shops", "@$A$2:$A$2");
        name("Amounts", "@$B$2:$B$2");
        name("Amount", "@$B$2");
        name("WithSubtotals", "@$B$2:$B$3");
        name("Relative", "@B$2:B$2");
        name("Limit", "@$B$1");
        name("Beside", "OFFSET(@$A$2:$A$2,0,1)");
        name("Growing", "OFFSET(@$B$2,0,0,COUNT(@$B$2:$B$3),1)");
        name("Areas", "@$B$2:$B$2,@$B$1");
        name("Alias", "Amounts");
        name("Total", "SUM(@$B$2:$B$2)+1");
        write(
                sheet,
                "North|=10",
                "{{#shops}}{{items.shop}}|{{items.amount}}|" + besideItem,
                "{{shops.shop}}|=SUM(B2:B2)|{{/shops}}",
                totals);
    }

    private void name(String name, String formula) {
        XSSFName defined = template.createName();
        defined.setNameName(name);
        defined.setRefersToFormula(formula.replace("@", "'Q1''s data'!"));
    }

    private static void write(XSSFSheet sheet, String... rows) {
        for (int row = 0; row < rows.length; row++) {
            XSSFRow line = sheet.createRow(row);
            for (String text : rows[row].split("\\|", -1)) {
                XSSFCell cell = line.createCell(line.getPhysicalNumberOfCells());
                if (text.startsWith("=")) {
                    cell.setCellFormula(text.substring(1));
                } else {
                    cell.setCellValue(text);
                }
            }
        }
    }

    /** As a viewer that does not calculate shows them. */
    private static List<String> lines(XSSFSheet sheet) {
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        return IntStream.rangeClosed(0, sheet.getLastRowNum())
                .mapToObj(row -> TemplateRow.cells(sheet.getRow(row)).stream()
                        .map(shown::formatCellValue)
                        .collect(Collectors.joining("|")))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private Path saved() throws IOException {
        Path path = folder.resolve("template.xlsx");
        try (OutputStream target = Files.newOutputStream(path)) {
            template.write(target);
        }
        return path;
    }

    private XSSFWorkbook filled() throws IOException {
        return new XSSFWorkbook(OfficeSchemas.valid(
                report(saved(), Optional.empty()).fill("Title", () -> FormRemarks.atEnd(List.of()))));
    }

    private static ExcelReport report(Path template, Optional<LibreOffice> office) {
        return new ExcelReport(template, new GivenResults(), new Formats("ru", Map.of()), "ru", office);
    }

    private static ResultTable table(String columns, Row... rows) {
        return new ResultTable("", List.of(columns.split(" ", -1)), List.of(rows));
    }

    private static final class GivenResults implements Results {
        @Override
        public ResultTable result(String name) {
            return Objects.requireNonNull(RESULTS.get(name), name);
        }

        @Override
        public ChartFile chart(String name) {
            LocalText none = new LocalText(Map.of());
            return new ChartFile(
                    ChartFile.Kind.COLUMNS,
                    "items",
                    "name",
                    List.of("amount"),
                    Map.of(),
                    "",
                    "",
                    none,
                    none,
                    "",
                    "",
                    false,
                    false,
                    3);
        }
    }
}
