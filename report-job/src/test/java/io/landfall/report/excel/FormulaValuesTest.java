package io.landfall.report.excel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.form.ChartFile;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFName;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFTable;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.spark.sql.RowFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTCellFormula;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STCellFormulaType;

class FormulaValuesTest {
    private static final Path CASES = Path.of("src/test/resources/io/landfall/report/excel/formulas.txt");
    private static final List<String> COLUMNS = List.of("item", "day", "cost", "pieces");

    /** The index of the first formula's row in the template, and in the report. */
    private static final int FIRST = 3;

    private static final int FIRST_FILLED = 6;

    @TempDir
    private Path folder;

    private record Case(boolean needsOffice, String formula, String value) {}

    @Test
    @Tag("heavy")
    void withLibreOfficeTheWorkbookAndItsPdfHaveAllValues() throws IOException {
        LibreOffice office = TestOffice.office();
        List<Case> cases = new ArrayList<>(cases());
        cases.add(new Case(false, "OFFSET(B1,ROW()-2,0)*2", "44")); // ordinary, but uses a value of LibreOffice
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        office.prepare();
        byte[] filled = report(cases, Optional.of(office)).fill("", () -> FormRemarks.atEnd(List.of()));
        assertValues(filled, cases);
        office.print(Files.write(folder.resolve("filled.xlsx"), filled), "ru", pdf);
        try (PDDocument printed = Loader.loadPDF(pdf.toByteArray())) {
            PDFTextStripper text = new PDFTextStripper();
            text.setSortByPosition(true);
            assertThat(text.getText(printed).replaceAll("\\h", "").lines())
                    .containsAll(IntStream.range(0, cases.size())
                            .filter(i -> !cases.get(i).value().matches("TRUE|#.*")) // depend on language packs
                            .mapToObj(i -> i + ": " + cases.get(i).value().replaceAll("^(\\d+)\\.(\\d\\d?)$", "$1,$2"))
                            .map(line -> line.replace(" ", ""))
                            .toList());
        }
    }

    @Test
    void ordinaryFormulasNeedNoLibreOffice() throws IOException {
        List<Case> cases = cases().stream().filter(one -> !one.needsOffice()).toList();
        ExcelReport report = report(cases, Optional.empty());

        assertValues(report.fill("", () -> FormRemarks.atEnd(List.of())), cases);
        assertThat(report.warning().orElseThrow().in("en"))
                .contains("may need LibreOffice Calc for the formulas in "
                        + cells(cases, one -> one.formula().matches(".*(Гайка\\*|TEXTJOIN).*")) + ";");
    }

    @Test
    void fixedNeedsNoLibreOfficeInEnglish() throws IOException {
        List<Case> cases = List.of(
                new Case(false, "FIXED(C2*100,1)", "4,050.0"),
                new Case(false, "FIXED(2.675)", "2.68"),
                new Case(false, "FIXED(-1250,-2,TRUE)", "-1300"));

        assertValues(report(cases, Optional.empty(), "en").fill("", () -> FormRemarks.atEnd(List.of())), cases);
    }

    @Test
    void withoutLibreOfficeTheOthersAreRefusedWithTheirCells() throws IOException {
        List<Case> cases = cases();
        assertThatThrownBy(() -> report(cases, Optional.empty()).fill("", () -> FormRemarks.atEnd(List.of())))
                .hasMessageContaining("formulas in " + cells(cases, Case::needsOffice) + "; install it");
    }

    @Test
    void refusesACircularReference() {
        assertRefusesACircle(Optional.empty());
    }

    @Test
    @Tag("heavy")
    void refusesACircularReferenceWithLibreOfficeToo() {
        assertRefusesACircle(Optional.of(TestOffice.office()));
    }

    private void assertRefusesACircle(Optional<LibreOffice> office) {
        List<Case> circle = List.of(new Case(false, "SUM(B4:B5)+1", ""), new Case(false, "2*3", ""));
        assertThatThrownBy(() -> report(circle, office).fill("", () -> FormRemarks.atEnd(List.of())))
                .hasMessageContainingAll("Form!B4", "circular reference");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "IFERROR(_xlfn.WEBSERVICE(A2),0)",
                "DDE(A2,A2,A2)",
                "DATEDIF(INDIRECT(A2),B2,\"d\")",
                "[1]Prices!A1",
                "'[1]Old prices'!A1",
                "CELL(\"filename\")",
                "Linked*2"
            })
    void refusesWhatCouldReadOutsideTheWorkbook(String formula) {
        assertThatThrownBy(() -> report(List.of(new Case(true, formula, "")), Optional.empty())
                        .fill("", () -> FormRemarks.atEnd(List.of())))
                .hasMessageContaining("Form!B4 could read something outside the workbook");
    }

    private static String cells(List<Case> cases, Predicate<Case> wanted) {
        return IntStream.range(0, cases.size())
                .filter(i -> wanted.test(cases.get(i)))
                .mapToObj(i -> "Form!B" + (FIRST + i + 1))
                .collect(Collectors.joining(", "));
    }

    private static void assertValues(byte[] filled, List<Case> cases) throws IOException {
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(filled))) {
            XSSFSheet sheet = workbook.getSheetAt(0);
            List<Case> found = new ArrayList<>();
            for (Case one : cases) {
                XSSFCell cell = sheet.getRow(FIRST_FILLED + found.size()).getCell(1);
                assertThat(cell.getCellFormula())
                        .isEqualTo(withoutBraces(one.formula())
                                .replaceAll("(:[A-D])2", "$15")
                                .replace("B4", "B7"));
                found.add(new Case(
                        one.needsOffice(),
                        one.formula(),
                        shown.formatCellValue(cell).replaceAll("\\h", " ")));
            }
            assertThat(found).containsExactlyElementsOf(cases);
            assertThat(sheet.getRow(FIRST_FILLED - 1).getCell(2).getNumericCellValue())
                    .as("the table's total")
                    .isEqualTo(16_240);
            assertThat(workbook.getAllNames()).hasSize(2);
            assertThat(workbook.getForceFormulaRecalculation()).isTrue();
        }
    }

    private static String withoutBraces(String formula) {
        return formula.replaceAll("^\\{|}$", "");
    }

    private static List<Case> cases() throws IOException {
        return Files.readAllLines(CASES).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ", -1))
                .map(parts -> new Case(parts[0].equals("office"), parts[1], parts[2]))
                .toList();
    }

    private ExcelReport report(List<Case> cases, Optional<LibreOffice> office) throws IOException {
        return report(cases, office, "ru");
    }

    private ExcelReport report(List<Case> cases, Optional<LibreOffice> office, String language) throws IOException {
        Path path = folder.resolve("template.xlsx");
        try (XSSFWorkbook template = new XSSFWorkbook();
                OutputStream target = Files.newOutputStream(path)) {
            XSSFSheet sheet = table(template);
            for (int i = 0; i < cases.size(); i++) {
                XSSFRow row = sheet.createRow(FIRST + i);
                row.createCell(0).setCellValue(i + ":");
                CTCellFormula formula = row.createCell(1).getCTCell().addNewF();
                formula.setStringValue(withoutBraces(cases.get(i).formula()));
                if (cases.get(i).formula().startsWith("{")) {
                    formula.setT(STCellFormulaType.ARRAY);
                    formula.setRef(row.getCell(1).getReference());
                }
            }
            template.write(target);
        }
        return new ExcelReport(path, new Stock(), new Formats(language, Map.of()), language, office);
    }

    private static XSSFSheet table(XSSFWorkbook template) {
        XSSFSheet sheet = template.createSheet("Form");
        sheet.setColumnWidth(1, 30 * 256);
        sheet.createRow(0).createCell(4).setCellValue("ММ.ГГГГ");
        sheet.createRow(1);
        for (int i = 0; i < COLUMNS.size(); i++) {
            sheet.getRow(0).createCell(i).setCellValue(COLUMNS.get(i));
            sheet.getRow(1).createCell(i).setCellValue("{{stock." + COLUMNS.get(i) + "}}");
        }
        sheet.createRow(2).createCell(2).getCTCell().addNewF().setStringValue("SUBTOTAL(109,[cost])");
        XSSFTable table = sheet.createTable(new AreaReference("A1:D3", SpreadsheetVersion.EXCEL2007));
        table.setName("Stock");
        table.setDisplayName("Stock");
        table.getCTTable().setTotalsRowCount(1);
        Map.of("Costs", "Form!$C$2:$C$2", "Linked", "[1]Prices!$A$1").forEach((name, cells) -> {
            XSSFName defined = template.createName();
            defined.setNameName(name);
            defined.setRefersToFormula(cells);
        });
        XSSFSheet criteria = template.createSheet("Criteria");
        criteria.createRow(0).createCell(0).setCellValue("item");
        criteria.getRow(0).createCell(1).setCellValue("pieces");
        criteria.createRow(1).createCell(0).setCellValue("гайка");
        criteria.getRow(1).createCell(1).setCellValue(">5");
        return sheet;
    }

    private static final class Stock implements Results {
        @Override
        public ResultTable result(String name) {
            return new ResultTable(
                    name,
                    COLUMNS,
                    List.of(
                            RowFactory.create("Гайка", LocalDate.of(2025, 3, 5), 40.5, 3),
                            RowFactory.create("Гайка М8", LocalDate.of(2025, 4, 12), 1200.25, 10),
                            RowFactory.create("Шуруп", LocalDate.of(2025, 4, 30), 15_000.0, 7),
                            RowFactory.create("=1+1", LocalDate.of(2025, 5, 1), -0.75, null)));
        }

        @Override
        public ChartFile chart(String name) {
            throw new IllegalArgumentException("the form has no chart " + name);
        }
    }
}
