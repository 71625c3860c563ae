package io.landfall.reading.header;

import io.landfall.contract.reading.Question;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Finds the header without knowing its names: the best frame above rows of values, or the first line of a table of texts. */
public final class GuessedHeader {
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
        return new GuessedHeader(head, decisions).find(false);
    }

    /** The likeliest frame, without a question or a note. */
    static Frame assumed(List<Row> head) throws UnreadableFileException {
        return find(head, new Decisions(Map.of(), Decisions.Asker.ASSUME));
    }

    /** Like {@link #find(List, Decisions)}, where no contract has settled whether there is a header. */
    static Frame findUnsettled(List<Row> head, Decisions decisions) throws UnreadableFileException {
        return new GuessedHeader(head, decisions).find(true);
    }

    private Frame find(boolean isUnsettled) throws UnreadableFileException {
        if (!shape.hasTypes()) {
            return aboveTexts();
        }
        HeaderChoice.Choice best = HeaderChoice.among(rows, shape, isUnsettled);
        return best.rival().isEmpty() || asks(best.rival().get().titles().size(), true)
                ? best.frame()
                : best.rival().get();
    }

    /** A first line of texts is the header, unless it looks like the rows below. */
    private Frame aboveTexts() throws UnreadableFileException {
        int top = IntStream.range(0, rows.size())
                .filter(at -> HeaderStack.isFull(rows.get(at), shape)
                        && 2 * rows.get(at).filled() > shape.used()
                        && !Remarks.isLabelled(rows.get(at)))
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
        return isHeader ? HeaderStack.withLowerLevels(Frame.of(rows, top, top + 1), shape) : Frame.of(rows, top, top);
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
