package io.landfall.report.xlsx;

import io.landfall.report.document.Cell;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.poi.ss.usermodel.BorderStyle;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.usermodel.HorizontalAlignment;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.VerticalAlignment;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFColor;
import org.apache.poi.xssf.usermodel.XSSFFont;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Creates the cell styles of a workbook and writes all cells. */
final class CellStyles {
    private static final String FONT = "Arial";
    private static final byte[] BLACK = {(byte) 0xFF, 0, 0, 0};
    private static final byte[] NAVY = {(byte) 0xFF, 0x17, 0x32, 0x4D};
    private static final byte[] RULE = {(byte) 0xFF, (byte) 0xD3, (byte) 0xDA, (byte) 0xE0};
    private static final short BODY_POINTS = 10;
    private static final double DAY_MILLIS = 86_400_000;

    private final XSSFWorkbook workbook;
    private final String dayFormat;
    private final Map<String, XSSFCellStyle> byFormat = new HashMap<>();
    private final XSSFCellStyle title;
    private final XSSFCellStyle heading;
    private final XSSFCellStyle headLeft;
    private final XSSFCellStyle headRight;

    CellStyles(XSSFWorkbook workbook, boolean isRussian) {
        this.workbook = workbook;
        this.dayFormat = isRussian ? "dd.mm.yyyy" : "yyyy-mm-dd";
        this.title = style((short) 16, true, NAVY);
        this.heading = style((short) 11, true, NAVY);
        this.headLeft = head(HorizontalAlignment.LEFT);
        this.headRight = head(HorizontalAlignment.RIGHT);
    }

    XSSFCellStyle title() {
        return title;
    }

    XSSFCellStyle heading() {
        return heading;
    }

    XSSFCellStyle headLeft() {
        return headLeft;
    }

    XSSFCellStyle headRight() {
        return headRight;
    }

    /** Writes text; a leading {@code =} stays a character. */
    void text(Sheet sheet, int line, int column, String text, XSSFCellStyle style) {
        org.apache.poi.ss.usermodel.Cell cell = cell(sheet, line, column);
        cell.setCellValue(text);
        cell.setCellStyle(style);
    }

    /** Writes a cell of a table with its own type. */
    void cell(Sheet sheet, int line, int column, Cell content, Alignment alignment) {
        org.apache.poi.ss.usermodel.Cell cell = cell(sheet, line, column);
        number(content).ifPresent(cell::setCellValue);
        switch (content) {
            case Cell.Figure figure ->
                cell.setCellStyle(body(numberFormat(figure.value().scale()), alignment));
            case Cell.Day _ -> cell.setCellStyle(body(dayFormat, alignment));
            case Cell.DateTime _ -> cell.setCellStyle(body(dayFormat + " hh:mm:ss.000", alignment));
            case Cell.Span span ->
                cell.setCellStyle(body(span.span().toMillisPart() == 0 ? "[h]:mm:ss" : "[h]:mm:ss.000", alignment));
            case Cell.Text text -> {
                cell.setCellValue(text.text());
                cell.setCellStyle(
                        text.text().length() > WorkbookReport.WIDEST ? longText(alignment) : body("@", alignment));
            }
            default -> cell.setCellStyle(body("General", alignment));
        }
    }

    /** The number that Excel stores for a figure or a time. */
    static Optional<Double> number(Cell content) {
        if (content instanceof Cell.Figure figure) {
            return Optional.of(figure.unrounded());
        }
        if (content instanceof Cell.Day day) {
            return Optional.of(DateUtil.getExcelDate(day.day()));
        }
        if (content instanceof Cell.DateTime dateTime) {
            return Optional.of(DateUtil.getExcelDate(dateTime.time()));
        }
        return content instanceof Cell.Span span ? Optional.of(span.span().toMillis() / DAY_MILLIS) : Optional.empty();
    }

    private static org.apache.poi.ss.usermodel.Cell cell(Sheet sheet, int line, int column) {
        Row row = sheet.getRow(line);
        return (row == null ? sheet.createRow(line) : row).createCell(column);
    }

    private static String numberFormat(int scale) {
        return scale <= 0 ? "0" : "0." + "0".repeat(scale);
    }

    private XSSFCellStyle body(String format, Alignment alignment) {
        return byFormat.computeIfAbsent(format + alignment, key -> {
            XSSFCellStyle style = style(BODY_POINTS, false, BLACK);
            style.setDataFormat(workbook.createDataFormat().getFormat(format));
            style.setAlignment(alignment == Alignment.RIGHT ? HorizontalAlignment.RIGHT : HorizontalAlignment.LEFT);
            style.setBorderBottom(BorderStyle.HAIR);
            style.setBottomBorderColor(new XSSFColor(RULE, null));
            style.setVerticalAlignment(VerticalAlignment.TOP);
            indent(style);
            return style;
        });
    }

    /** Style for long text, which wraps. */
    private XSSFCellStyle longText(Alignment alignment) {
        XSSFCellStyle oneLine = body("@", alignment);
        return byFormat.computeIfAbsent("wrapped" + alignment, key -> {
            XSSFCellStyle style = workbook.createCellStyle();
            style.cloneStyleFrom(oneLine);
            style.setWrapText(true);
            return style;
        });
    }

    private XSSFCellStyle head(HorizontalAlignment alignment) {
        XSSFCellStyle style = style(BODY_POINTS, true, BLACK);
        style.setAlignment(alignment);
        style.setVerticalAlignment(VerticalAlignment.BOTTOM);
        style.setWrapText(true);
        style.setBorderTop(BorderStyle.THIN);
        style.setBorderBottom(BorderStyle.THIN);
        style.setTopBorderColor(new XSSFColor(NAVY, null));
        style.setBottomBorderColor(new XSSFColor(NAVY, null));
        indent(style);
        return style;
    }

    /** Adds space between text and the figures to its left. */
    private static void indent(XSSFCellStyle style) {
        if (style.getAlignment() == HorizontalAlignment.LEFT) {
            style.setIndention((short) 1);
        }
    }

    private XSSFCellStyle style(short points, boolean bold, byte[] color) {
        XSSFFont font = workbook.createFont();
        font.setFontName(FONT);
        font.setFontHeightInPoints(points);
        font.setBold(bold);
        font.setColor(new XSSFColor(color, null));
        font.getCTFont().getColorArray(0).setRgb(color); // POI drops the first of the four bytes
        XSSFCellStyle style = workbook.createCellStyle();
        style.setFont(font);
        return style;
    }
}
