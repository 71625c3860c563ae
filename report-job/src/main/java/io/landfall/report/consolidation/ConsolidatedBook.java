package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import io.landfall.report.calculation.Calculation;
import io.landfall.report.template.TimelessZip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.HorizontalAlignment;
import org.apache.poi.ss.usermodel.PrintSetup;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.VerticalAlignment;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.ss.util.SheetUtil;
import org.apache.poi.ss.util.WorkbookUtil;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** A new workbook whose sheets all have one {@link Design}. Nothing else of the design's file gets into it. */
final class ConsolidatedBook {
    private static final int UNITS_A_CHARACTER = 256;
    private static final int MAX_NAME_LENGTH = 31;
    private static final int NOTE_POINTS = 9;
    private static final int MAX_LABEL_WIDTH = 60;
    private static final int MAX_ROW_POINTS = 409;

    private final XSSFWorkbook workbook = new XSSFWorkbook();
    private final CellStyle note = workbook.createCellStyle();
    private final Design design;
    private final Function<String, Optional<Percent>> scales;
    private final Styles styles;
    private final CellRangeAddress area;
    private final String language;

    ConsolidatedBook(Design design, Function<String, Optional<Percent>> scales, String language) {
        this.design = design;
        this.scales = scales;
        this.language = language;
        this.styles = new Styles(design.sheet().getWorkbook(), workbook);
        this.area = new CellRangeAddress(0, design.lastRow(), 0, design.lastColumn());
        Font small = workbook.createFont();
        small.setFontName(workbook.getFontAt(0).getFontName());
        small.setFontHeightInPoints((short) NOTE_POINTS);
        note.setFont(small);
        note.setWrapText(true);
        note.setVerticalAlignment(VerticalAlignment.TOP);
    }

    /**
     * Adds a sheet.
     *
     * @param totals by line and by the formula of the column
     * @param warnings stand between the table and the signatures
     * @param notes stand below the form
     */
    void add(
            String name,
            Map<CellAddress, String> texts,
            BiFunction<String, String, Value> totals,
            List<String> warnings,
            String... notes) {
        XSSFSheet sheet = workbook.createSheet(unused(name));
        copyGrid(sheet);
        setUpPage(sheet);
        texts.forEach((at, text) -> text(SheetUtil.getCell(sheet, at.getRow(), at.getColumn()), text));
        // A head that is too long for its column would be cut off in print.
        sheet.getRow(design.header())
                .forEach(cell -> CellUtil.setCellStyleProperty(cell, CellPropertyType.WRAP_TEXT, true));
        List<Message> ofCells = new FigureCells(design, scales, sheet, totals).write();
        design.figures().keySet().forEach(column -> fit(sheet, column));
        design.lines().keySet().forEach(row -> sheet.getRow(row).forEach(ConsolidatedBook::fitLabel));
        List<String> doubts = new ArrayList<>(warnings);
        ofCells.forEach(text -> doubts.add(text.in(language)));
        int first = design.signature();
        if (!doubts.isEmpty() && first <= area.getLastRow()) {
            sheet.shiftRows(first, area.getLastRow(), doubts.size() + 1, true, false);
        }
        IntStream.range(0, doubts.size()).forEach(i -> note(sheet, first + i, doubts.get(i)));
        sheet.createRow(sheet.getLastRowNum() + 1);
        List.of(notes).forEach(text -> note(sheet, sheet.getLastRowNum() + 1, text));
        sheet.forEach(this::fitHeight);
    }

    /** The same sheets give the same bytes. */
    byte[] finish(String title) throws IOException {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        try (workbook) {
            workbook.getProperties().getCoreProperties().setTitle(title);
            workbook.getProperties().getCoreProperties().setCreator("Landfall");
            workbook.getProperties().getCoreProperties().setCreated(Optional.empty());
            workbook.write(written);
        }
        ByteArrayOutputStream timeless = new ByteArrayOutputStream();
        TimelessZip.copy(written.toByteArray(), timeless);
        return timeless.toByteArray();
    }

    private String unused(String wanted) {
        String safe = WorkbookUtil.createSafeSheetName(wanted);
        String name = safe;
        for (int number = 2; workbook.getSheet(name) != null; number++) {
            String ending = " " + number;
            name = safe.substring(0, Math.min(safe.length(), MAX_NAME_LENGTH - ending.length())) + ending;
        }
        return name;
    }

    /** Nothing is hidden: a line that one sender hides may have the figures of another. */
    private void copyGrid(XSSFSheet sheet) {
        Sheet lent = design.sheet();
        for (CellAddress at : area) {
            Cell cell = CellUtil.getRow(at.getRow(), sheet).createCell(at.getColumn());
            design.cell(at).ifPresent(own -> cell.setCellStyle(styles.like(own.getCellStyle())));
        }
        for (Row row : lent) {
            if (area.containsRow(row.getRowNum())
                    && row.getHeight() > 0
                    && row.getHeight() != lent.getDefaultRowHeight()) {
                sheet.getRow(row.getRowNum()).setHeight(row.getHeight());
            }
        }
        IntStream.rangeClosed(0, area.getLastColumn())
                .forEach(column ->
                        sheet.setColumnWidth(column, Math.min(lent.getColumnWidth(column), 255 * UNITS_A_CHARACTER)));
        lent.getMergedRegions().stream()
                .filter(merged ->
                        area.isInRange(merged.getLastRow(), merged.getLastColumn()) && merged.getNumberOfCells() > 1)
                .filter(merged -> !coversFigure(merged))
                .forEach(sheet::addMergedRegionUnsafe);
    }

    /** One sender may have merged cells that others fill. */
    private boolean coversFigure(CellRangeAddress merged) {
        return design.lines().keySet().stream().filter(merged::containsRow).count()
                        * design.figures().keySet().stream()
                                .filter(merged::containsColumn)
                                .count()
                > 1;
    }

    private void setUpPage(XSSFSheet sheet) {
        sheet.setDisplayGridlines(design.sheet().isDisplayGridlines());
        sheet.getPrintSetup().setLandscape(design.sheet().getPrintSetup().getLandscape());
        sheet.getPrintSetup().setPaperSize(PrintSetup.A4_PAPERSIZE);
        sheet.setFitToPage(true);
        sheet.getPrintSetup().setFitHeight((short) 0);
        sheet.setRepeatingRows(design.sheet().getRepeatingRows());
    }

    /** Gives a format to figures without one, and widens the column, since totals are longer than one sender's figures. */
    private void fit(Sheet sheet, int column) {
        List<Cell> numbers = new ArrayList<>();
        for (Row row : sheet) {
            Cell cell = row.getCell(column);
            if (Calculation.type(cell) == CellType.NUMERIC) {
                numbers.add(cell);
            } else if (cell.toString().equals(FigureCells.NO_FIGURE)) {
                CellUtil.setAlignment(cell, HorizontalAlignment.RIGHT);
            }
        }
        int digits = numbers.stream()
                .filter(ConsolidatedBook::lacksFormat)
                .mapToInt(cell -> digits(cell.getNumericCellValue()))
                .reduce(0, Math::max);
        short format = workbook.createDataFormat().getFormat(digits == 0 ? "#,##0" : "#,##0." + "0".repeat(digits));
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        for (Cell cell : numbers) {
            if (lacksFormat(cell)) {
                CellUtil.setCellStyleProperty(cell, CellPropertyType.DATA_FORMAT, format);
            }
            widen(cell, Math.min(shown.formatCellValue(cell).length() + 2, 40));
        }
    }

    /** A label is cut off where the next cell is filled. */
    private static void fitLabel(Cell cell) {
        if (cell.getCellType() == CellType.STRING && !cell.getCellStyle().getWrapText()) {
            Cell next = cell.getRow().getCell(cell.getColumnIndex() + 1);
            if (next != null && next.getCellType() != CellType.BLANK) {
                widen(cell, Math.min(cell.getStringCellValue().length() + 1, MAX_LABEL_WIDTH));
            }
        }
    }

    private static void widen(Cell cell, int characters) {
        Sheet sheet = cell.getSheet();
        int lacking = characters * UNITS_A_CHARACTER - width(sheet, extent(cell));
        sheet.setColumnWidth(cell.getColumnIndex(), sheet.getColumnWidth(cell.getColumnIndex()) + Math.max(0, lacking));
    }

    /** Spreadsheets don't fit a row to merged cells, and LibreOffice may print wrapped text in one line's height. A lent height stays. */
    private void fitHeight(Row row) {
        if (row.getHeight() != row.getSheet().getDefaultRowHeight()) {
            return;
        }
        for (Cell cell : row) {
            if (cell.getCellType() == CellType.STRING && cell.getCellStyle().getWrapText()) {
                CellRangeAddress extent = extent(cell);
                int points = Math.max(
                        1,
                        workbook.getFontAt(cell.getCellStyle().getFontIndex()).getFontHeightInPoints());
                int characters = width(row.getSheet(), extent)
                        * workbook.getFontAt(0).getFontHeightInPoints()
                        / points
                        / UNITS_A_CHARACTER;
                float below =
                        (extent.getLastRow() - row.getRowNum()) * row.getSheet().getDefaultRowHeightInPoints();
                // Many letters are wider than the digit by which a column is measured.
                float needed =
                        lines(cell.getStringCellValue(), Math.max(1, characters * 9 / 10)) * (points + 4f) - below;
                if (needed > row.getHeightInPoints()) {
                    row.setHeightInPoints(Math.min(needed, MAX_ROW_POINTS));
                }
            }
        }
    }

    /** A line ends behind its last whole word, or within a word that is too long. */
    private static int lines(String text, int characters) {
        Pattern line = Pattern.compile("(?=\\S)(?:.{1," + characters + "}(?!\\S)|.{" + characters + "})");
        return (int) line.matcher(text).results().count();
    }

    /** The cell with those that are merged with it. */
    private static CellRangeAddress extent(Cell cell) {
        return cell.getSheet().getMergedRegions().stream()
                .filter(merged -> merged.isInRange(cell))
                .findFirst()
                .orElse(CellRangeAddress.valueOf(cell.getAddress().formatAsString()));
    }

    private static boolean lacksFormat(Cell cell) {
        return cell.getCellStyle().getDataFormatString().matches("(?i)General|@");
    }

    /** Sums keep their decimals; a quotient gets two. */
    private static int digits(double number) {
        int digits = BigDecimal.valueOf(number)
                .setScale(6, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .scale();
        return digits > 3 ? 2 : digits;
    }

    private static int width(Sheet sheet, CellRangeAddress cells) {
        return IntStream.rangeClosed(cells.getFirstColumn(), cells.getLastColumn())
                .map(sheet::getColumnWidth)
                .sum();
    }

    private void note(Sheet sheet, int index, String text) {
        Row row = sheet.createRow(index);
        row.createCell(0).setCellStyle(note);
        text(row.getCell(0), text);
        sheet.addMergedRegionUnsafe(new CellRangeAddress(row.getRowNum(), row.getRowNum(), 0, area.getLastColumn()));
    }

    /** It stays a text also when a person edits its cell. */
    private static void text(Cell cell, String text) {
        cell.setCellValue(text.replaceAll("_(?=x\\p{XDigit}{4}_)", "_x005F_"));
        if (text.matches("(?s)[-=+@].*")) {
            CellUtil.setCellStyleProperty(cell, CellPropertyType.QUOTE_PREFIXED, true);
        }
    }
}
