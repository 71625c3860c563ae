package io.landfall.reading.layout;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Total;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.Sheet;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.form.FormPart;
import io.landfall.reading.header.Delimiters;
import io.landfall.reading.header.GuessedHeader;
import io.landfall.reading.header.MarkedText;
import io.landfall.reading.header.PeriodAbove;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedColumns;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.FormRows;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.SpannedNames;
import io.landfall.reading.row.UnitRows;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where a table is on its sheet.
 *
 * @param columns the sheet's column of each field, from 0; those without any cell are no fields
 * @param margin columns to the left that have only titles, labels and the like; these count as cells of the first field
 */
public record SheetHead(Sheet sheet, List<Integer> columns, List<Integer> margin, Frame frame) {

    private static final long MAX_CELLS = 500_000_000;
    private static final int MAX_HEIGHT = 6;
    private static final int MAX_SMALL_LIST = 12;

    /** The first rows of a sheet, before its header is known. */
    static SheetHead of(Sheet sheet, DatasetContract contract) throws IOException {
        int width = sheet.columns().max().orElse(-1) + 1;
        return of(
                sheet,
                IntStream.concat(
                        sheet.columns(),
                        contract.columns().stream()
                                .mapToInt(column -> column.position() - 1)
                                .filter(column -> column >= 0 && column < width)));
    }

    private static SheetHead of(Sheet sheet, IntStream used) throws IOException {
        List<Integer> columns = used.distinct().sorted().boxed().toList();
        if (sheet.lines(1).count() * columns.size() > MAX_CELLS) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.cells").with("max", MAX_CELLS));
        }
        return new SheetHead(
                sheet,
                columns,
                List.of(),
                Frame.of(Delimiters.head(sheet.grid(fieldOfColumn(columns, List.of()), 1, false)), 0, 0));
    }

    /** The table of a part of a form. Cells under no header are fields too, except beside single values. */
    public static SheetHead of(FormPart part) throws IOException {
        Sheet view = part.view();
        SheetHead all =
                of(view, part.hasSingleValues() ? part.fields().stream().mapToInt(Integer::intValue) : view.columns());
        List<Row> rows = all.frame.rows();
        int body = Frame.before(rows, part.body().get(0).line());
        if (part.hasSingleValues()) {
            return all.with(Frame.of(rows, body, body));
        }
        int top = Frame.before(rows, part.header().get(0).line());
        int bottom =
                Frame.before(rows, part.header().get(part.header().size() - 1).line() + 1);
        SheetHead head =
                all.with(Frame.of(rows, top, bottom).withUnits(body - bottom)).withoutMargin(Set.of());
        Frame frame = head.frame;
        // The numbers of the columns are no units, wherever they begin.
        List<Row> numbering = frame.units().stream()
                .map(row -> new Row(row.line(), List.of()))
                .toList();
        return head.with(new Frame(frame.titles(), frame.header(), numbering, frame.names(), frame.below()));
    }

    /** Finds the first table of a sheet without a contract. */
    static SheetHead guess(Sheet sheet, Decisions decisions) throws IOException {
        SheetHead head = of(sheet, sheet.columns());
        Optional<Frame> marked = head.marked(decisions);
        return head.with(
                marked.isPresent()
                        ? marked.get()
                        : SpannedNames.addTo(
                                head.withMerges(GuessedHeader.find(firstTable(head.frame.rows()), decisions))));
    }

    /** The frame that marks give it. */
    Optional<Frame> marked(Decisions decisions) throws IOException {
        return MarkedText.frame(sheet.grid(fieldOfColumn(columns, margin), 1, false), decisions.marks());
    }

    /** The rows before a second table, which would blur what the first one looks like. */
    private static List<Row> firstTable(List<Row> rows) {
        int header = -1;
        int data = 0;
        int gap = -1;
        int least = rows.stream().anyMatch(row -> row.filled() > 2) ? 3 : 2;
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            gap = gap < 0 && at > 0 && row.line() > rows.get(at - 1).line() + 1 ? at : gap;
            if (row.filled() < 2) {
                continue;
            }
            if (hasValue(row)) {
                data += header >= 0 && row.filled() >= least && gap < 0 && FormRows.isBelow(row, rows.get(header))
                        ? 1
                        : 0;
            } else if (data < (least == 2 ? 5 : 2)) {
                header = row.filled() >= least ? at : header;
                data = 0;
            } else if (gap >= 0 && !row.cells().equals(rows.get(header).cells())) {
                return isSmall(data, rows.subList(at, rows.size())) ? rows : rows.subList(0, gap);
            }
            gap = -1;
        }
        return rows;
    }

    /** A short list above a table with many more figures is a part of its title. */
    private static boolean isSmall(int data, List<Row> below) {
        return data <= MAX_SMALL_LIST
                && 4L * data
                        <= below.stream()
                                .filter(row -> row.filled() > 1 && hasValue(row))
                                .count();
    }

    private static boolean hasValue(Row row) {
        return row.texts().stream().anyMatch(text -> CellKind.of(text).isTyped());
    }

    /** A frame with all rows that the merged cells of its header cover. */
    Frame withMerges(Frame found) {
        if (found.header().isEmpty()) {
            return found;
        }
        long top = found.firstLine();
        long bottom = found.header().get(found.header().size() - 1).line();
        for (int round = 0; round < 2; round++) {
            for (Sheet.Merge merge : sheet.merges()) {
                int field = merge.top() > bottom || merge.bottom() < top ? -1 : columns.indexOf(merge.left());
                if (field >= 0
                        && merge.bottom() - merge.top() < MAX_HEIGHT
                        && (isNamedBelow(found, merge, field)
                                || found.below().stream()
                                        .anyMatch(row -> row.line() > merge.bottom() && !row.isBlank(field)))) {
                    top = Math.min(top, merge.top());
                    bottom = Math.max(bottom, merge.bottom());
                }
            }
        }
        List<Row> rows = found.rows();
        int from = Frame.before(rows, top);
        int to = Frame.before(rows, bottom + 1);
        if (to - from == found.header().size()) {
            return found;
        }
        Frame taller = Frame.of(rows, from, to);
        return taller.withUnits(UnitRows.count(taller.below(), taller.shape()));
    }

    /** A column of a form may have no values, and only its number below its name. */
    private static boolean isNamedBelow(Frame frame, Sheet.Merge merge, int field) {
        return frame.header().stream().anyMatch(row -> row.line() > merge.bottom() && !row.isBlank(field));
    }

    SheetHead with(Frame other) {
        return new SheetHead(sheet, columns, margin, other);
    }

    /** The same with only the columns of the table, and with merged cells repeated in the body. */
    SheetHead settled(Set<Integer> positions, Decisions decisions) throws IOException {
        Optional<MarkedColumns> range = MarkedColumns.find(new FieldNames(frame, columns), decisions);
        SheetHead head =
                range.isPresent() ? only(range.get().from(), range.get().to(), List.of()) : withoutMargin(positions);
        Frame own = head.frame;
        return head.with(MarkedRows.cleaned(
                MarkedRows.areAmong(decisions.marks())
                        ? new Frame(own.titles(), own.header(), own.units(), own.names(), Delimiters.head(head.body()))
                        : own,
                decisions.marks()));
    }

    private SheetHead withoutMargin(Set<Integer> positions) throws IOException {
        RowShape shape = frame.shape();
        int first = IntStream.range(0, columns.size())
                .filter(field -> positions.contains(columns.get(field) + 1)
                        || !frame.names().get(field).isEmpty()
                        || (shape.kinds().get(field) != CellKind.EMPTY
                                && frame.below().stream()
                                        .anyMatch(row -> !row.isBlank(field)
                                                && row.filled() > 2
                                                && shape.fit(row).bad() == 0
                                                && Remarks.labelField(row) < 0))
                        || frame.header().isEmpty()
                        || columns.size() <= 2)
                .findFirst()
                .orElse(0);
        return only(first, columns.size(), columns.subList(0, first));
    }

    /** The same with the fields from one to before another. */
    SheetHead only(int from, int to, List<Integer> left) throws IOException {
        SheetHead narrow = new SheetHead(sheet, columns.subList(from, to), left, frame);
        int titles = frame.titles().size();
        int header = titles + frame.header().size();
        int above = header + frame.units().size();
        List<Row> top =
                sheet.grid(fieldOfColumn(narrow.columns, left), 1, false).first(above, Integer.MAX_VALUE);
        List<Row> rows =
                firstTable(Stream.concat(top.subList(titles, header).stream(), Delimiters.head(narrow.body()).stream())
                        .toList());
        return narrow.with(new Frame(
                frame.titles(),
                top.subList(titles, header),
                top.subList(header, above),
                frame.names().subList(from, to),
                rows.subList(Math.min(rows.size(), header - titles), rows.size())));
    }

    /** The rows below the header. */
    public Grid body() {
        return body(List.of());
    }

    /** See {@link Fields#mergedOnce}. */
    Grid body(List<Integer> mergedOnce) {
        return sheet.grid(fieldOfColumn(columns, margin), frame.bodyLine(), true, mergedOnce);
    }

    private static int[] fieldOfColumn(List<Integer> columns, List<Integer> margin) {
        int[] fields = new int[columns.isEmpty() ? 0 : columns.get(columns.size() - 1) + 1];
        Arrays.fill(fields, -1);
        margin.forEach(column -> fields[column] = 0);
        IntStream.range(0, columns.size()).forEach(field -> fields[columns.get(field)] = field);
        return fields;
    }

    /** A contract with the positions of this table's fields in place of the sheet's columns. */
    DatasetContract local(DatasetContract contract) {
        return contract.writtenAs(
                contract.format(),
                contract.place(),
                contract.columns().stream()
                        .map(column -> column.writtenAs(
                                column.source(), columns.indexOf(column.position() - 1) + 1, column.type()))
                        .toList());
    }

    /** Fields by the sheet's columns in place of this table's. */
    Fields onSheet(Fields fields) {
        int[] columnOfField = fields.columnOfField();
        return Fields.of(IntStream.of(fieldOfColumn(columns, List.of()))
                        .map(field -> field < 0 ? -1 : columnOfField[field])
                        .toArray())
                .withPeriods(fields.periods())
                .withFilledDown(fields.filledDown());
    }

    /** The same for the values of a total. */
    Total onSheet(Total total) {
        Map<String, String> values = new HashMap<>();
        total.values().forEach((field, text) -> values.put(String.valueOf(columns.get(Integer.parseInt(field))), text));
        return total.withValues(values);
    }

    /** What its title lines say. */
    public Map<String, String> parameters() {
        return TitleParameters.of(PeriodAbove.titles(frame));
    }
}
