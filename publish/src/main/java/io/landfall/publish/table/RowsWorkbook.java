package io.landfall.publish.table;

import io.landfall.contract.internal.total.ZoneNames;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.StyleSetter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;

/**
 * Writes results as a workbook in which numbers are numbers and days are days. What a spreadsheet would change, such as numbers
 * with more than 15 digits, is a text; no text is ever a formula. Instants are shown in the zone of their {@link Heading}.
 */
public final class RowsWorkbook implements Closeable {
    /** Rows of a sheet, without its header. */
    public static final int MOST_ROWS = 1_048_575;

    private static final int MOST_COLUMNS = 16_384;
    private static final int LONGEST_CELL = 32_767;
    private static final int MOST_DIGITS = 15;
    private static final int MAX_BUFFERED_CELLS = 20_000;
    private static final int MAX_BUFFERED_ROWS = 100;
    private static final String HEADER = "FFE8EEF4";
    private static final String WARNING = "FFB3261E";

    /** In characters: room for the button of a filter, and for separators of thousands. */
    private static final int MARGIN = 5;

    private static final int MAX_LINE_WIDTH = 70;

    /** The end of a cell's format. The library writes formats without XML escapes, so they can't have quotes. */
    private static final String IN_UTC = " \\U\\T\\C";

    /** Before it, spreadsheets count days in different ways. */
    private static final LocalDate FIRST_DAY = LocalDate.of(1900, 3, 1);

    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);

    /** Drivers return infinity as a year beyond this one. */
    private static final int MAX_FINITE_YEAR = 290_000;

    private static final Pattern NO_XML = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]");

    /** Spreadsheets take this for the number of a character. */
    private static final Pattern ESCAPE = Pattern.compile("_(x[0-9A-Fa-f]{4}_)");

    private static final Pattern OUTER_BLANK = Pattern.compile("\\A\\s|\\s\\z");
    private static final int MAX_SHARED_LENGTH = 1 << 20;

    private final Set<String> shared = new HashSet<>();
    private final OutputStream out;
    private final Workbook workbook;
    private final String dayFormat;
    private final String integerFormat;
    private int sharedLength;

    /** Writes to a stream, and closes it in the end. */
    public RowsWorkbook(OutputStream out) {
        this(out, "yyyy-mm-dd", "0");
    }

    /** A workbook with separators of thousands in decimals, and with days as the readers of a language write them. */
    public static RowsWorkbook forReaders(OutputStream out, String language) {
        return new RowsWorkbook(out, language.equals("ru") ? "dd\\.mm\\.yyyy" : "yyyy-mm-dd", "#,##0");
    }

    private RowsWorkbook(OutputStream out, String dayFormat, String integerFormat) {
        this.dayFormat = dayFormat;
        this.integerFormat = integerFormat;
        this.out = out;
        this.workbook = new Workbook(out, "Landfall", "1.0");
    }

    /**
     * Writes a result to a sheet, and to further ones if it is too long.
     *
     * @param headings of the columns; their names if there are none
     * @return the number of rows
     */
    public long sheet(String title, List<Heading> headings, ResultSet rows) throws SQLException, IOException {
        Column[] columns = columns(headings, rows.getMetaData());
        Worksheet sheet = sheet(title, columns);
        int bufferedRows = Math.min(MAX_BUFFERED_ROWS, MAX_BUFFERED_CELLS / Math.max(1, columns.length));
        long all = 0;
        int sheets = 1;
        int row = 0;
        while (rows.next()) {
            if (row == MOST_ROWS) {
                finish(sheet, row, columns.length);
                sheet = sheet(title + " " + ++sheets, columns);
                row = 0;
            }
            row++;
            for (int i = 0; i < columns.length; i++) {
                Object value = value(rows, i + 1, columns[i]);
                write(
                        sheet,
                        row,
                        i,
                        value instanceof String text
                                ? columns[i].heading().words().apply(text)
                                : value,
                        columns[i].isUtc() ? IN_UTC : "");
            }
            if (row % bufferedRows == 0) {
                sheet.flush();
            }
            all++;
        }
        finish(sheet, row, columns.length);
        return all;
    }

    private static void finish(Worksheet sheet, int rows, int columns) throws IOException {
        if (columns > 0) {
            sheet.setAutoFilter(0, 0, rows, columns - 1);
        }
        sheet.finish();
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

    private enum Kind {
        DAY(12),
        TIME(24),
        ZONED_TIME(28),
        TEXT(24),
        OTHER(15);

        /** In characters. Spreadsheets show ### for a number or time that does not fit. */
        private final int width;

        Kind(int width) {
            this.width = width;
        }
    }

    /**
     * What stands above a column.
     *
     * @param words puts its texts into other words
     * @param zone of its instants, if it has any
     */
    public record Heading(String name, UnaryOperator<String> words, ZoneId zone) {
        /** Leaves instants in UTC. */
        public Heading(String name, UnaryOperator<String> words) {
            this(name, words, ZoneOffset.UTC);
        }

        /** Leaves texts as they are. */
        public Heading(String name, ZoneId zone) {
            this(name, UnaryOperator.identity(), zone);
        }

        /** Leaves all values as they are. */
        public Heading(String name) {
            this(name, UnaryOperator.identity());
        }
    }

    /** Programs rely on the headers of times in UTC, so the format of the cells names that zone. The header names any other. */
    private record Column(Heading heading, Kind kind) {
        boolean isUtc() {
            return kind == Kind.ZONED_TIME && heading.zone().normalized().equals(ZoneOffset.UTC);
        }

        String header() {
            return kind != Kind.ZONED_TIME || isUtc()
                    ? heading.name()
                    : ZoneNames.titled(heading.name(), heading.zone());
        }
    }

    private static Column[] columns(List<Heading> headings, ResultSetMetaData data) throws SQLException {
        if (data.getColumnCount() > MOST_COLUMNS) {
            throw new SQLException("a workbook has at most " + MOST_COLUMNS + " columns, and these are "
                    + data.getColumnCount() + "; choose some, or csv");
        }
        Column[] columns = new Column[data.getColumnCount()];
        for (int i = 0; i < columns.length; i++) {
            String type = data.getColumnTypeName(i + 1).toLowerCase(Locale.ROOT);
            Kind kind = switch (data.getColumnType(i + 1)) {
                case Types.DATE -> Kind.DAY;
                case Types.TIMESTAMP -> type.equals("timestamptz") ? Kind.ZONED_TIME : Kind.TIME;
                case Types.TIMESTAMP_WITH_TIMEZONE -> Kind.ZONED_TIME;
                case Types.VARCHAR -> Kind.TEXT;
                default -> Kind.OTHER;
            };
            columns[i] =
                    new Column(headings.isEmpty() ? new Heading(data.getColumnLabel(i + 1)) : headings.get(i), kind);
        }
        return columns;
    }

    private Worksheet sheet(String title, Column[] columns) {
        Worksheet sheet = workbook.newWorksheet(title);
        sheet.freezePane(0, 1);
        for (int i = 0; i < columns.length; i++) {
            sheet.width(
                    i,
                    Math.min(
                            40,
                            Math.max(
                                    columns[i].kind().width, columns[i].header().length() + MARGIN)));
            sheet.value(0, i, text(columns[i].header()));
            sheet.style(0, i).bold().fillColor(HEADER).set();
        }
        return sheet;
    }

    private static @Nullable Object value(ResultSet rows, int column, Column about) throws SQLException {
        return switch (about.kind()) {
            case DAY -> orInfinity(rows.getObject(column, LocalDate.class));
            case TIME -> orInfinity(rows.getObject(column, LocalDateTime.class));
            case ZONED_TIME -> {
                Object value = orInfinity(rows.getObject(column, OffsetDateTime.class));
                yield value instanceof OffsetDateTime time
                        ? time.atZoneSameInstant(about.heading().zone()).toLocalDateTime()
                        : value;
            }
            case TEXT, OTHER -> {
                Object value = rows.getObject(column);
                boolean isPlain = value == null || value instanceof Number || value instanceof Boolean;
                yield isPlain ? value : rows.getString(column);
            }
        };
    }

    private static @Nullable Object orInfinity(@Nullable Temporal time) {
        int year = time == null ? 0 : time.get(ChronoField.YEAR);
        if (Math.abs(year) <= MAX_FINITE_YEAR) {
            return time;
        }
        return year > 0 ? "infinity" : "-infinity";
    }

    private void write(Worksheet sheet, int row, int column, @Nullable Object value, String afterTime) {
        if (value instanceof Number number && fits(number)) {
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
                    .format(dayFormat
                            + (time.truncatedTo(ChronoUnit.SECONDS).equals(time) ? " hh:mm:ss" : " hh:mm:ss.000")
                            + afterTime)
                    .set();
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
            sheet.inlineString(
                    row,
                    column,
                    OUTER_BLANK
                            .matcher(text)
                            .replaceAll(
                                    blank -> "_x%04X_".formatted(blank.group().codePointAt(0))));
        }
    }

    private static boolean fits(LocalDate day) {
        return !day.isBefore(FIRST_DAY) && !day.isAfter(LAST_DAY);
    }

    private static boolean fits(Number number) {
        if (number instanceof Double || number instanceof Float) {
            return Double.isFinite(number.doubleValue());
        }
        return new BigDecimal(number.toString()).stripTrailingZeros().precision() <= MOST_DIGITS;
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
            workbook.close();
        }
    }
}
