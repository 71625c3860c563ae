package io.landfall.cli.combine.generated;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/**
 * What a file of a generated folder has below its header, read without Landfall.
 *
 * @param sums of all numbers, by their headers
 */
record RawSums(long lines, Map<String, BigDecimal> sums) {

    /** Takes the number of the header's line, from 1. */
    static RawSums of(Path file, int headerLine) throws IOException {
        List<Map<Integer, String>> lines =
                file.toString().endsWith(".csv") ? ofText(file, headerLine) : ofWorkbook(file, headerLine);
        Map<String, BigDecimal> sums = new HashMap<>();
        lines.get(0).values().forEach(header -> sums.put(header, BigDecimal.ZERO));
        for (Map<Integer, String> line : lines.subList(1, lines.size())) {
            line.forEach((column, cell) -> {
                if (cell.matches("-?\\d+([.,]\\d+)?")) {
                    sums.merge(lines.get(0).get(column), new BigDecimal(cell.replace(',', '.')), BigDecimal::add);
                }
            });
        }
        return new RawSums(lines.size() - 1, sums);
    }

    private static List<Map<Integer, String>> ofText(Path file, int headerLine) throws IOException {
        List<String> texts = Files.readAllLines(file);
        String delimiter = texts.get(headerLine - 1).contains(";") ? ";" : ",";
        List<Map<Integer, String>> lines = new ArrayList<>();
        for (String text : texts.subList(headerLine - 1, texts.size())) {
            Map<Integer, String> cells = new HashMap<>();
            for (String cell : text.split(delimiter + "(?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)", -1)) {
                cells.put(cells.size(), cell.replace("\"", ""));
            }
            lines.add(cells);
        }
        return lines;
    }

    private static List<Map<Integer, String>> ofWorkbook(Path file, int headerLine) throws IOException {
        List<Map<Integer, String>> lines = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file);
                XSSFWorkbook workbook = new XSSFWorkbook(in)) {
            for (Row row : workbook.getSheetAt(0)) {
                Map<Integer, String> cells = new HashMap<>();
                row.forEach(cell -> cells.put(
                        cell.getColumnIndex(),
                        cell.getCellType() == CellType.STRING
                                ? cell.getStringCellValue()
                                : BigDecimal.valueOf(cell.getNumericCellValue()).toPlainString()));
                if (row.getRowNum() + 1 >= headerLine) {
                    lines.add(cells);
                }
            }
        }
        return lines;
    }
}
