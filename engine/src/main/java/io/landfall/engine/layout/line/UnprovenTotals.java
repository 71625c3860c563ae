package io.landfall.engine.layout.line;

import io.landfall.engine.layout.sum.Sum;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the rows that may be totals of more than the table lists, such as "Company" above "Top five" and its five customers. No
 * arithmetic proves them, but their place shows them: they divide the table into {@link Section}s, all from above or all from below,
 * and each is large enough to include its own.
 */
final class UnprovenTotals {
    /** So many lines at the end of a table may be totals, although no sum is next to them: "World" above "Europe" and "Poland". */
    private static final int OUTER_LINES = 3;

    /** A line that may be a total, and what it would include. */
    record Total(Line line, Section section) {}

    private final Body body;

    /** The sums that are in no other sum, by their lines. A line that is broken down twice counts once. */
    private final Map<Integer, Sum> sums = new HashMap<>();

    private final BitSet covered = new BitSet();

    private UnprovenTotals(Body body, List<Sum> proven) {
        this.body = body;
        proven.forEach(sum -> covered.set(sum.first(), sum.last() + 1));
        proven.stream()
                .filter(sum -> !covered.get(sum.line()) && sum.parts().cardinality() > 1)
                .forEach(sum -> sums.putIfAbsent(sum.line(), sum));
    }

    static List<Total> in(Body body, List<Sum> found) throws IOException {
        List<Sum> proven = found.stream()
                .filter(sum -> body.lines.get(sum.line()).role == Role.SUM && !sum.isDifference())
                .toList();
        return proven.isEmpty() ? List.of() : new UnprovenTotals(body, proven).find();
    }

    /** Whether one of the lists says that it has only the largest rows. */
    static boolean haveRanking(Body body, List<Total> totals) throws IOException {
        List<Line> labels = totals.stream()
                .flatMap(total -> total.section.sums().stream())
                .map(sum -> body.lines.get(sum.line()))
                .toList();
        body.fetch(labels);
        return labels.stream()
                .flatMap(line -> body.row(line).texts().stream())
                .anyMatch(text -> Vocabulary.occursIn(Meaning.RANKED, text));
    }

    private List<Total> find() throws IOException {
        List<Line> downwards =
                body.where(line -> isSum(line) || (line.isRow() && body.hasAmount(line) && !covered.get(line.index)));
        List<Line> upwards = new ArrayList<>(downwards);
        Collections.reverse(upwards);
        List<Total> above = following(upwards);
        return above.isEmpty() ? following(downwards) : above;
    }

    private boolean isSum(Line line) {
        return sums.containsKey(line.index);
    }

    /** The totals that come after their sections in this order of the lines. */
    private List<Total> following(List<Line> lines) throws IOException {
        Set<Line> candidates = candidates(lines);
        // Labels cost a pass over the file, so the numbers are tried alone first.
        if (divide(lines, candidates).isEmpty()) {
            return List.of();
        }
        body.fetch(candidates);
        candidates.removeIf(this::namesTheRest);
        boolean namesShowRows = sumsLackNames();
        return divide(lines, candidates).stream()
                .filter(total -> !total.line.isFixed && (!namesShowRows || total.line.has(Sign.LACKS_NAMES)))
                .toList();
    }

    /** The rows next to a sum or at the end. */
    private Set<Line> candidates(List<Line> lines) {
        Set<Line> candidates = new HashSet<>();
        for (int at = 1; at < lines.size(); at++) {
            boolean isOuter = at >= lines.size() - OUTER_LINES;
            if (!isSum(lines.get(at)) && (isOuter || isSum(lines.get(at - 1)) || isSum(lines.get(at + 1)))) {
                candidates.add(lines.get(at));
            }
        }
        return candidates;
    }

    /** Empty unless each of the lines is in a section. */
    private List<Total> divide(List<Line> lines, Set<Line> candidates) {
        List<Total> totals = new ArrayList<>();
        Section open = new Section(body.figures);
        int end = 0;
        for (int at = 0; at < lines.size(); at++) {
            Line line = lines.get(at);
            Sum sum = sums.get(line.index);
            if (sum != null) {
                open.add(sum);
            } else if (candidates.contains(line) && open.mayBeIn(line)) {
                totals.add(new Total(line, open));
                open = new Section(body.figures);
                end = at + 1;
            } else {
                open.add(line);
            }
        }
        boolean hasAllSums = !totals.isEmpty() && open.sums().isEmpty();
        return hasAllSums ? withOuter(totals, lines.subList(end, lines.size()), candidates) : List.of();
    }

    /** A row beyond the last total is a total around that one, or else must be in it. */
    private static List<Total> withOuter(List<Total> inner, List<Line> beyond, Set<Line> candidates) {
        List<Total> totals = new ArrayList<>(inner);
        Total last = totals.get(totals.size() - 1);
        for (Line row : beyond) {
            Section around = last.section.around(last.line);
            if (candidates.contains(row) && around.mayBeIn(row)) {
                last = new Total(row, around);
                totals.add(last);
            } else {
                last.section.add(row);
            }
        }
        return last.section.mayBeIn(last.line) ? totals : List.of();
    }

    private boolean namesTheRest(Line line) {
        return body.row(line).texts().stream().anyMatch(text -> Vocabulary.starts(Meaning.REST, text));
    }

    /** Whether rows have their date, customer and the like, where the sums have only a label. */
    private boolean sumsLackNames() {
        return body.shape.identifying().size() > 1
                && sums.keySet().stream().allMatch(line -> body.lines.get(line).has(Sign.LACKS_NAMES));
    }
}
