package io.landfall.totals.table;

import io.landfall.contract.message.Message;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.StyleSetter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows as a workbook in which numbers are numbers and days are days. What a spreadsheet would change is a text, such as a
 * number with more than 15 digits, whose header gets a note; no text is ever a formula. Instants are shown in the zone of their {@link Heading}.
 */
public final class RowsWorkbook implements Closeable {
    /** Rows of a sheet, without its header. */
    public static final int MOST_ROWS = 1_048_575;

    /** Characters of a cell. */
    public static final int LONGEST_CELL = 32_767;

    private static final int MOST_COLUMNS = 16_384;
    private static final int MOST_DIGITS = 15;
    private static final int MAX_BUFFERED_CELLS = 20_000;
    private static final int MAX_BUFFERED_ROWS = 100;
    private static final String HEADER = "FFE8EEF4";
    private static final String FAULT = "FFFFD9D9";
    private static final String WARNING = "FFB3261E";

    /** In characters: room for the button of a filter, and for separators of thousands. */
    private static final int MARGIN = 5;

    private static final int MAX_HEADER_WIDTH = 40;
    private static final int MAX_LINE_WIDTH = 70;

    /** The end of a cell's format. The library writes formats without XML escapes, so they can't have quotes. */
    private static final String IN_UTC = " \\U\\T\\C";

    /** Before it, spreadsheets count days in different ways. */
    private static final LocalDate FIRST_DAY = LocalDate.of(1900, 3, 1);

    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);

    /** A later time would be rounded to the start of its day. */
    private static final LocalTime LAST_TIME = LocalTime.MAX.truncatedTo(ChronoUnit.MILLIS);

    private static final double NANOS_PER_DAY = 86_400e9;

    private static final Pattern NO_XML = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

    /** Spreadsheets take this for the number of a character. */
    private static final Pattern ESCAPE = Pattern.compile("_(x[0-9A-Fa-f]{4}_)");

    /** XML can't hold most control characters and changes CR. Workbooks write them as _x000D_, so such a text is escaped, too. */
    private static final Pattern INEXACT =
            Pattern.compile("[\\x00-\\x08\\x0B-\\x1F\\uFFFE\\uFFFF]|_(?=x[0-9A-Fa-f]{4})");

    private static final int MAX_SHARED_LENGTH = 1 << 20;

    private final Set<String> shared = new HashSet<>();
    private final OutputStream out;
    private final Workbook workbook;
    private final String dayFormat;
    private final String integerFormat;
    private final String language;
    private final Set<String> notes = new LinkedHashSet<>();
    private int sharedLength;
    private @Nullable Sheets open;

    /**
     * Writes to a stream, and closes it in the end.
     *
     * @param isForReaders whether decimals have separators of thousands, and days are written as in the language
     */
    public RowsWorkbook(OutputStream out, String language, boolean isForReaders) {
        this.dayFormat = isForReaders && language.equals("ru") ? "dd\\.mm\\.yyyy" : "yyyy-mm-dd";
        this.integerFormat = isForReaders ? "#,##0" : "0";
        this.language = language;
        this.out = out;
        this.workbook = new Workbook(out, "Landfall", "1.0");
    }

    /** A value that people correct and send back. It keeps each character, and stays a text when it is edited. */
    public record Editable(String text, boolean isFaulty) {}

    /** Writes a whole result under these names, with its instants in UTC. */
    public void result(String title, List<String> names, ResultSet rows) throws SQLException, IOException {
        ResultRows.copy(rows, table(title, ResultRows.headings(names, rows, any -> ZoneOffset.UTC)));
    }

    /** Begins a sheet, and ends the one before. Further ones follow if it gets too long. */
    public RowWriter table(String title, List<Heading> headings) throws IOException {
        if (headings.size() > MOST_COLUMNS) {
            throw new IOException("a workbook has at most " + MOST_COLUMNS + " columns, and these are "
                    + headings.size() + "; choose some, or csv");
        }
        endTable();
        open = new Sheets(title, headings);
        return open;
    }

    /** The notes that headers have got so far. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    private void endTable() throws IOException {
        if (open != null) {
            open.finish();
            open = null;
        }
    }

    /** The sheets of one table. */
    private final class Sheets implements RowWriter {
        private final String title;
        private final List<Heading> headings;
        private final int bufferedRows;
        private final Set<Integer> noted = new HashSet<>();
        private Worksheet sheet;
        private int sheets = 1;
        private int row;

        Sheets(String title, List<Heading> headings) {
            this.title = title;
            this.headings = headings;
            this.bufferedRows = Math.min(MAX_BUFFERED_ROWS, MAX_BUFFERED_CELLS / Math.max(1, headings.size()));
            this.sheet = begin(title, headings);
        }

        @Override
        public void add(@Nullable Object[] values) throws IOException {
            if (row == MOST_ROWS) {
                finish();
                sheet = begin(title + " " + ++sheets, headings);
                noted.clear();
                row = 0;
            }
            row++;
            for (int i = 0; i < values.length; i++) {
                Heading heading = headings.get(i);
                Object value = orInfinity(values[i]);
                if (value instanceof OffsetDateTime time) {
                    LocalDateTime local = time.atZoneSameInstant(heading.zone()).toLocalDateTime();
                    write(sheet, row, i, local, heading.isUtc() ? IN_UTC : "");
                } else {
                    write(sheet, row, i, value, "");
                }
                if (hasTooManyDigits(value) && noted.add(i)) {
                    String note = Message.of("publish.long-numbers")
                            .with("column", heading.name())
                            .in(language);
                    sheet.comment(0, i, text(note));
                    notes.add(note);
                }
            }
            if (row % bufferedRows == 0) {
                sheet.flush();
            }
        }

        void finish() throws IOException {
            if (!headings.isEmpty()) {
                sheet.setAutoFilter(0, 0, row, headings.size() - 1);
            }
            sheet.finish();
        }
    }

    /** A line of a sheet for people. A cell is a text or a {@link BigDecimal}; a single text may run across all columns. */
    public record Line(Style style, List<Object> cells) {
        /** How a line looks. */
        public enum Style {
            PLAIN,
            BOLD,
            HEADER,
            WARNING
        }
    }

    /** Writes a sheet of lines that prints one page wide. A header above a number is aligned with it. */
    public void sheet(String title, List<Line> lines) throws IOException {
        endTable();
        Worksheet sheet = workbook.newWorksheet(title);
        sheet.pageOrientation("landscape");
        sheet.setFitToPage(true);
        sheet.fitToWidth((short) 1);
        sheet.fitToHeight((short) 0);
        Map<Integer, Integer> widths = new HashMap<>();
        for (int row = 0; row < lines.size(); row++) {
            Line line = lines.get(row);
            List<Object> below = lines.get(Math.min(row + 1, lines.size() - 1)).cells();
            for (int i = 0; i < line.cells().size(); i++) {
                Object cell = line.cells().get(i);
                if (!cell.equals("")) {
                    write(sheet, row, i, cell, "");
                }
                // Without a named font, LibreOffice shows plain and styled cells in different ones.
                StyleSetter style = styled(sheet.style(row, i), line.style())
                        .fontName("Arial")
                        .verticalAlignment("top")
                        .wrapText(line.cells().size() > 1);
                if (cell instanceof BigDecimal number) {
                    style.format(integerFormat + (number.scale() > 0 ? "." + "0".repeat(number.scale()) : ""));
                } else if (i > 0) {
                    boolean isAboveNumber = i < below.size() && below.get(i) instanceof BigDecimal;
                    style.horizontalAlignment(line.style() == Line.Style.HEADER && isAboveNumber ? "right" : "left")
                            .indent(line.style() == Line.Style.HEADER && isAboveNumber ? 0 : 1);
                }
                style.set();
                widths.merge(i, line.cells().size() > 1 ? cell.toString().length() + MARGIN : 0, Math::max);
            }
        }
        widths.forEach((column, width) -> sheet.width(column, Math.min(MAX_LINE_WIDTH, width)));
        sheet.finish();
    }

    private static StyleSetter styled(StyleSetter cell, Line.Style style) {
        return switch (style) {
            case PLAIN -> cell;
            case BOLD -> cell.bold();
            case HEADER -> cell.bold().fillColor(HEADER);
            case WARNING -> cell.fontColor(WARNING);
        };
    }

    private Worksheet begin(String title, List<Heading> headings) {
        Worksheet sheet = workbook.newWorksheet(title);
        sheet.freezePane(0, 1);
        for (int i = 0; i < headings.size(); i++) {
            Heading.Kind kind = headings.get(i).kind();
            String header = headings.get(i).header();
            sheet.width(i, Math.max(kind.width, Math.min(MAX_HEADER_WIDTH, header.length() + MARGIN)));
            sheet.value(0, i, text(header));
            sheet.style(0, i).bold().fillColor(HEADER).set();
            if (kind == Heading.Kind.HIDDEN) {
                sheet.hideColumn(i);
            }
        }
        return sheet;
    }

    private static @Nullable Object orInfinity(@Nullable Object value) {
        int year = value instanceof Temporal time && !(time instanceof LocalTime) ? time.get(ChronoField.YEAR) : 0;
        if (Math.abs(year) <= RowWriter.MAX_FINITE_YEAR) {
            return value;
        }
        return year > 0 ? "infinity" : "-infinity";
    }

    private void write(Worksheet sheet, int row, int column, @Nullable Object value, String afterTime) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue()) && !hasTooManyDigits(number)) {
            sheet.value(row, column, number);
            if (number instanceof BigDecimal decimal && decimal.scale() > 0) {
                sheet.style(row, column)
                        .format(integerFormat + "." + "0".repeat(decimal.scale()))
                        .set();
            }
        } else if (value instanceof Boolean flag) {
            sheet.value(row, column, flag);
        } else if (value instanceof LocalDate day && fits(day)) {
            sheet.value(row, column, day);
            sheet.style(row, column).format(dayFormat).set();
        } else if (value instanceof LocalDateTime time && fits(time.toLocalDate())) {
            sheet.value(row, column, time);
            sheet.style(row, column)
                    .format(dayFormat + " " + format(time.toLocalTime()) + afterTime)
                    .set();
        } else if (value instanceof LocalTime time && !time.isAfter(LAST_TIME)) {
            sheet.value(row, column, time.toNanoOfDay() / NANOS_PER_DAY);
            sheet.style(row, column).format(format(time)).set();
        } else if (value instanceof Editable cell) {
            sheet.value(row, column, numbered(INEXACT, cell.text()));
            StyleSetter style = sheet.style(row, column).format("@");
            (cell.isFaulty() ? style.fillColor(FAULT) : style).set();
        } else if (value != null) {
            writeText(
                    sheet, row, column, text(value instanceof BigDecimal big ? big.toPlainString() : value.toString()));
        }
    }

    /** Shared strings stay in memory until the end, so they are only used for blanks that an inline string would lose. */
    private void writeText(Worksheet sheet, int row, int column, String text) {
        if (text.equals(text.trim())) {
            sheet.inlineString(row, column, text);
        } else if (sharedLength < MAX_SHARED_LENGTH || shared.contains(text)) {
            sharedLength += shared.add(text) ? text.length() : 0;
            sheet.value(row, column, text);
        } else {
            // Excel reads these numbers of characters; some libraries don't.
            sheet.inlineString(row, column, numbered(RowsCsv.OUTER_BLANK, text));
        }
    }

    private static String numbered(Pattern characters, String text) {
        return characters
                .matcher(text)
                .replaceAll(found -> "_x%04X_".formatted(found.group().codePointAt(0)));
    }

    private static String format(LocalTime time) {
        return time.truncatedTo(ChronoUnit.SECONDS).equals(time) ? "hh:mm:ss" : "hh:mm:ss.000";
    }

    private static boolean fits(LocalDate day) {
        return !day.isBefore(FIRST_DAY) && !day.isAfter(LAST_DAY);
    }

    private static boolean hasTooManyDigits(@Nullable Object value) {
        Object exact = value instanceof Long integer ? BigDecimal.valueOf(integer) : value;
        return exact instanceof BigDecimal number && number.stripTrailingZeros().precision() > MOST_DIGITS;
    }

    private static String text(String text) {
        String fitting = text;
        if (text.length() > LONGEST_CELL) {
            int end = LONGEST_CELL - 1;
            fitting = text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? end - 1 : end) + "…";
        }
        return ESCAPE.matcher(NO_XML.matcher(fitting).replaceAll("\uFFFD")).replaceAll("_x005F_$1");
    }

    @Override
    public void close() throws IOException {
        try (out) {
            endTable();
            workbook.close();
        }
    }
}
