package io.landfall.report.calculation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.pdf.TestOffice;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.poi.ss.formula.WorkbookEvaluator;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RareFunctionsTest {
    private static final Path CASES = Path.of("src/test/resources/io/landfall/report/calculation/functions.txt");

    /** A table in A1:E5, and criteria from column G on. */
    private static final List<String> DATA = List.of(
            "item|n|cost|pieces|rest||item|n|n|item|item|item",
            "tea|1|11|2|1||RICE|>1|3|milk|<>tea|*a*",
            "rice|2|20|5|||=salt 2",
            "salt 2|3|35.5|5|4",
            "oil|4|60|9|8");

    private record Case(String outcome, String formula) {}

    @Test
    void allFunctionsOfPoiAreJudged() {
        // Agreement judges AREAS itself. POI's NORM.S.DIST rejects the second argument, which Excel requires.
        assertThat(WorkbookEvaluator.getSupportedFunctionNames())
                .filteredOn(function -> Parameter.of(function, 0).isEmpty())
                .containsExactlyInAnyOrder("AREAS", "NORM.S.DIST");
    }

    @Test
    @Tag("heavy")
    void poiGivesTheValuesOfLibreOffice() throws IOException {
        LibreOffice office = TestOffice.office();
        List<Case> cases = cases("same");
        try (XSSFWorkbook found = withPoi(cases, "en");
                XSSFWorkbook expected =
                        new XSSFWorkbook(new ByteArrayInputStream(office.calculate(workbook(cases), "en")))) {
            assertThat(values(found, cases)).containsExactlyElementsOf(values(expected, cases));
        }
    }

    @Test
    void poiFollowsExcelWhereLibreOfficeDoesNot() throws IOException {
        for (Case one : cases("(?!same|refused).*")) {
            try (XSSFWorkbook found = withPoi(List.of(one), "en")) {
                assertThat(found.getSheetAt(0).getRow(0).getCell(0).getRawValue())
                        .isEqualTo(one.outcome());
            }
        }
    }

    @Test
    void refusesTheArgumentsForWhichPoiIsWrong() throws IOException {
        List<Case> cases = cases("refused");
        assertThatThrownBy(() -> withPoi(cases, "en"))
                .hasMessageContainingAll(cases.stream().map(Case::formula).toArray(String[]::new));
        assertThatThrownBy(() -> withPoi(List.of(new Case("refused", "DOLLAR(1)")), "ru"))
                .hasMessageContaining("DOLLAR(1)");
    }

    private static List<Case> cases(String outcome) throws IOException {
        return Files.readAllLines(CASES).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" \\| ", -1))
                .map(parts -> new Case(parts[0], parts[1]))
                .filter(one -> one.outcome().matches(outcome))
                .toList();
    }

    private static XSSFWorkbook withPoi(List<Case> cases, String language) throws IOException {
        return new Calculation(
                        CASES,
                        language,
                        Optional.empty(),
                        cell -> cases.get(cell.getRowIndex() / 2).formula())
                .of(workbook(cases));
    }

    private static List<String> values(XSSFWorkbook workbook, List<Case> cases) {
        List<String> values = new ArrayList<>();
        workbook.getSheetAt(0)
                .forEach(row -> row.forEach(
                        cell -> values.add(cases.get(row.getRowNum() / 2).formula() + " = " + value(cell))));
        return values;
    }

    private static String value(Cell cell) {
        return switch (Calculation.type(cell)) {
            case NUMERIC -> String.format(Locale.ROOT, "%.9f", cell.getNumericCellValue());
            case STRING -> cell.getStringCellValue();
            case BLANK, BOOLEAN, ERROR, FORMULA, _NONE -> Calculation.type(cell).name();
        };
    }

    private static byte[] workbook(List<Case> cases) throws IOException {
        try (XSSFWorkbook workbook = new XSSFWorkbook()) {
            XSSFSheet sheet = workbook.createSheet("Form");
            writeData(workbook.createSheet("Data"));
            for (int i = 0; i < cases.size(); i++) {
                String formula = cases.get(i).formula();
                if (formula.startsWith("{")) {
                    sheet.setArrayFormula(
                            formula.substring(1, formula.length() - 1), new CellRangeAddress(2 * i, 2 * i + 1, 0, 1));
                } else {
                    sheet.createRow(2 * i).createCell(0).getCTCell().addNewF().setStringValue(formula);
                }
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            workbook.write(bytes);
            return bytes.toByteArray();
        }
    }

    private static void writeData(XSSFSheet sheet) {
        for (int row = 0; row < DATA.size(); row++) {
            String[] texts = DATA.get(row).split("\\|", -1);
            for (int column = 0; column < texts.length; column++) {
                Cell cell = CellUtil.getRow(row, sheet).createCell(column);
                if (texts[column].matches("[\\d.]+")) {
                    cell.setCellValue(Double.parseDouble(texts[column]));
                } else if (!texts[column].isEmpty()) {
                    cell.setCellValue(texts[column]);
                }
            }
        }
    }
}
