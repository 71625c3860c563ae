package io.landfall.engine.layout.header;

import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.LineAbove;
import io.landfall.engine.layout.row.Remarks;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.row.UnitRows;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.HeaderQuestions;
import io.landfall.engine.value.Vocabulary;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the header without knowing its names: it is the block of words above the first row of data. */
public final class GuessedHeader {
    /** How far below a line of metadata the header may be. */
    private static final int MAX_DISTANCE = 60;

    private static final int MAX_HEIGHT = 4;

    private final List<Row> rows;
    private final RowShape shape;
    private final Decisions decisions;

    private GuessedHeader(List<Row> rows, Decisions decisions) {
        this.rows = rows;
        this.decisions = decisions;
        int width = TableWidth.of(Frame.beforeTrailer(rows));
        List<Row> regular = rows.stream()
                .filter(row -> row.size() == width && row.filled() >= Math.min(2, width))
                .toList();
        List<Row> numeric = regular.stream()
                .skip(1)
                .filter(row ->
                        row.texts().stream().anyMatch(text -> CellKind.of(text).isTyped()))
                .toList();
        List<Row> examples = 4 * numeric.size() >= regular.size() ? numeric : regular;
        this.shape =
                RowShape.of(examples.isEmpty() ? rows : examples.subList(examples.size() / 3, examples.size()), width);
    }

    /** Finds the frame in the first rows of a grid, of which there is at least one. */
    public static Frame find(List<Row> head, Decisions decisions) throws UnreadableFileException {
        GuessedHeader guess = new GuessedHeader(head, decisions);
        return guess.shape.hasTypes() ? guess.aboveValues() : guess.aboveTexts();
    }

    private Frame aboveValues() throws UnreadableFileException {
        int data = firstData();
        int bottom = data - 1;
        while (bottom >= 0 && (!isNames(bottom) || isDistantComment(bottom, data))) {
            bottom--;
        }
        if (NumberedHeader.isCertain(rows, data, shape)
                && (bottom < 0
                        || rows.get(bottom).filled() < rows.get(data).filled()
                        || NumberedHeader.isEvenScale(rows, data, shape))) {
            return stacked(data);
        }
        if (data - 1 > bottom && NumberedHeader.isScale(rows, data - 1, shape)) {
            return stacked(data - 1);
        }
        if (bottom >= 0) {
            return stacked(bottom);
        }
        if (data > 0
                && isFull(rows.get(data - 1))
                && (shape.fit(rows.get(data - 1)).bad() > 0 || UnitRows.isNumbering(rows.get(data - 1)))
                && !isLabelled(rows.get(data - 1))) {
            return NumberedHeader.isCertain(rows, data - 1, shape) || asks(data - 1, true)
                    ? stacked(data - 1)
                    : Frame.of(rows, data - 1, data - 1);
        }
        if (data > 0 && namesFirstFields(rows.get(data - 1))) {
            return Frame.of(rows, data - 1, data);
        }
        if (NumberedHeader.isPossible(rows, data, shape) && asks(data, true)) {
            return stacked(data);
        }
        while (data > 0
                && rows.get(data - 1).size() == shape.width()
                && shape.fit(rows.get(data - 1)).bad() == 0
                && rows.get(data - 1).filled() > 1
                && !isLabelled(rows.get(data - 1))) {
            data--;
        }
        return Frame.of(rows, data, data);
    }

    private int firstData() {
        boolean hasNames = false;
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            RowShape.Fit fit = shape.fit(row);
            boolean fits = fit.good() > 0 && fit.good() >= 10 * fit.bad() && !UnitRows.matches(row, shape);
            if (fits && !isLabelled(row) && !(hasNames && describesColumns(row)) && !isMetadata(at, hasNames)) {
                return at;
            }
            hasNames |= isNames(at);
        }
        return IntStream.range(0, rows.size())
                .filter(at -> shape.fit(rows.get(at)).isData())
                .findFirst()
                .orElse(0);
    }

    /** A line such as {@code Station,27612} fits a table too. It is none of its rows if the names of the columns follow. */
    private boolean isMetadata(int at, boolean hasNames) {
        boolean anyFull = false;
        for (int next = at + 1; next < Math.min(rows.size() - 1, at + MAX_DISTANCE); next++) {
            Row before = rows.get(next - 1);
            anyFull |= before.size() == shape.width()
                    && before.filled() >= shape.used()
                    && shape.fit(before).isData();
            if (isNames(next) && rows.get(next).filled() >= shape.used()) {
                boolean isApart = before.filled() == 0
                        || Frame.lineAfter(before) < rows.get(next).line();
                return anyFull
                        ? isApart && (!hasNames || shape.width() == 2) && !isRepetition(next) && 2 * next < rows.size()
                        : !isRepetition(next);
            }
        }
        return false;
    }

    /** Like {@link #find}, where no contract has settled whether there is a header. */
    static Frame findUnsettled(List<Row> rows, Decisions decisions) throws UnreadableFileException {
        Frame frame = find(rows, decisions);
        if (!frame.header().isEmpty()) {
            return frame;
        }
        GuessedHeader guess = new GuessedHeader(rows, decisions);
        int top = frame.titles().size();
        return guess.hasEmptyCorner(top) && !NumberedHeader.isPossible(rows, top, guess.shape) && guess.asks(top, true)
                ? Frame.of(rows, top, top + 1)
                : frame;
    }

    /** Whether a table of values begins with the only row that lacks its first one. */
    private boolean hasEmptyCorner(int at) {
        return rows.size() - at > 3
                && shape.width() > 1
                && shape.kinds().stream().allMatch(CellKind::isTyped)
                && rows.get(at).isBlank(0)
                && rows.get(at).filled() == shape.width() - 1
                && rows.stream().skip(at + 1L).noneMatch(row -> row.isBlank(0));
    }

    /** Such as the number of observations of each series, with its label above the times. */
    private boolean describesColumns(Row row) {
        return shape.kinds().get(0) == CellKind.TIME
                && CellKind.of(row, 0) == CellKind.TEXT
                && row.text(0).chars().noneMatch(Character::isDigit);
    }

    /** Whether a line has only words, for more than half of the fields. */
    private boolean namesFirstFields(Row row) {
        return row.filled() == row.size()
                && 2 * row.size() > shape.width()
                && shape.fit(row).bad() > 2
                && !isLabelled(row)
                && row.texts().stream().noneMatch(text -> CellKind.of(text).isTyped());
    }

    /** Among many comments, some have about as many words as the table has fields. */
    private boolean isDistantComment(int at, int data) {
        return data - at > 2 * MAX_HEIGHT
                && rows.get(at).text(0).matches("[#*%]")
                && rows.get(at + 1).text(0).startsWith(rows.get(at).text(0));
    }

    private boolean isRepetition(int at) {
        return rows.subList(0, at).stream()
                .anyMatch(row -> row.cells().equals(rows.get(at).cells()));
    }

    private boolean isNames(int at) {
        Row row = rows.get(at);
        return isFull(row)
                && !Remarks.isSeparator(row)
                && shape.fit(row).isWords()
                && !(isLabelled(row) && row.filled() < shape.used());
    }

    private boolean isFull(Row row) {
        return 2 * row.filled() >= shape.used()
                && row.filled() >= Math.min(2, shape.used() - (row.text(0).isEmpty() ? 1 : 0))
                && row.filled() > 0
                && row.size() >= shape.used() - 1;
    }

    private static boolean isLabelled(Row row) {
        return row.text(0).endsWith(":");
    }

    /** The header that ends in this row, or above it if this row has units. */
    private Frame stacked(int last) {
        if (last > 0 && LineAbove.hasNames(rows.get(last - 1), rows.get(last))) {
            return Frame.of(rows, last - 1, last + 1);
        }
        if (last > 0
                && !rows.get(last).isOfSheet()
                && LineAbove.hasUnits(rows.get(last - 1), rows.get(last))
                && !(last > 1 && isBelowAlike(last - 1) && isNames(last - 2))) {
            return Frame.of(rows, last, last + 1);
        }
        int bottom = last;
        while (isBelowAlike(bottom) && isNames(bottom - 1) && isNoNames(bottom)) {
            bottom--;
        }
        int top = bottom;
        while (bottom - top < MAX_HEIGHT - 1
                && isBelowAlike(top)
                && belongs(rows.get(top - 1), Frame.of(rows, top, bottom + 1).names())) {
            top--;
        }
        Frame frame = Frame.of(rows, top, bottom + 1);
        // pandas writes the name of the first column below a stacked header.
        if (top < bottom
                && frame.names().get(0).isEmpty()
                && bottom + 1 < rows.size()
                && isBelowAlike(bottom + 1)
                && rows.get(bottom + 1).extent() == 1) {
            frame = Frame.of(rows, top, bottom + 2);
        }
        return frame.withUnits(UnitRows.count(frame.below(), shape));
    }

    /** Whether the lower of two rows of words has units, or is a row with a wrong value. */
    private boolean isNoNames(int at) {
        Row lower = rows.get(at);
        Row upper = rows.get(at - 1);
        if (isLabelled(upper) || (upper.text(0).startsWith("#") && !UnitRows.matches(lower, shape))) {
            return false;
        }
        boolean isComplete = upper.filled() >= shape.used();
        if (UnitRows.matches(lower, shape)) {
            return (isComplete || upper.filled() >= lower.filled())
                    && (isDistinct(upper)
                            || UnitRows.isNumbering(lower)
                            || lower.texts().stream().anyMatch(Vocabulary::isUnit));
        }
        RowShape.Fit fit = shape.fit(lower);
        boolean namesATime = shape.kinds().contains(CellKind.TIME) && fit.bad() > 1;
        boolean isSecondHeader = fit.good() == 0 && (namesATime || (fit.bad() > 2 && isDistinct(lower)));
        return isComplete && isDistinct(upper) && !isSecondHeader && (shape.width() > 2 || !isBelowAlike(at - 1));
    }

    private static boolean isDistinct(Row row) {
        return Set.copyOf(row.texts()).size() == row.filled();
    }

    private boolean isBelowAlike(int at) {
        return at > 0
                && Frame.lineAfter(rows.get(at - 1)) >= rows.get(at).line()
                && rows.get(at - 1).size() == rows.get(at).size();
    }

    /** Whether a row is a part of the header below it, rather than a title. */
    private boolean belongs(Row upper, List<String> names) {
        if (upper.extent() < 2
                || isLabelled(upper)
                || Remarks.isSeparator(upper)
                || upper.text(0).startsWith("#")) {
            return false;
        }
        List<String> named = names.stream().filter(name -> !name.isEmpty()).toList();
        boolean fillsGap = IntStream.range(0, upper.size())
                .anyMatch(field -> names.get(field).isEmpty()
                        && !upper.text(field).isEmpty()
                        && !(upper.isOfSheet() && shape.kinds().get(field) == CellKind.EMPTY));
        boolean isComplete =
                upper.filled() >= Math.max(3, shape.used()) && shape.fit(upper).good() == 0;
        return fillsGap
                || isComplete
                || Set.copyOf(named).size() < named.size()
                || (upper.text(0).isEmpty() && upper.filled() > 1);
    }

    /** A first line of texts is the header, unless it looks like the rows below. */
    private Frame aboveTexts() throws UnreadableFileException {
        int top = IntStream.range(0, rows.size())
                .filter(at ->
                        isFull(rows.get(at)) && 2 * rows.get(at).filled() > shape.used() && !isLabelled(rows.get(at)))
                .findFirst()
                .orElse(0);
        Row first = rows.get(top);
        List<Row> others = rows.stream()
                .skip(top + 1L)
                .filter(row -> !row.cells().equals(first.cells()))
                .toList();
        long alike = IntStream.range(0, first.size())
                .filter(field -> looksAlike(first.text(field), others, field))
                .count();
        boolean isHeader = 2 * alike < first.filled() || asks(top, false);
        return Frame.of(rows, top, isHeader ? top + 1 : top);
    }

    private static boolean looksAlike(String text, List<Row> others, int field) {
        String pattern = text.replaceAll("\\d+", "0");
        return !text.isEmpty()
                && RowShape.spread(others).stream()
                        .anyMatch(row -> row.text(field).replaceAll("\\d+", "0").equals(pattern)
                                || (text.contains("@") && row.text(field).contains("@")));
    }

    private boolean asks(int at, boolean isLikely) throws UnreadableFileException {
        Question question =
                HeaderQuestions.header(shape.width(), rows.get(at).texts(), isLikely ? Advice.LEAVE_OUT : Advice.KEEP);
        return decisions.decide(question).equals(HeaderQuestions.NAMES);
    }
}
