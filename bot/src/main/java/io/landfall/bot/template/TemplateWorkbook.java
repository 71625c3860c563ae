package io.landfall.bot.template;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.contract.text.Glob;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.DataValidation;
import org.apache.poi.ss.usermodel.DataValidationConstraint;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.HorizontalAlignment;
import org.apache.poi.ss.usermodel.IndexedColors;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.VerticalAlignment;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellRangeAddressList;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFColor;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** An empty XLSX table for a contract. Each column has a format, a hint, and a check that the spreadsheet applies while people type. */
public final class TemplateWorkbook {
    // Excel reports a workbook with longer texts in its checks as damaged.
    private static final int MAX_TITLE_LENGTH = 30;
    private static final int MAX_HINT_LENGTH = 220;

    private static final int MIN_WIDTH = 14;
    private static final int MAX_WIDTH = 40;
    private static final int UNITS_PER_LETTER = 256;
    private static final int LINE_POINTS = 15;
    private static final int MAX_HEADER_LINES = 8;

    private final DatasetContract contract;
    private final Texts texts;

    /** The hints are in the language of the texts. */
    public TemplateWorkbook(DatasetContract contract, Texts texts) {
        this.contract = contract;
        this.texts = texts;
    }

    /** Whether the dataset would take its template. */
    public static boolean fits(DatasetContract contract) {
        return TemplateLayout.isReadBy(contract) && takenName(contract).isPresent();
    }

    /** A name that the contract's file patterns match, if the template {@link #fits}. It needs no escaping. */
    public static String fileName(DatasetContract contract) {
        return takenName(contract).orElse(contract.dataset() + ".xlsx");
    }

    private static Optional<String> takenName(DatasetContract contract) {
        ArrivalRules arrival = contract.arrival();
        return Stream.concat(Stream.of("*"), arrival.include().stream())
                .map(glob ->
                        glob.replaceFirst("\\.[^.]*$", "")
                                        .replaceFirst("\\*+", contract.dataset())
                                        .replace("*", "") + ".xlsx")
                .filter(name -> name.matches("[\\p{L}\\w .-]+")
                        && matches(arrival.include(), name)
                        && !matches(arrival.exclude(), name))
                .findFirst();
    }

    private static boolean matches(List<String> globs, String name) {
        return globs.stream().anyMatch(glob -> Glob.of(glob).matches(name));
    }

    public void writeTo(OutputStream out) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            book.getProperties().getCoreProperties().setCreator("Landfall");
            Sheet sheet = book.createSheet(texts.get("template.sheet"));
            Sheet lists = book.createSheet(TemplateLayout.LISTS);
            book.setSheetHidden(1, true);
            CellStyle required = headerStyle(book, "ff0b7285", IndexedColors.WHITE);
            CellStyle optional = headerStyle(book, "ffd7e9ec", IndexedColors.BLACK);
            Map<String, CellStyle> styles = new HashMap<>();
            Row header = sheet.createRow(writeTitle(sheet, required, style(book, "@")));
            List<Column> columns = contract.columns().stream()
                    .filter(contract.reading()::hasField)
                    .toList();
            int lines = 1;
            for (int index = 0; index < columns.size(); index++) {
                Column column = columns.get(index);
                CellRule rule = new CellRule(column, contract.reading(), texts);
                String title = TemplateLayout.header(column);
                CellUtil.createCell(header, index, title, column.required() ? required : optional);
                sheet.setDefaultColumnStyle(
                        index, styles.computeIfAbsent(rule.format(), format -> style(book, format)));
                sheet.setColumnWidth(
                        index,
                        UNITS_PER_LETTER
                                * Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, Math.max(title.length(), rule.width()) + 4)));
                sheet.addValidationData(check(header, index, title, rule, lists));
                lines = Math.max(lines, 1 + title.length() / (MAX_WIDTH - 4));
            }
            header.setHeightInPoints(LINE_POINTS * (Math.min(lines, MAX_HEADER_LINES) + 0.5f));
            sheet.createFreezePane(0, header.getRowNum() + 1);
            TotalRules.of(contract).form().ifPresent(form -> writeLines(sheet, form, columns));
            sheet.setFitToPage(true);
            sheet.getPrintSetup().setFitHeight((short) 0);
            book.write(out);
        }
    }

    /** Returns the row of the header. The cells are text, or a spreadsheet would turn a month into its first day. */
    private int writeTitle(Sheet sheet, CellStyle label, CellStyle value) {
        List<Column> columns = TemplateLayout.fromTitle(contract);
        for (int line = 0; line < columns.size(); line++) {
            Row row = sheet.createRow(line);
            CellUtil.createCell(row, 0, TemplateLayout.label(columns.get(line)), label);
            row.createCell(1).setCellStyle(value);
        }
        return columns.isEmpty() ? 0 : columns.size() + 1;
    }

    /** A line's name joins its cells. Commas beyond those belong to the first cell, which has the words. */
    private static void writeLines(Sheet sheet, FixedForm form, List<Column> columns) {
        List<Integer> places = form.by().stream()
                .map(columns.stream().map(Column::name).toList()::indexOf)
                .toList();
        if (places.contains(-1)) {
            return;
        }
        for (String line : form.lines()) {
            Row row = sheet.createRow(sheet.getLastRowNum() + 1);
            List<String> parts = List.of(line.split(Measure.UNIT_SEPARATOR, -1));
            int surplus = Math.max(0, parts.size() - places.size());
            CellUtil.createCell(row, places.get(0), String.join(Measure.UNIT_SEPARATOR, parts.subList(0, surplus + 1)));
            for (int part = surplus + 1; part < parts.size(); part++) {
                CellUtil.createCell(row, places.get(part - surplus), parts.get(part));
            }
        }
        sheet.setColumnWidth(places.get(0), UNITS_PER_LETTER * MAX_WIDTH);
    }

    private static DataValidation check(Row header, int index, String title, CellRule rule, Sheet lists) {
        Sheet sheet = header.getSheet();
        int first = header.getRowNum() + 1;
        DataValidationConstraint constraint = rule.choices().isEmpty()
                ? rule.constraint(first, index)
                : sheet.getDataValidationHelper().createFormulaListConstraint(list(lists, index, rule.choices()));
        DataValidation check = sheet.getDataValidationHelper()
                .createValidation(
                        constraint,
                        new CellRangeAddressList(first, SpreadsheetVersion.EXCEL2007.getLastRowIndex(), index, index));
        String shortTitle = shortened(title, MAX_TITLE_LENGTH);
        String hint = shortened(rule.hint(), MAX_HINT_LENGTH);
        check.createPromptBox(shortTitle, hint);
        check.createErrorBox(shortTitle, hint);
        check.setShowPromptBox(true);
        check.setShowErrorBox(true);
        return check;
    }

    /** Excel counts a character outside the Basic Multilingual Plane as two. */
    private static String shortened(String text, int max) {
        String line = UntrustedText.line(text, max);
        return line.length() > max + 1 ? UntrustedText.line(text, max / 2) : line;
    }

    /** Writes values and returns their range. A list inside the check itself could have neither commas nor more than 255 characters. */
    private static String list(Sheet lists, int index, List<?> values) {
        for (int line = 0; line < values.size(); line++) {
            Cell cell = CellUtil.getRow(line, lists).createCell(index);
            if (values.get(line) instanceof Boolean flag) {
                cell.setCellValue(flag);
            } else {
                cell.setCellValue(values.get(line).toString());
            }
        }
        return new CellRangeAddress(0, values.size() - 1, index, index).formatAsString(lists.getSheetName(), true);
    }

    private static CellStyle style(XSSFWorkbook book, String format) {
        CellStyle style = book.createCellStyle();
        style.setDataFormat(book.createDataFormat().getFormat(format));
        return style;
    }

    private static CellStyle headerStyle(XSSFWorkbook book, String background, IndexedColors letters) {
        Font font = book.createFont();
        font.setBold(true);
        font.setColor(letters.getIndex());
        XSSFCellStyle style = book.createCellStyle();
        style.setFont(font);
        style.setFillForegroundColor(new XSSFColor(HexFormat.of().parseHex(background)));
        style.setFillPattern(FillPatternType.SOLID_FOREGROUND);
        style.setAlignment(HorizontalAlignment.CENTER);
        style.setVerticalAlignment(VerticalAlignment.CENTER);
        style.setWrapText(true);
        return style;
    }
}
