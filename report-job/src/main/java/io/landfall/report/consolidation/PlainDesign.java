package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import java.util.ArrayList;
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

/** A sheet with a table of the contract's lines and columns for each section of which no workbook can lend its layout. */
final class PlainDesign {
    private static final int LABEL_WIDTH = 48 * 256;
    private static final int FIGURE_WIDTH = 14 * 256;
    private static final int MAX_UPRIGHT_COLUMNS = 4;

    private PlainDesign() {}

    /** Takes the cells of a sender's title. */
    static Design of(DatasetContract contract, NavigableMap<CellAddress, String> title, List<FilledSection> sections) {
        Sheet sheet = new XSSFWorkbook().createSheet();
        NavigableMap<CellAddress, String> texts = new TreeMap<>();
        List<String> names = contract.get(ContractKeys.FORM_SECTIONS).all().stream()
                .map(section -> FixedForm.key(section.name()))
                .toList();
        title.keySet().stream()
                .map(CellAddress::getRow)
                .distinct()
                .map(row -> Sheets.row(title, row))
                .filter(row -> !names.contains(FixedForm.key(row)))
                .forEach(row -> texts.put(new CellAddress(texts.size(), 0), row));
        texts.putIfAbsent(CellAddress.A1, contract.title());
        embolden(sheet, 0);
        List<Design.Block> blocks = new ArrayList<>();
        for (FilledSection section : sections) {
            int header = texts.lastKey().getRow() + 2;
            if (!section.declared().name().isEmpty()) {
                texts.put(new CellAddress(header, 0), section.declared().name());
                embolden(sheet, header++);
            }
            blocks.add(table(TotalRules.of(contract), section, sheet, header, texts));
        }
        sheet.getPrintSetup()
                .setLandscape(blocks.stream().anyMatch(block -> block.figures().size() > MAX_UPRIGHT_COLUMNS));
        return new Design("", new Grid(sheet, false, List.of()), texts, blocks, false);
    }

    private static Design.Block table(
            TotalRules rules, FilledSection section, Sheet sheet, int header, Map<CellAddress, String> texts) {
        DatasetContract contract = rules.contract();
        Map<String, String> heads = section.declared().headers();
        List<String> by = rules.form().orElseThrow().by();
        texts.put(
                new CellAddress(header, 0),
                by.stream()
                        .filter(name -> heads.containsKey(name) || by.stream().noneMatch(heads::containsKey))
                        .map(name -> heads.getOrDefault(name, contract.titleOf(name)))
                        .collect(Collectors.joining(", ")));
        NavigableMap<Integer, String> columns = new TreeMap<>();
        section.figures().forEach((name, formula) -> {
            columns.put(columns.size() + 1, formula);
            String head = contract.columns().get(contract.indexOf(name)).titleWithUnit();
            texts.put(new CellAddress(header, columns.size()), heads.getOrDefault(name, head));
        });
        NavigableMap<Integer, String> rows = new TreeMap<>();
        (section.lines().isEmpty() ? section.declared().lines() : section.lines())
                .forEach(line -> rows.put(header + 1 + rows.size(), line));
        rows.forEach((row, line) -> texts.put(new CellAddress(row, 0), line));
        style(sheet, new CellRangeAddress(header, rows.lastKey(), 0, columns.size()));
        short percent = sheet.getWorkbook().createDataFormat().getFormat("0.0%");
        List<String> names = List.copyOf(section.figures().keySet());
        rows.forEach((row, line) -> columns.keySet().stream()
                .filter(column -> isFraction(rules, line, names.get(column - 1)))
                .forEach(column -> CellUtil.setCellStyleProperty(
                        sheet.getRow(row).getCell(column), CellPropertyType.DATA_FORMAT, percent)));
        return new Design.Block(header, List.of(0), rows, columns);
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

    private static Font bold(Sheet sheet) {
        Font bold = sheet.getWorkbook().createFont();
        bold.setBold(true);
        return bold;
    }

    private static void embolden(Sheet sheet, int row) {
        CellUtil.setFont(sheet.createRow(row).createCell(0), bold(sheet));
    }

    private static void style(Sheet sheet, CellRangeAddress table) {
        CellStyle body = sheet.getWorkbook().createCellStyle();
        body.setBorderBottom(BorderStyle.THIN);
        body.setWrapText(true);
        CellStyle head = sheet.getWorkbook().createCellStyle();
        head.cloneStyleFrom(body);
        head.setFont(bold(sheet));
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
