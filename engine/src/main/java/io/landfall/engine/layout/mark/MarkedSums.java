package io.landfall.engine.layout.mark;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Question;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.ColumnSum;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.row.SkippedLines;
import io.landfall.engine.layout.row.TotalCheck;
import io.landfall.engine.layout.row.Totals;
import io.landfall.engine.question.LineQuestions;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares marked lines with the rows between them and another line that is no row or is less deep, above or below. */
public final class MarkedSums {
    /** How many such lines are tried in each direction, beside the next ones of the same mark and the ends of the table. */
    private static final int REACH = 200;

    private final RowShape shape;
    private final List<List<ColumnSum>> stops = new ArrayList<>();
    private final NavigableMap<Long, Stop> marked = new TreeMap<>();

    private record Stop(Row row, int index) {}

    /** Adds up the rows of a body. */
    public MarkedSums(Grid body, RowShape shape, Lines lines, Set<Long> wanted) throws IOException {
        this.shape = shape;
        SkippedLines skipped = new SkippedLines(lines.skipped());
        ColumnSum[] sums = new ColumnSum[shape.width()];
        Arrays.fill(sums, ColumnSum.NONE);
        stops.add(List.of(sums));
        int[] depth = {0};
        body.read(row -> {
            int above = depth[0];
            depth[0] = new BodyLine(row, false, false).depth();
            if (wanted.contains(row.line())) {
                marked.put(row.line(), new Stop(row, stops.size()));
            }
            if (skipped.contains(row.line())) {
                return stops.add(List.of(sums));
            }
            if (depth[0] < above) {
                stops.add(List.of(sums));
            }
            for (int field = 0; field < sums.length; field++) {
                if (shape.kinds().get(field) == CellKind.NUMBER) {
                    sums[field] = row.misquoted() || row.extent() > sums.length
                            ? sums[field].plus(ColumnSum.UNREADABLE)
                            : sums[field].plus(row, field);
                }
            }
            return true;
        });
        stops.add(List.of(sums));
    }

    /** The fields in which at least half of the lines of a mark have the sum of their rows. */
    public List<Integer> agreeing(NavigableMap<Long, Mark> marks, Mark mark) {
        List<Stop> own = stopsOf(marks, mark);
        Map<Integer, Integer> votes = new TreeMap<>();
        for (int at = 0; at < Math.min(own.size(), REACH); at++) {
            List<IntFunction<ColumnSum>> spans = spans(own, at, mark).toList();
            shape.numbers(own.get(at).row())
                    .forEach((field, text) -> votes.merge(
                            field,
                            spans.stream()
                                            .anyMatch(span -> TotalCheck.of(new TreeMap<>(Map.of(field, text)), span)
                                                            .matches()
                                                    > 0)
                                    ? 1
                                    : -1,
                            Integer::sum));
        }
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<Stop> stopsOf(NavigableMap<Long, Mark> marks, Mark mark) {
        return marked.values().stream()
                .filter(stop -> mark.equals(marks.get(stop.row().line())))
                .toList();
    }

    /** The sums that a line may have, the likeliest first. */
    private Stream<IntFunction<ColumnSum>> spans(List<Stop> own, int at, Mark mark) {
        int index = own.get(at).index();
        int end = stops.size() - 1;
        return IntStream.concat(
                        IntStream.of(
                                at > 0 ? own.get(at - 1).index() : 0,
                                at + 1 < own.size() ? own.get(at + 1).index() : end,
                                0,
                                end),
                        IntStream.rangeClosed(Math.max(0, index - REACH), Math.min(end, index + REACH)))
                .filter(other -> (other > index || mark.mark() == Mark.Kind.SUBTOTAL)
                        && !stops.get(other).equals(stops.get(index)))
                .mapToObj(other -> field -> stops.get(Math.max(index, other))
                        .get(field)
                        .since(stops.get(Math.min(index, other)).get(field)));
    }

    /** Asks about the first line of each mark that disagrees. */
    void check(NavigableMap<Long, Mark> marks, FieldNames names, Decisions decisions) throws UnreadableFileException {
        for (Mark mark : new LinkedHashSet<>(marks.values())) {
            List<Integer> fields = mark.sums().stream().map(names::field).toList();
            List<Stop> own = stopsOf(marks, mark);
            for (int at = 0; at < own.size(); at++) {
                Row row = own.get(at).row();
                SortedMap<Integer, String> numbers = shape.numbers(row);
                if (!fields.isEmpty() || mark.mark() == Mark.Kind.GROUP) {
                    numbers.keySet().retainAll(fields);
                }
                Optional<IntFunction<ColumnSum>> likeliest =
                        spans(own, at, mark).findFirst();
                int wrong = likeliest.map(span -> wrong(numbers, span, mark)).orElse(-1);
                if (wrong >= 0
                        && spans(own, at, mark)
                                .noneMatch(span ->
                                        TotalCheck.of(numbers, span).matches() > 0 && wrong(numbers, span, mark) < 0)) {
                    Question asked = Totals.question(
                            row.line(),
                            Decisions.shown(row.texts().get(0)),
                            names.name(wrong),
                            row.text(wrong),
                            likeliest.orElseThrow().apply(wrong),
                            Totals.LEAVE_OUT);
                    decisions.decide(LineQuestions.ofMarkedSum(asked));
                    break;
                }
            }
        }
    }

    /** The first field that contradicts, or -1. A column that is known to have sums can't have a mean or a count. */
    private static int wrong(SortedMap<Integer, String> numbers, IntFunction<ColumnSum> span, Mark mark) {
        if (mark.sums().isEmpty()) {
            return TotalCheck.of(numbers, span).wrong();
        }
        return numbers.keySet().stream()
                .filter(field -> span.apply(field).unreadable() == 0
                        && span.apply(field).count() > 0
                        && TotalCheck.of(numbers.subMap(field, field + 1), span).matches() == 0)
                .findFirst()
                .orElse(-1);
    }
}
