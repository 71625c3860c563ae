package io.landfall.reading.line;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Lines;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.SkippedLines;
import io.landfall.reading.row.TotalCheck;
import io.landfall.reading.sum.RowSums;
import io.landfall.reading.sum.RowSums.Span;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the lines that a person has marked as sums or groups with the rows around them. */
public final class MarkedSums {
    private static final int MAX_VOTES = 200;

    private final Body body;
    private final Map<Long, Mark> marks;
    private final RowSums rows;

    /** Adds up the rows of a body. Takes the mark of each such line. */
    public MarkedSums(Grid grid, Frame frame, RowShape shape, Lines lines, Map<Long, Mark> marks) throws IOException {
        SkippedLines skipped = new SkippedLines(lines.skipped());
        this.body =
                new Body(grid, frame, shape, row -> Optional.of(skipped.contains(row.line()) ? Role.SUM : Role.ROW));
        this.marks = marks;
        this.rows = body.rowSums(Set.of());
        body.fetch(body.where(line -> marks.containsKey(line.number)));
    }

    /** The fields in which at least half of the lines of a mark have the sum of their rows. */
    public List<Integer> agreeing(Mark mark) {
        List<Line> own = linesOf(mark);
        Map<Integer, Integer> votes = new TreeMap<>();
        for (int at = 0; at < Math.min(own.size(), MAX_VOTES); at++) {
            List<Span> spans = spans(own, at, mark).toList();
            body.shape.numbers(body.row(own.get(at))).forEach((field, text) -> {
                boolean agrees = spans.stream().anyMatch(span -> TotalCheck.isSum(field, text, span));
                votes.merge(field, agrees ? 1 : -1, Integer::sum);
            });
        }
        return votes.keySet().stream()
                .filter(field -> votes.getOrDefault(field, 0) >= 0)
                .toList();
    }

    private List<Line> linesOf(Mark mark) {
        return body.where(line -> mark.equals(marks.get(line.number)));
    }

    /** The rows whose sums a line may have, the likeliest first: those up to the next line of the same mark. */
    private Stream<Span> spans(List<Line> own, int at, Mark mark) {
        int line = own.get(at).index;
        boolean mayBeAbove = mark.mark() == Mark.Kind.SUBTOTAL;
        Stream<Span> toNeighbours = Stream.of(
                        at > 0 ? own.get(at - 1).index : 0,
                        at + 1 < own.size() ? own.get(at + 1).index : body.lines.size())
                .filter(other -> other > line || mayBeAbove)
                .map(other -> rows.between(line, other));
        return Stream.concat(toNeighbours, rows.around(line, mayBeAbove)).filter(span -> span.rows() > 0);
    }

    /** Asks about the first line of each mark that disagrees. */
    void check(Decisions decisions) throws UnreadableFileException {
        FieldNames names = FieldNames.of(body.frame);
        for (Mark mark : new LinkedHashSet<>(marks.values())) {
            List<Integer> fields = mark.sums().stream().map(names::field).toList();
            List<Line> own = linesOf(mark);
            for (int at = 0; at < own.size(); at++) {
                Row row = body.row(own.get(at));
                SortedMap<Integer, String> numbers = body.shape.numbers(row);
                if (!fields.isEmpty() || mark.mark() == Mark.Kind.GROUP) {
                    numbers.keySet().retainAll(fields);
                }
                Optional<Span> likeliest = spans(own, at, mark).findFirst();
                int wrong = likeliest.map(span -> wrong(numbers, span, mark)).orElse(-1);
                if (wrong >= 0
                        && spans(own, at, mark)
                                .noneMatch(span ->
                                        TotalCheck.of(numbers, span).matches() > 0 && wrong(numbers, span, mark) < 0)) {
                    decisions.decide(LineQuestions.ofMarkedSum(TotalCheck.question(
                            row.line(),
                            Decisions.shown(row.texts().get(0)),
                            names.name(wrong),
                            row.text(wrong),
                            likeliest.orElseThrow().apply(wrong),
                            Advice.LEAVE_OUT)));
                    break;
                }
            }
        }
    }

    /** The first field that contradicts, or -1. A column that is known to have sums can't have a mean or a count. */
    private static int wrong(SortedMap<Integer, String> numbers, Span span, Mark mark) {
        if (mark.sums().isEmpty()) {
            return TotalCheck.of(numbers, span).wrong();
        }
        return numbers.entrySet().stream()
                .filter(cell -> span.apply(cell.getKey()).unreadable() == 0
                        && span.apply(cell.getKey()).count() > 0
                        && !TotalCheck.isSum(cell.getKey(), cell.getValue(), span))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(-1);
    }
}
