package io.landfall.report.consolidation;

import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Sheets as lines of text: cells between bars, formulas with an equals sign. "0.0%" is an empty cell of that format. */
public final class TestSheets {
    private TestSheets() {}

    /** Adds a sheet. */
    public static Sheet sheet(Workbook workbook, String lines) {
        Sheet sheet = workbook.createSheet();
        lines.lines().forEach(line -> {
            Row row = sheet.createRow(sheet.getPhysicalNumberOfRows());
            for (String text : line.split("\\|", -1)) {
                Cell cell = row.createCell(row.getPhysicalNumberOfCells());
                if (text.startsWith("=")) {
                    cell.setCellFormula(text.substring(1));
                } else if (text.matches("[1-9][\\d.]*")) {
                    cell.setCellValue(Double.parseDouble(text));
                } else if (text.equals("0.0%")) {
                    CellUtil.setCellStyleProperty(
                            cell,
                            CellPropertyType.DATA_FORMAT,
                            workbook.createDataFormat().getFormat(text));
                } else if (!text.isEmpty()) {
                    cell.setCellValue(text);
                }
            }
        });
        return sheet;
    }

    /** A workbook with one sheet. */
    public static byte[] xlsx(String lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        sheet(new XSSFWorkbook(), lines).getWorkbook().write(bytes);
        return bytes.toByteArray();
    }

    /** The filled rows of a sheet; a formula follows its stored value. */
    public static List<String> lines(byte[] xlsx, int sheet) throws IOException {
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        List<String> lines = new ArrayList<>();
        for (Row row : new XSSFWorkbook(OfficeSchemas.valid(xlsx)).getSheetAt(sheet)) {
            List<String> cells = new ArrayList<>();
            row.forEach(cell -> cells.add(shown.formatCellValue(cell)
                    + (cell.getCellType() == CellType.FORMULA ? "=" + cell.getCellFormula() : "")));
            lines.add(String.join("|", cells).replaceFirst("\\|+$", ""));
        }
        lines.removeIf(String::isEmpty);
        return lines;
    }
}
