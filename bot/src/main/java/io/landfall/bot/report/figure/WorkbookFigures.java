package io.landfall.bot.report.figure;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ExcelReaderException;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/**
 * Reads the figures of a report from its workbook, which the reports of every release have. Empty lines separate tables. Before
 * a table's first number, a line with one text is its caption, and lines with more are its head. Below the head, a line
 * with one text names a group of rows.
 */
public final class WorkbookFigures {
    /** More figures of a report are not read. */
    public static final int MAX_FIGURES = 5_000;

    private static final Set<String> CHART_DATA = Set.of("Chart data", "Данные графиков");
    private static final MathContext EXCEL_PRECISION = new MathContext(15);
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|\\\\.");
    private static final Pattern DECIMALS = Pattern.compile("0\\.(0+)");

    /** Formats that a workbook names only by their number. */
    private static final Map<Integer, String> BUILT_IN = Map.of(
            2, "0.00", 4, "0.00", 9, "0%", 10, "0.00%", 14, "d", 17, "my", 21, "h:m", 22, "d h:m", 46, "h:m", 49, "@");

    private final List<Figures.Figure> figures = new ArrayList<>();
    private final List<NavigableMap<Integer, String>> head = new ArrayList<>();
    private String sheetName = "";
    private String caption = "";
    private String group = "";
    private int lastLine;
    private int rowsOfGroup;
    private int rowsOfTable;

    private WorkbookFigures() {}

    /**
     * Reads all sheets but the points of charts, and the hidden copies of rows that formulas of a form read.
     *
     * @throws IOException if it is no workbook
     */
    public static Figures read(byte[] xlsx) throws IOException {
        WorkbookFigures reader = new WorkbookFigures();
        try (ReadableWorkbook workbook =
                new ReadableWorkbook(new ByteArrayInputStream(xlsx), new ReadingOptions(true, true))) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                if (!CHART_DATA.contains(sheet.getName()) && !repeatsRows(sheet)) {
                    reader.addSheet(sheet);
                }
            }
        } catch (ExcelReaderException e) {
            throw new IOException("the workbook can't be read", e);
        }
        return new Figures(reader.figures.stream().limit(MAX_FIGURES).toList(), reader.figures.size() <= MAX_FIGURES);
    }

    private static boolean repeatsRows(Sheet sheet) {
        return sheet.getVisibility() == SheetVisibility.HIDDEN
                && sheet.getName().matches("Rows_\\d+");
    }

    private void addSheet(Sheet sheet) throws IOException {
        sheetName = sheet.getName();
        caption = sheetName;
        lastLine = -1;
        try (Stream<Row> rows = sheet.openStream()) {
            rows.takeWhile(row -> figures.size() <= MAX_FIGURES).forEach(this::addLine);
        }
    }

    private void addLine(Row row) {
        List<Cell> cells = row.stream()
                .filter(cell -> cell != null && !cell.getText().isBlank())
                .toList();
        if (cells.isEmpty()) {
            return;
        }
        if (row.getRowNum() != lastLine + 1) {
            head.clear();
            rowsOfTable = 0;
            beginGroup("");
        }
        lastLine = row.getRowNum();
        if (rowsOfTable == 0 && numbersTheColumns(cells)) {
            return;
        }
        if (cells.stream().anyMatch(WorkbookFigures::isFigure)) {
            addFigures(cells);
        } else if (cells.size() == 1
                && (rowsOfTable > 0 || !head.isEmpty() || format(cells.get(0)).equals("@"))) {
            beginGroup(label(cells.get(0)));
        } else if (rowsOfTable == 0 && !format(cells.get(0)).equals("@")) { // the format of texts below the head
            addHead(cells);
        }
    }

    /** Prescribed forms have a line 1, 2, 3 … below their head. */
    private static boolean numbersTheColumns(List<Cell> cells) {
        return cells.size() > 2
                && IntStream.range(0, cells.size())
                        .allMatch(i -> label(cells.get(i)).equals(Integer.toString(i + 1)));
    }

    private void beginGroup(String name) {
        group = name;
        rowsOfGroup = 0;
    }

    private void addHead(List<Cell> cells) {
        if (cells.size() == 1 && head.isEmpty()) {
            String text = label(cells.get(0));
            caption = text.startsWith(sheetName) ? text : sheetName + ": " + text;
            return;
        }
        NavigableMap<Integer, String> line = new TreeMap<>();
        cells.forEach(cell -> line.put(cell.getColumnIndex(), label(cell)));
        head.add(line);
    }

    /** A row is named by its cells before the first figure. A leading integer is a code or a year, unless it counts the rows. */
    private void addFigures(List<Cell> cells) {
        rowsOfTable++;
        rowsOfGroup++;
        int end = cells.size() > 1 && label(cells.get(0)).matches("\\d+") ? 1 : 0;
        while (end < cells.size() && !isFigure(cells.get(end))) {
            end++;
        }
        int begin = end > 1 && label(cells.get(0)).matches(rowsOfTable + "|" + rowsOfGroup) ? 1 : 0;
        List<String> labels = Stream.concat(
                        Stream.of(group).filter(name -> !name.isEmpty()),
                        cells.subList(begin, end).stream().map(WorkbookFigures::label))
                .toList();

        for (Cell cell : cells.subList(end, cells.size())) {
            if (isFigure(cell)) {
                figures.add(new Figures.Figure(caption, labels, column(cell.getColumnIndex()), number(cell)));
            }
        }
    }

    /** A head may span several columns, but none beyond the head above it. */
    private String column(int index) {
        List<String> names = new ArrayList<>();
        int first = 0;
        for (NavigableMap<Integer, String> line : head) {
            Map.Entry<Integer, String> name = line.floorEntry(index);
            if (name != null && name.getKey() >= first) {
                first = name.getKey();
                names.add(name.getValue());
            }
        }
        return names.isEmpty() && index > 1 ? "#" + (index + 1) : String.join(", ", names);
    }

    private static boolean isFigure(Cell cell) {
        return cell.getValue() instanceof BigDecimal && !format(cell).matches(".*[dy].*");
    }

    private static String format(Cell cell) {
        return LITERALS.matcher(Objects.requireNonNullElse(
                        cell.getDataFormatString(),
                        BUILT_IN.getOrDefault(Objects.requireNonNullElse(cell.getDataFormatId(), 0), "")))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    /** With the decimals that the cell shows; a length of time in seconds. */
    private static BigDecimal number(Cell cell) {
        String format = format(cell);
        long factor = format.contains(":") ? Duration.ofDays(1).toSeconds() : format.contains("%") ? 100 : 1;
        BigDecimal value = ((BigDecimal) cell.getValue())
                .multiply(BigDecimal.valueOf(factor), EXCEL_PRECISION)
                .stripTrailingZeros();
        Matcher decimals = DECIMALS.matcher(format);
        return value.setScale(
                decimals.find() ? decimals.group(1).length() : Math.max(0, value.scale()), RoundingMode.HALF_UP);
    }

    private static String label(Cell cell) {
        if (isFigure(cell)) {
            return number(cell).toPlainString();
        }
        if (cell.getType() != CellType.NUMBER) {
            return cell.getText().strip();
        }
        LocalDateTime time = cell.asDate();
        return format(cell).contains(":")
                ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
                : format(cell).contains("d")
                        ? time.toLocalDate().toString()
                        : YearMonth.from(time).toString();
    }
}
