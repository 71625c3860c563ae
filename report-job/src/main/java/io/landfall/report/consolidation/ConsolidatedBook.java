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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.HorizontalAlignment;
import org.apache.poi.ss.usermodel.PictureData;
import org.apache.poi.ss.usermodel.PrintSetup;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.VerticalAlignment;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.ss.util.SheetUtil;
import org.apache.poi.ss.util.WorkbookUtil;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** A new workbook with the sheets of a form for each sender, and a last sheet of notes. Nothing of a file but its {@link Design}s gets into it. */
final class ConsolidatedBook {
    private static final int UNITS_A_CHARACTER = 256;
    private static final int MAX_NAME_LENGTH = 31;
    private static final int NOTE_POINTS = 9;
    private static final int MAX_LABEL_WIDTH = 60;
    private static final int MAX_ROW_POINTS = 409;
    private static final int MAX_SHEET_PART = 14;
    private static final int NOTES_WIDTH = 95;
    private static final Pattern LAST_NUMBER = Pattern.compile("(№ ?)?\\b\\d{1,4}[»\")]?$");

    private final XSSFWorkbook workbook = new XSSFWorkbook();
    private final CellStyle note = workbook.createCellStyle();
    private final List<Design> designs;
    private final Function<String, Optional<Percent>> scales;
    private final Map<Workbook, Styles> styles = new HashMap<>();
    private final Map<PictureData, Integer> pictures = new HashMap<>();
    private final List<String> ofCells = new ArrayList<>();
    private final BiPredicate<String, String> hasMeans;
    private final String language;
    private final String notesName;

    ConsolidatedBook(
            List<Design> designs,
            Function<String, Optional<Percent>> scales,
            BiPredicate<String, String> hasMeans,
            String language) {
        this.designs = designs;
        this.scales = scales;
        this.hasMeans = hasMeans;
        this.language = language;
        this.notesName = Message.of("consolidated.notes").in(language);
        // Backwards, so that the first design gives the workbook its font.
        for (int i = designs.size() - 1; i >= 0; i--) {
            styles.computeIfAbsent(designs.get(i).grid().sheet().getWorkbook(), own -> new Styles(own, workbook));
        }
        Font small = workbook.createFont();
        small.setFontName(workbook.getFontAt(0).getFontName());
        small.setFontHeightInPoints((short) NOTE_POINTS);
        note.setFont(small);
        note.setWrapText(true);
        note.setVerticalAlignment(VerticalAlignment.TOP);
    }

    /**
     * Adds the sheets of one form.
     *
     * @param totals by line and by the formula of the column
     * @param isInDoubt whether its figures are incomplete or in doubt; one line above the signatures then points to the notes
     */
    void add(
            String name,
            Function<Design, Map<CellAddress, String>> texts,
            BiFunction<String, String, Value> totals,
            boolean isInDoubt) {
        for (int i = 0; i < designs.size(); i++) {
            Design design = designs.get(i);
            XSSFSheet sheet = workbook.createSheet(unused(name, designs.size() == 1 ? "" : ending(design, i + 1)));
            copyGrid(design, sheet);
            setUpPage(design.grid().sheet(), sheet);
            texts.apply(design)
                    .forEach((at, text) -> text(SheetUtil.getCell(sheet, at.getRow(), at.getColumn()), text));
            List<Message> doubts = new FigureCells(design, scales, hasMeans, sheet, totals).write();
            doubts.forEach(doubt -> ofCells.add(Message.of("consolidated.on-sheet")
                    .with("sheet", sheet.getSheetName())
                    .with("text", doubt)
                    .in(language)));
            design.blocks().forEach(block -> fit(sheet, design, block));
            boolean warns = (isInDoubt || !doubts.isEmpty()) && !design.blocks().isEmpty();
            IntUnaryOperator moved = warns ? warn(design, sheet) : IntUnaryOperator.identity();
            sheet.forEach(this::fitHeight);
            design.grid().pictures().forEach(picture -> picture.moved(moved).draw(sheet, stored(picture.data())));
        }
    }

    private int stored(PictureData picture) {
        return pictures.computeIfAbsent(
                picture, any -> workbook.addPicture(picture.getData(), picture.getPictureType()));
    }

    /** Returns where the rows have moved. */
    private IntUnaryOperator warn(Design design, Sheet sheet) {
        int first = design.signature();
        if (first <= design.lastRow()) {
            sheet.shiftRows(first, design.lastRow(), 2, true, false);
        }
        note(
                sheet,
                first,
                design.lastColumn(),
                Message.of("consolidated.in-doubt").with("sheet", notesName).in(language));
        return row -> row < first ? row : row + 2;
    }

    private void addNotes(String title, List<String> notes) {
        XSSFSheet sheet = workbook.createSheet(notesName);
        // LibreOffice does not shrink a single column to the page.
        sheet.setColumnWidth(0, NOTES_WIDTH / 2 * UNITS_A_CHARACTER);
        sheet.setColumnWidth(1, sheet.getColumnWidth(0));
        sheet.setDisplayGridlines(false);
        fitToPage(sheet);
        Font bold = workbook.createFont();
        bold.setFontName(workbook.getFontAt(0).getFontName());
        bold.setBold(true);
        note(sheet, 0, 1, notesName + ". " + title);
        CellUtil.setFont(sheet.getRow(0).getCell(0), bold);
        Stream.concat(notes.stream(), ofCells.stream())
                .forEach(text -> note(sheet, Math.max(2, sheet.getLastRowNum() + 1), 1, text));
        sheet.forEach(this::fitHeight);
    }

    /** Adds the sheet with these notes and those on cells. The same sheets give the same bytes. */
    byte[] finish(String title, List<String> notes) throws IOException {
        addNotes(title, notes);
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

    private static String ending(Design design, int number) {
        String name = design.name();
        return ", " + (name.isEmpty() || name.length() > MAX_SHEET_PART ? Integer.toString(number) : name);
    }

    /** A long name is cut, and its ending is not. */
    private String unused(String wanted, String ending) {
        for (int number = 1; ; number++) {
            String end = (number == 1 ? "" : " " + number) + ending;
            String name = WorkbookUtil.createSafeSheetName(cut(wanted, MAX_NAME_LENGTH - end.length()) + end);
            if (workbook.getSheet(name) == null && !name.equalsIgnoreCase(notesName)) {
                return name;
            }
        }
    }

    /** Schools and hospitals may differ only in the number at the end of their names, so it stays. */
    private static String cut(String name, int length) {
        if (name.length() <= length) {
            return name.stripTrailing();
        }
        Matcher number = LAST_NUMBER.matcher(name);
        String end = number.find() ? "…" + number.group() : "";
        return name.substring(0, Math.max(0, length - end.length())).stripTrailing() + end;
    }

    /** Nothing is hidden: a line that one sender hides may have the figures of another. */
    private void copyGrid(Design design, XSSFSheet sheet) {
        Grid grid = design.grid();
        Sheet lent = grid.sheet();
        Styles own = Objects.requireNonNull(styles.get(lent.getWorkbook()));
        CellRangeAddress area = new CellRangeAddress(0, design.lastRow(), 0, design.lastColumn());
        for (CellAddress at : area) {
            Cell cell = CellUtil.getRow(at.getRow(), sheet).createCell(at.getColumn());
            grid.cell(at).ifPresent(like -> cell.setCellStyle(own.like(like.getCellStyle())));
        }
        sheet.forEach(row -> grid.row(row.getRowNum())
                .map(Row::getHeight)
                .filter(height -> height > 0 && height != lent.getDefaultRowHeight())
                .ifPresent(row::setHeight));
        IntStream.rangeClosed(0, area.getLastColumn())
                .forEach(column ->
                        sheet.setColumnWidth(column, Math.min(lent.getColumnWidth(column), 255 * UNITS_A_CHARACTER)));
        grid.merged().stream()
                .filter(merged ->
                        area.isInRange(merged.getLastRow(), merged.getLastColumn()) && merged.getNumberOfCells() > 1)
                .filter(merged -> !coversFigures(design, merged))
                .forEach(sheet::addMergedRegionUnsafe);
    }

    /** One sender may have merged cells that others fill. */
    private static boolean coversFigures(Design design, CellRangeAddress merged) {
        return design.blocks().stream()
                        .flatMap(Design.Block::cells)
                        .filter(merged::isInRange)
                        .count()
                > 1;
    }

    private static void setUpPage(Sheet lent, XSSFSheet sheet) {
        sheet.setDisplayGridlines(lent.isDisplayGridlines());
        sheet.getPrintSetup().setLandscape(lent.getPrintSetup().getLandscape());
        sheet.setRepeatingRows(lent.getRepeatingRows());
        fitToPage(sheet);
        if (lent.getFitToPage()) {
            sheet.getPrintSetup().setFitHeight(lent.getPrintSetup().getFitHeight());
        }
    }

    private static void fitToPage(XSSFSheet sheet) {
        sheet.getPrintSetup().setPaperSize(PrintSetup.A4_PAPERSIZE);
        sheet.setFitToPage(true);
        sheet.getPrintSetup().setFitHeight((short) 0);
    }

    private void fit(Sheet sheet, Design design, Design.Block block) {
        if (block.hasHead()) {
            sheet.getRow(block.header()).forEach(ConsolidatedBook::fitHead);
        }
        List<Row> rows = IntStream.rangeClosed(
                        block.header(),
                        design.isUploaded() ? design.lastRow() : block.lines().lastKey())
                .<Row>mapToObj(sheet::getRow)
                .toList();
        block.figures().keySet().forEach(column -> fit(rows, column));
        block.lines().keySet().forEach(row -> sheet.getRow(row).forEach(ConsolidatedBook::fitLabel));
    }

    /** Gives a format to figures without one, and widens the column, since totals are longer than one sender's figures. */
    private void fit(List<Row> rows, int column) {
        List<Cell> numbers = new ArrayList<>();
        for (Row row : rows) {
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

    /** A head that is too long for its column would be cut off in print. It is wrapped between its words. */
    private static void fitHead(Cell cell) {
        if (!cell.getCellStyle().getWrapText() && cell.getCellStyle().getRotation() == 0) {
            Stream.of(cell.toString().split("\\s+"))
                    .forEach(word -> widen(cell, Math.min(word.length() + 2, MAX_LABEL_WIDTH)));
        }
        CellUtil.setCellStyleProperty(cell, CellPropertyType.WRAP_TEXT, true);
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

    private void note(Sheet sheet, int index, int lastColumn, String text) {
        Row row = sheet.createRow(index);
        row.createCell(0).setCellStyle(note);
        text(row.getCell(0), text);
        sheet.addMergedRegionUnsafe(new CellRangeAddress(index, index, 0, Math.max(1, lastColumn)));
    }

    /** It stays a text also when a person edits its cell. */
    private static void text(Cell cell, String text) {
        cell.setCellValue(text.replaceAll("_(?=x\\p{XDigit}{4}_)", "_x005F_"));
        if (text.matches("(?s)[-=+@].*")) {
            CellUtil.setCellStyleProperty(cell, CellPropertyType.QUOTE_PREFIXED, true);
        }
    }
}
