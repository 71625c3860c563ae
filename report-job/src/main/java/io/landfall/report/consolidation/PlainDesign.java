package io.landfall.report.consolidation;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.BorderStyle;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.HorizontalAlignment;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** A table of the contract's lines and columns, for forms of which no workbook can lend its layout. */
final class PlainDesign {
    private static final int LABEL_WIDTH = 48 * 256;
    private static final int FIGURE_WIDTH = 14 * 256;

    private PlainDesign() {}

    /** Takes the cells of a sender's title, and the formulas of the columns by their names. */
    static Design of(
            DatasetContract contract,
            NavigableMap<CellAddress, String> title,
            List<String> lines,
            Map<String, String> figures) {
        Sheet sheet = new XSSFWorkbook().createSheet();
        NavigableMap<CellAddress, String> texts = new TreeMap<>();
        title.keySet().stream()
                .map(CellAddress::getRow)
                .distinct()
                .forEach(row -> texts.put(new CellAddress(texts.size(), 0), Sheets.row(title, row)));
        texts.putIfAbsent(CellAddress.A1, contract.title());
        int header = texts.size() + 1;
        TotalRules rules = TotalRules.of(contract);
        FixedForm form = rules.form().orElseThrow();
        texts.put(
                new CellAddress(header, 0),
                form.by().stream().map(contract::titleOf).collect(Collectors.joining(", ")));
        NavigableMap<Integer, String> columns = new TreeMap<>();
        figures.forEach((name, formula) -> {
            columns.put(columns.size() + 1, formula);
            String head = contract.columns().get(contract.indexOf(name)).titleWithUnit();
            texts.put(new CellAddress(header, columns.size()), head);
        });
        NavigableMap<Integer, String> rows = new TreeMap<>();
        lines.forEach(line -> rows.put(header + 1 + rows.size(), line));
        rows.forEach((row, line) -> texts.put(new CellAddress(row, 0), line));
        style(sheet, new CellRangeAddress(header, rows.lastKey(), 0, columns.size()));
        short percent = sheet.getWorkbook().createDataFormat().getFormat("0.0%");
        List<String> names = List.copyOf(figures.keySet());
        rows.forEach((row, line) -> columns.keySet().stream()
                .filter(column -> isFraction(rules, line, names.get(column - 1)))
                .forEach(column -> CellUtil.setCellStyleProperty(
                        sheet.getRow(row).getCell(column), CellPropertyType.DATA_FORMAT, percent)));
        return new Design(sheet, header, texts, rows, columns, false);
    }

    /** A column of amounts has fractions only in its lines of percentages. */
    private static boolean isFraction(TotalRules rules, String line, String column) {
        Measure.Summary summary = rules.measure(column).summary();
        return rules.contract().reading().percents().get(column) == Percent.FRACTION
                && (summary == Measure.Summary.NONE
                        || summary == Measure.Summary.MEAN
                        || rules.contract().titleOf(column).contains("%")
                        || (rules.neverAdds(line) && line.contains("%")));
    }

    private static void style(Sheet sheet, CellRangeAddress table) {
        Font bold = sheet.getWorkbook().createFont();
        bold.setBold(true);
        CellUtil.setFont(sheet.createRow(0).createCell(0), bold);
        CellStyle body = sheet.getWorkbook().createCellStyle();
        body.setBorderBottom(BorderStyle.THIN);
        body.setWrapText(true);
        CellStyle head = sheet.getWorkbook().createCellStyle();
        head.cloneStyleFrom(body);
        head.setFont(bold);
        head.setAlignment(HorizontalAlignment.CENTER);
        for (CellAddress at : table) {
            CellUtil.getRow(at.getRow(), sheet)
                    .createCell(at.getColumn())
                    .setCellStyle(at.getRow() == table.getFirstRow() ? head : body);
        }
        IntStream.rangeClosed(0, table.getLastColumn())
                .forEach(column -> sheet.setColumnWidth(column, column == 0 ? LABEL_WIDTH : FIGURE_WIDTH));
    }
}
