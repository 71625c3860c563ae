package io.landfall.bot.template;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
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

    /** Writes the workbook. */
    public void writeTo(OutputStream out) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            book.getProperties().getCoreProperties().setCreator("Landfall");
            Sheet sheet = book.createSheet(texts.get("template.sheet"));
            Sheet lists = book.createSheet(TemplateLayout.LISTS);
            book.setSheetHidden(1, true);
            CellStyle required = headerStyle(book, "0b7285", IndexedColors.WHITE);
            CellStyle optional = headerStyle(book, "d7e9ec", IndexedColors.BLACK);
            Map<String, CellStyle> styles = new HashMap<>();
            Row header = sheet.createRow(0);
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
                sheet.addValidationData(check(sheet, index, title, rule, lists));
                lines = Math.max(lines, 1 + title.length() / (MAX_WIDTH - 4));
            }
            header.setHeightInPoints(LINE_POINTS * (Math.min(lines, MAX_HEADER_LINES) + 0.5f));
            sheet.createFreezePane(0, 1);
            sheet.setFitToPage(true);
            sheet.getPrintSetup().setFitHeight((short) 0);
            book.write(out);
        }
    }

    private static DataValidation check(Sheet sheet, int index, String title, CellRule rule, Sheet lists) {
        DataValidationConstraint constraint = rule.choices().isEmpty()
                ? rule.constraint(index)
                : sheet.getDataValidationHelper().createFormulaListConstraint(list(lists, index, rule.choices()));
        DataValidation check = sheet.getDataValidationHelper()
                .createValidation(
                        constraint,
                        new CellRangeAddressList(1, SpreadsheetVersion.EXCEL2007.getLastRowIndex(), index, index));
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
