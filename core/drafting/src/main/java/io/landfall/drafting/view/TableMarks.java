package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.reading.header.MarkedText;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedBounds;
import io.landfall.reading.mark.MarkedHeader;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.mark.Wording;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Adds the marks that say where the table of a page is. Each replaces those of its kind that this page has. */
final class TableMarks {
    private static final int MAX_HEADER_ROWS = 20;
    private static final int MAX_NAMES = 50;

    /** So far below a header, equal ones are searched. */
    private static final int COMPARED_ROWS = 1_000;

    private final Page page;
    private final Optional<DatasetContract> contract;
    private final List<Mark> marks;

    TableMarks(Page page, Optional<DatasetContract> contract, List<Mark> marks) {
        this.page = page;
        this.contract = contract;
        this.marks = marks;
    }

    /** The first text of some rows that others lack; empty if there is none. */
    static String title(List<Row> rows, List<Row> others) {
        return rows.stream()
                .flatMap(row -> row.texts().stream())
                .limit(MAX_NAMES)
                .map(Wording::general)
                .filter(text -> Wording.hasLetters(text)
                        && text.length() <= Mark.MAX_TEXT
                        && !Wording.of(text).isIn(others))
                .findFirst()
                .orElse("");
    }

    private static <T> T last(List<T> list) {
        if (list.isEmpty()) {
            throw new InvalidEditException(Message.of("mark.no-line"));
        }
        return list.get(list.size() - 1);
    }

    /** Marks a header by its names in some columns, or in all. */
    void header(List<Long> lines, List<Integer> columns) throws IOException {
        long bottom = last(lines);
        List<Row> rows = MarkedHeader.searched(page.open(contract, marks).grid());
        List<Integer> own = IntStream.range(0, rows.size())
                .filter(at -> rows.get(at).line() >= lines.get(0)
                        && rows.get(at).line() <= bottom
                        && rows.get(at).filled() > 0)
                .boxed()
                .toList();
        if (own.isEmpty() || last(own) - own.get(0) >= MAX_HEADER_ROWS) {
            throw new InvalidEditException(Message.of("mark.wrong-header")
                    .with("rows", MAX_HEADER_ROWS)
                    .with("max", MarkedHeader.MAX_ROWS));
        }
        int from = own.get(0);
        int height = last(own) + 1 - from;
        List<String> all = Frame.of(rows, from, from + height).names();
        List<String> names = IntStream.range(0, all.size())
                .filter(field -> columns.isEmpty() || (field >= columns.get(0) && field <= last(columns)))
                .mapToObj(all::get)
                .filter(name -> !name.isEmpty() && name.length() <= Mark.MAX_TEXT)
                .limit(MAX_NAMES)
                .toList();
        if (names.isEmpty()) {
            throw new InvalidEditException(Message.of("mark.no-line"));
        }
        List<Integer> places = MarkedHeader.places(
                rows.subList(0, Math.min(rows.size(), from + COMPARED_ROWS)),
                Mark.ofHeader(names, height, MarkedHeader.MAX_ROWS, ""));
        int nth = places.indexOf(from);
        String title = nth == 0
                ? ""
                : title(
                        MarkedHeader.above(rows, from).stream()
                                .filter(row -> row.filled() == 1)
                                .sorted(Comparator.comparingLong(Row::line).reversed())
                                .toList(),
                        places.stream()
                                .filter(at -> at != from)
                                .flatMap(at -> MarkedHeader.above(rows, at).stream())
                                .toList());
        replaceHeader(rows, Mark.ofHeader(names, height > 1 ? height : 0, nth > 0 ? nth + 1 : 0, title));
    }

    void transposed(List<Long> lines) throws IOException {
        marks.removeAll(Mark.Kind.TRANSPOSED.among(marks));
        Optional<Mark> side = lines.isEmpty()
                ? Optional.empty()
                : MarkedSide.at(page.open(contract, marks).grid(), lines.get(0));
        marks.add(side.orElseThrow(() -> new InvalidEditException(Message.of("mark.wrong-side"))));
    }

    void noHeader() throws IOException {
        replaceHeader(
                MarkedHeader.searched(page.open(contract, marks).grid()), Mark.ofValue(Mark.Kind.NO_HEADER, "", ""));
    }

    private void replaceHeader(List<Row> rows, Mark header) {
        marks.removeIf(mark -> mark.mark() == Mark.Kind.NO_HEADER
                || (mark.mark() == Mark.Kind.HEADER
                        && !MarkedHeader.places(rows, mark).isEmpty()));
        marks.add(header);
    }

    /** A range that begins with a line of names includes its header. */
    void range(Pointing range) throws IOException {
        if (!range.lines().isEmpty() && beginsWithHeader(range)) {
            header(range.lines().subList(0, 1), range.columns());
        }
        if (!range.columns().isEmpty()) {
            columns(range.columns().get(0), last(range.columns()));
        }
        if (range.lines().isEmpty()) {
            return;
        }
        Frame frame = page.open(contract, marks).frame();
        if (frame.header().isEmpty() || range.lines().get(0) > frame.bodyLine()) {
            firstRow(range.lines());
        }
        if (last(range.lines()) >= frame.bodyLine()) {
            lastRow(range.lines(), false);
        }
    }

    private boolean beginsWithHeader(Pointing range) throws IOException {
        Page.Opened opened = page.open(contract, marks);
        long top = range.lines().get(0);
        if (MarkedText.frame(opened.grid(), marks).isPresent()
                || (top >= opened.frame().firstLine() && top < opened.frame().bodyLine())) {
            return false;
        }
        List<List<CellKind>> kinds = MarkedHeader.searched(opened.grid()).stream()
                .filter(row -> row.line() >= top)
                .limit(MAX_HEADER_ROWS)
                .map(row -> IntStream.range(0, row.size())
                        .filter(field -> range.columns().isEmpty()
                                || (field >= range.columns().get(0) && field <= last(range.columns())))
                        .mapToObj(field -> CellKind.of(row, field))
                        .toList())
                .toList();
        return kinds.stream().flatMap(List::stream).anyMatch(CellKind::isTyped)
                && Collections.frequency(kinds.get(0), CellKind.TEXT) > 1
                && kinds.get(0).stream().noneMatch(CellKind::isTyped);
    }

    private void columns(int first, int last) throws IOException {
        Page.Opened opened = page.open(contract, marks);
        Frame frame = opened.frame();
        List<Row> rows = MarkedHeader.searched(opened.grid());
        int from = (int)
                rows.stream().filter(row -> row.line() < frame.firstLine()).count();
        FieldNames names =
                FieldNames.of(Frame.of(rows, from, from + frame.header().size()));
        List<Integer> used = names.places().stream()
                .filter(field -> field >= first
                        && field <= last
                        && rows.stream().skip(from).anyMatch(row -> !row.isBlank(field)))
                .toList();
        String end = names.name(last(used));
        marks.removeIf(mark ->
                mark.mark() == Mark.Kind.COLUMNS && mark.names().stream().allMatch(name -> names.field(name) >= 0));
        marks.add(Mark.ofColumns(names.name(used.get(0)), end));
    }

    void firstRow(List<Long> chosen) throws IOException {
        long bottom = last(chosen);
        if (page.open(contract, marks).frame().header().isEmpty()) {
            noHeader();
        }
        marks.removeAll(Mark.Kind.ROWS_AFTER.among(marks));
        ShownLines shown = ShownLines.of(page, contract, marks, chosen);
        if (!shown.names().frame().header().isEmpty()
                && bottom < shown.names().frame().bodyLine()) {
            throw new InvalidEditException(Message.of("mark.outside").with("line", bottom));
        }
        List<BodyLine> above = shown.lines().stream()
                .filter(line -> line.number() < chosen.get(0))
                .toList();
        marks.add(
                above.isEmpty()
                        ? ShownLines.FROM_START
                        : Mark.ofLines(Mark.Kind.ROWS_AFTER, boundary(shown, above))
                                .withNames(MarkedBounds.above(above.subList(0, above.size() - 1))));
    }

    /** Marks the end. That of the page needs a mark only if a person insists on it. */
    void lastRow(List<Long> chosen, boolean insists) throws IOException {
        long end = last(chosen);
        marks.removeAll(Mark.Kind.ROWS_BEFORE.among(marks));
        ShownLines shown = ShownLines.of(page, contract, marks, chosen);
        int rows = (int)
                shown.lines().stream().filter(line -> line.number() <= end).count();
        if (rows == 0) {
            throw new InvalidEditException(Message.of("mark.outside").with("line", end));
        }
        if (rows < shown.lines().size()) {
            marks.add(Mark.ofLines(
                            Mark.Kind.ROWS_BEFORE, boundary(shown, shown.lines().subList(0, rows + 1)))
                    .withNames(MarkedBounds.below(shown.lines(), rows)));
        } else if (insists) {
            marks.add(Mark.ofValue(Mark.Kind.ROWS_BEFORE, "", ""));
        }
    }

    /** A pattern that only the last of some lines fits. */
    private static LinePattern boundary(ShownLines shown, List<BodyLine> lines) {
        BodyLine line = last(lines);
        return new Candidates(new ShownLines(shown.names(), lines), line)
                .ofBoundary().stream()
                        .filter(like -> lines.stream()
                                .filter(BodyLine.test(like, shown.names()))
                                .findFirst()
                                .filter(found -> found.number() == line.number())
                                .isPresent())
                        .findFirst()
                        .orElseThrow(() -> new InvalidEditException(
                                Message.of("mark.no-difference").with("line", line.number())));
    }
}
