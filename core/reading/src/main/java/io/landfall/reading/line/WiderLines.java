package io.landfall.reading.line;

import io.landfall.format.value.RowLabels;
import io.landfall.reading.sum.LowerBound;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives {@link Sign#WIDER} to the rows that may be totals of more than the table lists, such as "Company" above "Top five" and its five
 * customers. They divide the table into sections, all from above or all from below, and each reaches the {@link LowerBound} of its own.
 */
final class WiderLines {
    /** How far from a sum or an end of the table a total may be, as "World" is above "Europe", "Poland" and "Top five". */
    private static final int REACH = 3;

    /** A line that may be a total, and what it would include. */
    record Total(Line line, LowerBound bound) {}

    private final Body body;

    /** The sums that are in no other sum, by their lines. A line that is broken down twice counts once. */
    private final Map<Integer, Sum> sums = new HashMap<>();

    private final BitSet covered = new BitSet();

    /** Whether the table says that it lists only its largest rows. No other row can then be larger than their sum. */
    private boolean isRanking;

    private WiderLines(Body body, List<Sum> proven) {
        this.body = body;
        proven.forEach(sum -> covered.set(sum.first(), sum.last() + 1));
        proven.stream()
                .filter(sum -> !covered.get(sum.line()) && sum.parts().cardinality() > 1)
                .forEach(sum -> sums.putIfAbsent(sum.line(), sum));
    }

    /** Takes the lines as a first reading has them. Returns those that got the sign. */
    static List<Total> sign(Body body, List<Sum> found) throws IOException {
        List<Sum> proven = found.stream()
                .filter(sum -> body.lines.get(sum.line()).role == Role.SUM && !sum.isDifference())
                .toList();
        if (proven.isEmpty()) {
            return List.of();
        }
        WiderLines wider = new WiderLines(body, proven);
        List<Total> totals = wider.find();
        for (Total total : totals) {
            total.line.set(Sign.WIDER, true);
            total.line.set(Sign.BESIDE_RANKING, wider.isRanking);
        }
        return totals;
    }

    private List<Total> find() throws IOException {
        List<Line> downwards =
                body.where(line -> isSum(line) || (line.isRow() && body.hasAmount(line) && !covered.get(line.index)));
        Set<Line> candidates = candidates(downwards);
        if (sums.isEmpty() || candidates.isEmpty()) {
            return List.of();
        }
        List<Line> labels = labels();
        body.fetch(Stream.concat(candidates.stream(), labels.stream()).toList());
        candidates.removeIf(line -> body.words(line).anyMatch(RowLabels::namesTheRest));
        isRanking = Stream.of(
                        body.frame.names().stream().limit(1),
                        body.frame.titles().stream().flatMap(Body::wordsOf),
                        labels.stream().flatMap(body::words))
                .flatMap(texts -> texts)
                .anyMatch(RowLabels::namesARanking);

        List<Line> upwards = new ArrayList<>(downwards);
        Collections.reverse(upwards);
        boolean namesShowRows = sumsLackNames();
        return Stream.of(upwards, downwards)
                .flatMap(lines -> divide(lines, candidates).stream())
                .filter(total -> !total.line.isFixed && !LineDoubts.isAskedAbout(total.line))
                .filter(total -> !namesShowRows || total.line.has(Sign.LACKS_NAMES))
                .toList();
    }

    /** The lines that name the lists: their sums, and the headings above them. */
    private List<Line> labels() {
        Stream<Line> headings = sums.values().stream()
                .map(sum -> Math.min(sum.line(), sum.first()) - 1)
                .filter(above -> above >= 0)
                .map(body.lines::get)
                .filter(line -> line.has(Sign.NO_VALUES));
        return Stream.concat(sums.keySet().stream().map(body.lines::get), headings)
                .toList();
    }

    private boolean isSum(Line line) {
        return sums.containsKey(line.index);
    }

    private Set<Line> candidates(List<Line> lines) {
        Set<Line> candidates = new HashSet<>();
        for (int at = -1; at <= lines.size(); at++) {
            if (at < 0 || at == lines.size() || isSum(lines.get(at))) {
                candidates.addAll(lines.subList(Math.max(0, at - REACH), Math.min(lines.size(), at + REACH + 1)));
            }
        }
        candidates.removeIf(this::isSum);
        return candidates;
    }

    /** The totals that follow their sections in this order of the lines. Except in a ranking, each line must then be in a section. */
    private List<Total> divide(List<Line> lines, Set<Line> candidates) {
        List<Total> totals = new ArrayList<>();
        LowerBound open = new LowerBound(body.figures);
        int end = 0;
        for (int at = 0; at < lines.size(); at++) {
            Line line = lines.get(at);
            Sum sum = sums.get(line.index);
            if (sum != null) {
                open.add(sum);
            } else if (candidates.contains(line) && open.mayBeIn(line.index)) {
                totals.add(new Total(line, open));
                open = new LowerBound(body.figures);
                end = at + 1;
            } else if (!isRanking) {
                open.addRow(line.index);
            }
        }
        boolean isDivided = !totals.isEmpty() && (isRanking || open.sums().isEmpty());
        return isDivided ? withOuter(totals, lines.subList(end, lines.size()), candidates) : List.of();
    }

    /** A row beyond the last total is a total around that one, or else must be in it. */
    private List<Total> withOuter(List<Total> inner, List<Line> beyond, Set<Line> candidates) {
        List<Total> totals = new ArrayList<>(inner);
        Total last = totals.get(totals.size() - 1);
        for (Line row : beyond) {
            LowerBound around = last.bound.around(last.line.index);
            if (candidates.contains(row) && around.mayBeIn(row.index)) {
                last = new Total(row, around);
                totals.add(last);
            } else if (!isRanking) {
                last.bound.addRow(row.index);
            }
        }
        return last.bound.mayBeIn(last.line.index) ? totals : List.of();
    }

    /** Whether rows have their date, customer and the like, where the sums have only a label. */
    private boolean sumsLackNames() {
        return body.shape.identifying().size() > 1
                && sums.keySet().stream().allMatch(line -> body.lines.get(line).has(Sign.LACKS_NAMES));
    }
}
