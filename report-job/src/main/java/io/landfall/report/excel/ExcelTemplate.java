package io.landfall.report.excel;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.template.TemplateCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.poi.ooxml.POIXMLException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JRuntimeException;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Opens and checks Excel templates. */
public final class ExcelTemplate {
    private ExcelTemplate() {}

    static XSSFWorkbook open(Path template) throws IOException {
        byte[] bytes = Files.readAllBytes(template);
        try {
            return new XSSFWorkbook(new ByteArrayInputStream(bytes));
        } catch (IOException | POIXMLException | OpenXML4JRuntimeException | IllegalArgumentException e) {
            throw new ReportRefusedException(
                    Message.of("form.bad-workbook").with("path", template).with("error", e.getMessage()), e);
        }
    }

    /** What is wrong with its marks and placeholders, each with its sheet. */
    public static List<String> problems(
            Path template, TemplateCheck.Columns columns, Function<String, ChartFile> charts) throws IOException {
        List<String> problems = new ArrayList<>();
        try (XSSFWorkbook workbook = open(template)) {
            for (Sheet sheet : workbook) {
                List<String> texts = cells(sheet)
                        .filter(cell -> cell.getCellType() == CellType.STRING)
                        .map(XSSFCell::getStringCellValue)
                        .toList();
                problems.addAll(TemplateCheck.problems(
                        template.getFileName() + ", " + sheet.getSheetName(), texts, columns, charts));
            }
        } catch (ReportRefusedException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        return Collections.unmodifiableList(problems);
    }

    static Stream<XSSFCell> cells(Sheet sheet) {
        return StreamSupport.stream(sheet.spliterator(), false)
                .flatMap(row -> TemplateRow.cells((XSSFRow) row).stream());
    }

    /** Such as {@code Sales!D5}. */
    static String place(XSSFCell cell) {
        return cell.getSheet().getSheetName() + "!" + cell.getReference();
    }
}
