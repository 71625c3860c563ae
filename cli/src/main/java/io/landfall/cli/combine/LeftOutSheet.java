package io.landfall.cli.combine;

import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.ShownStatement;
import io.landfall.totals.table.Heading;
import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The sheet of the lines that were left out, with their cells. What may be lost stands first. Replaced files and other tables have one
 * line for each file; rejected rows have their own workbook.
 */
final class LeftOutSheet {
    static final String TITLE = "Left out";

    /** They are kept in memory, since the widest decides the header. */
    private static final int MAX_LINES = 100_000;

    /** Exports that overlap may have more replaced rows than rows that count. */
    private static final int MAX_REPLACED = 10_000;

    private static final int MAX_CELLS = 1_000;
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** The kinds only give the widths. */
    private static final List<Heading> PLACE = List.of(
            new Heading("File", Heading.Kind.INSTANT),
            new Heading("Line", Heading.Kind.DAY),
            new Heading("Sheet", Heading.Kind.OTHER),
            new Heading("Reason", Heading.Kind.INSTANT));

    private LeftOutSheet() {}

    /** Whether a table gets this sheet. */
    static boolean isNeeded(JoinedStatement statement) {
        return statement.statement().items().stream().anyMatch(item -> isListed(item.kind()));
    }

    private static boolean isListed(Kind kind) {
        return kind != Kind.COUNTED && kind != Kind.REJECTED && kind != Kind.HEADINGS;
    }

    static void write(LeftOut leftOut, RowsWorkbook workbook) throws IOException {
        List<LeftOut.Line> lines = new ArrayList<>(leftOut.first(MAX_LINES, any -> true));
        lines.addAll(leftOut.replaced(MAX_REPLACED));
        lines.sort(Comparator.comparing(LeftOut.Line::kind));
        int width = Math.min(
                MAX_CELLS,
                lines.stream().mapToInt(line -> line.row().extent()).max().orElse(0));
        List<Heading> headings = new ArrayList<>(PLACE);
        IntStream.range(0, width).forEach(at -> headings.add(new Heading(Sheet.letters(at), Heading.Kind.OTHER)));
        RowWriter sheet = workbook.table(TITLE, headings);
        for (LeftOut.Line line : lines) {
            sheet.add(cells(line));
        }
        addUnlisted(leftOut.statement(), lines, sheet);
    }

    private static @Nullable Object[] cells(LeftOut.Line line) {
        Row row = line.row();
        @Nullable Object[] cells = new Object[PLACE.size() + Math.min(MAX_CELLS, row.extent())];
        cells[0] = line.file().name();
        cells[1] = row.line();
        cells[2] = line.sheet().isEmpty() ? null : line.sheet();
        cells[3] = ShownStatement.called(line.kind()).english();
        for (int at = PLACE.size(); at < cells.length; at++) {
            cells[at] = value(row, at - PLACE.size());
        }
        return cells;
    }

    /** Only the number of a workbook becomes a number. */
    private static @Nullable Object value(Row row, int field) {
        double number = row.type(field) == CellType.NUMBER ? row.plainNumber(field) : Double.NaN;
        if (Double.isFinite(number)) {
            return BigDecimal.valueOf(number).round(SHOWN_DIGITS).doubleValue();
        }
        return row.isBlank(field) ? null : row.text(field);
    }

    private static void addUnlisted(JoinedStatement statement, List<LeftOut.Line> lines, RowWriter sheet)
            throws IOException {
        Map<List<Object>, Long> listed = lines.stream()
                .collect(Collectors.groupingBy(line -> List.of(line.file(), line.kind()), Collectors.counting()));
        for (JoinedStatement.Part part : statement.parts()) {
            for (Item item : part.statement().items()) {
                long shown = listed.getOrDefault(List.of(part.file(), item.kind()), 0L);
                if (isListed(item.kind()) && (shown == 0 || shown < item.lines())) {
                    String figures =
                            new ShownStatement(part.statement()).figures(item).english();
                    sheet.add(new @Nullable Object[] {
                        part.file().name(),
                        null,
                        null,
                        ShownStatement.called(item.kind()).english() + ": " + figures
                                + (shown == 0 ? "" : ", of which " + Summary.count(shown, "line") + " above")
                    });
                }
            }
        }
    }
}
