package io.landfall.format.sheet;

import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RowMarks;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the sheets, rows and cells of a workbook of any format in their order, and enforces the limits that all formats share. */
public final class BookBuilder {

    /** Rows of a sheet, as in Excel. */
    public static final int MAX_ROWS = 1_048_576;

    /** Columns of a sheet, as in Excel. */
    public static final int MAX_COLUMNS = 16_384;

    /** Characters of a cell. */
    public static final int MAX_CELL = 1 << 20;

    /** Sheets of a workbook. */
    public static final int MAX_SHEETS = 10_000;

    /** Merged ranges of a workbook. */
    public static final int MAX_MERGES = 2_000_000;

    /** Shown for a formula without a stored value. */
    static final String NO_VALUE = "=?";

    private static final int MAX_ALL_ROWS = 50_000_000;

    private static final int MAX_ROW_BYTES = RecordLimits.RECORD / 2;
    private static final int MAX_SIGNS = 200;
    private static final int HEAD_LINES = 200;
    private static final int BLOCK = 256 << 10;

    /** Characters of the first formulas of a workbook, which are kept. That is enough for a fixed form. */
    private static final int MAX_FORMULA_TEXT = 32 << 10;

    private final CellStore store;
    private final ContentLimits limits;
    private final long fileBytes;
    private final Map<String, Sheet> sheets = new LinkedHashMap<>();
    private final NumberCell number = new NumberCell();
    private Sheet sheet;
    private byte[] block = new byte[1 << 12];
    private int used;
    private int rowStart;
    private int line;
    private int lastColumn;
    private int flags;
    private TextStyle textStyle = TextStyle.PLAIN;
    private int rowCells;
    private int outline;
    private int indent;
    private boolean isRowBold;
    private boolean isRowHidden;
    private boolean from1904;
    private boolean recalculates;
    private long allRows;
    private long announced;
    private int merges;
    private int signs;
    private int formulaText;

    BookBuilder(CellStore store, ContentLimits limits, long fileBytes) {
        this.store = store;
        this.limits = limits;
        this.fileBytes = fileBytes;
        this.sheet = new Sheet("", false, store);
    }

    /** The refusal of a file that has more of something than a limit allows. */
    public static UnreadableFileException tooLarge(Message limit) {
        return new UnreadableFileException(
                RecordLimits.TOO_LONG, Message.of("sheet.too-large").with("limit", limit));
    }

    /** The refusal of the current row for a cell above {@link #MAX_CELL}. */
    public UnreadableFileException longCell() {
        return new UnreadableFileException(
                RecordLimits.TOO_LONG,
                Message.of("xlsx.long-cell").with("row", line).with("max", MAX_CELL));
    }

    /** Sets whether the following sheets count days from 1904. */
    public void from1904(boolean holds) {
        from1904 = holds;
    }

    /** Sets whether formulas are calculated when the workbook is opened. If all of a sheet have stored zero, they have no values then. */
    public void recalculates(boolean holds) {
        recalculates = holds;
    }

    public void sheet(String name, boolean hidden) throws IOException {
        endSheet();
        if (sheets.size() == MAX_SHEETS) {
            throw tooLarge(Message.of("sheet.limit.sheets").with("max", MAX_SHEETS));
        }
        String unique = name.substring(0, Math.min(name.length(), 255));
        while (sheets.containsKey(unique)) {
            unique += " (" + (sheets.size() + 1) + ")";
        }
        begin(unique, hidden);
    }

    private void begin(String name, boolean hidden) {
        sheet = new Sheet(name, hidden, store);
        sheet.from1904 = from1904;
        sheet.isUncalculated = recalculates;
        sheets.put(name, sheet);
        used = 0;
        rowStart = 0;
        line = 0;
    }

    /** Says that the current sheet is hidden. */
    public void hideSheet() {
        sheet.hidden = true;
    }

    /** Drops what the current sheet has. */
    public void restartSheet() {
        merges -= sheet.merges.size();
        begin(sheet.name(), sheet.isHidden());
    }

    /** Gives up the current sheet. That matters only if it is read. */
    public void failSheet(UnreadableFileException cause) {
        restartSheet();
        sheet.failure = Optional.of(cause);
    }

    /** The number of the current row; 0 before the first. */
    public int line() {
        return line;
    }

    /** Counts bytes against the limit of expansion, before repeated cells are expanded to them. */
    public void announce(long bytes) throws UnreadableFileException {
        announced += bytes;
        limits.check(announced, fileBytes);
    }

    public void row(int next, boolean hidden) throws IOException {
        if (next <= line) {
            throw new IOException("row " + next + " follows row " + line);
        }
        if (next > MAX_ROWS) {
            throw new UnreadableFileException(
                    "corrupt",
                    tooLarge(Message.of("sheet.limit.rows").with("max", MAX_ROWS))
                            .coded());
        }
        endRow();
        if (used >= BLOCK) {
            flush();
        }
        line = next;
        isRowHidden = hidden;
        rowStart = used;
        used += StoredCell.HEAD;
        lastColumn = -1;
        flags = 0;
        rowCells = 0;
        outline = 0;
        indent = 0;
    }

    /** Sets the level of the current row in the outline. A negative one is none. */
    public void outline(int level) {
        outline = Math.max(0, level);
    }

    /** The column of the current cell; -1 before the first of a row. */
    public int column() {
        return lastColumn;
    }

    /** Begins a cell, which then gets one value at most. */
    public void cell(int column) throws IOException {
        if (column <= lastColumn || column >= MAX_COLUMNS || line == 0) {
            throw new IOException("row " + line + " has its cells in no order, or more than " + MAX_COLUMNS);
        }
        lastColumn = column;
        flags = 0;
        textStyle = TextStyle.PLAIN;
    }

    /** Sets the style of the current cell, before its value. */
    public void style(TextStyle style) {
        textStyle = style;
    }

    /** Says that the current cell is calculated, and whether it adds up cells above it. */
    public void formula(boolean isSum) {
        flags = StoredCell.CALCULATED | (isSum ? StoredCell.SUM : 0);
    }

    /** The same from the text of a formula. */
    public void formula(String text) {
        formula(SumFormula.isOfCellsAbove(text, lastColumn, line));
        if (!text.isEmpty() && formulaText + text.length() <= MAX_FORMULA_TEXT) {
            formulaText += text.length();
            sheet.formulas.put(Sheet.place(line, lastColumn), text);
        }
    }

    /** Says that the current cell has no stored value, which matters if it is calculated. */
    public void noValue() {
        if (flags != 0) {
            put(CellType.FORMULA, NO_VALUE.getBytes(StandardCharsets.UTF_8), 0, NO_VALUE.length());
        }
    }

    /** Sets a value that is written as {@link CellType} says. An empty one is none. */
    public void value(CellType type, String text) throws UnreadableFileException {
        if (text.length() > MAX_CELL) {
            throw longCell();
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        value(type, utf8, 0, utf8.length);
    }

    /** The same from valid UTF-8 of a permitted length. */
    public void value(CellType type, byte[] utf8, int offset, int length) {
        sheet.isUncalculated &= flags == 0;
        put(type, utf8, offset, length);
    }

    /** Sets a number with a decimal point, which its style may make a date. What is no number stays a text. */
    public void number(String text, NumberStyle style) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        number(utf8, 0, utf8.length, style);
    }

    /** The same from UTF-8. */
    public void number(byte[] utf8, int offset, int length, NumberStyle style) {
        sheet.isUncalculated = sheet.isUncalculated
                && (flags == 0
                        || new String(utf8, offset, Math.min(length, 4), StandardCharsets.UTF_8).matches("0|0\\.0"));
        CellType type = number.read(utf8, offset, length, style, from1904);
        put(type, number.text, number.start, number.length);
        if (!style.sign().isEmpty()) {
            addSign(new Sheet.Signed(lastColumn, style.sign()));
        }
    }

    private void addSign(Sheet.Signed signed) {
        BitSet lines = sheet.signedLines.get(signed);
        if (lines == null && signs < MAX_SIGNS) {
            signs++;
            lines = new BitSet();
            sheet.signedLines.put(signed, lines);
        }
        if (lines != null) {
            lines.set(line);
        }
    }

    /** Sets a date or timestamp in ISO 8601. What is none stays a text. */
    public void date(String iso) throws UnreadableFileException {
        boolean utc = iso.endsWith("Z");
        try {
            if (iso.length() == 10) {
                value(CellType.DATE, LocalDate.parse(iso).toString());
                return;
            }
            LocalDateTime time = LocalDateTime.parse(utc ? iso.substring(0, iso.length() - 1) : iso);
            value(CellType.TIMESTAMP, DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time) + (utc ? "Z" : ""));
        } catch (DateTimeParseException e) {
            value(CellType.TEXT, iso);
        }
    }

    private void put(CellType type, byte[] utf8, int offset, int length) {
        if (length == 0) {
            return;
        }
        isRowBold = rowCells == 0 ? textStyle.bold() : isRowBold;
        if (++rowCells <= 2 && type == CellType.TEXT) {
            int spaces = 0;
            while (spaces < length && utf8[offset + spaces] == ' ') {
                spaces++;
            }
            indent = Math.max(indent, spaces == length ? 0 : textStyle.indent() + spaces);
        }
        boolean isCut = used - rowStart + length > MAX_ROW_BYTES;
        int kept = isCut ? 1 : length;
        int end = used + StoredCell.HEAD + kept;
        if (end > block.length) {
            block = Arrays.copyOf(block, end + end / 2);
        }
        StoredCell.put(block, used, lastColumn, isCut ? CellType.FORMULA : type, isCut ? StoredCell.CUT : flags, kept);
        System.arraycopy(utf8, offset, block, used + StoredCell.HEAD, kept);
        used = end;
        sheet.columns.set(lastColumn);
    }

    /** Merges cells of the current sheet, at any time. A range that is none is ignored. */
    public void merge(int top, int bottom, int left, int right) throws UnreadableFileException {
        if (top < 1 || top > line || left < 0 || bottom < top || right < left || right >= MAX_COLUMNS) {
            return;
        }
        if (right - left >= 2) {
            sheet.mergedAcross.set(top);
        }
        if (bottom > top || (right > left && top <= HEAD_LINES)) {
            sheet.merges.add(new Sheet.Merge(top, bottom, left, right));
            if (++merges > MAX_MERGES) {
                throw tooLarge(Message.of("sheet.limit.merges").with("max", MAX_MERGES));
            }
        }
    }

    private void endRow() {
        if (used > rowStart + StoredCell.HEAD) {
            StoredCell.putRow(block, rowStart, line, used - rowStart - StoredCell.HEAD);
            StoredCell.mark(block, rowStart, new RowMarks(outline, indent, isRowBold));
            sheet.lines.set(line);
            sheet.hiddenLines.set(line, isRowHidden);
        } else {
            used = rowStart;
        }
    }

    private void flush() throws IOException {
        limits.check(store.size() + used, fileBytes);
        if (store.size() > limits.spoolBytes()) {
            throw tooLarge(Message.of("sheet.limit.megabytes").with("max", limits.spoolBytes() >> 20));
        }
        if (used > 0) {
            sheet.blocks.add(store.add(block, used));
        }
        used = 0;
    }

    private void endSheet() throws IOException {
        endRow();
        flush();
        sheet.merges.sort(Comparator.comparingInt(Sheet.Merge::top).thenComparingInt(Sheet.Merge::left));
        allRows += Math.max(1, Math.max(sheet.lines.length(), sheet.mergedAcross.length())) - 1;
        if (allRows > MAX_ALL_ROWS) {
            throw tooLarge(Message.of("sheet.limit.all-rows").with("max", MAX_ALL_ROWS));
        }
    }

    Book build() throws IOException {
        endSheet();
        if (sheets.isEmpty()) {
            throw new UnreadableFileException("no-sheet", Message.of("xlsx.no-sheets"));
        }
        return new Book(store, List.copyOf(sheets.values()));
    }
}
