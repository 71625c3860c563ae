package io.landfall.reading.line;

import io.landfall.reading.sum.Figures;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The lines whose amounts are included in the row above them, although they don't add up to it: they say "of which", or are indented
 * below a row that is larger than all of them.
 *
 * @param areRates whether they are rather averages or indexes, which no row includes
 */
record Parts(List<Line> lines, boolean areRates) {
    /** Several amounts are rarely each so much of their item. */
    private static final double CLOSE = 0.75;

    /** A part that is near its item in so many columns, and above it in one, is no share of it. */
    private static final int MIN_NEAR = 6;

    /** Fewer numbers exceed those below them by chance. */
    private static final int MIN_EXCEEDING = 6;

    /** In a list sorted by size, each row exceeds the next. Single lines with one space are no parts if they are so rare. */
    private static final int LINES_PER_TYPO = 20;

    static Parts in(Body body) {
        List<Line> lines = body.lines;
        List<Line> named = new ArrayList<>();
        List<Line> indented = new ArrayList<>();
        int votes = 0;
        int exceeding = 0;
        int at = 0;
        while (at < lines.size() - 1) {
            Line item = lines.get(at++);
            List<Line> below = item.isRow() && !item.isFixed && body.hasAmount(item) ? below(lines, item) : List.of();
            List<Line> parts = below.isEmpty() ? below : topmost(body, below);
            if (parts.isEmpty() || below.stream().anyMatch(line -> line.isFixed)) {
                continue;
            }
            if (below.get(0).namesPart) {
                named.addAll(below);
                votes += areRates(body.figures, parts, item) ? 1 : -1;
                at += below.size();
            } else if (!item.has(Sign.BOLD) && !parts.get(0).has(Sign.PART) && includes(body.figures, item, parts)) {
                indented.addAll(below);
                exceeding++;
                at += below.size();
            }
        }
        boolean hasOutline = lines.stream().anyMatch(line -> line.has(Sign.OUTLINED) && line.has(Sign.PARENT));
        boolean areMistyped = indented.size() == exceeding
                && LINES_PER_TYPO * exceeding < lines.size()
                && indented.stream().allMatch(line -> line.hasOneSpace);
        if (hasOutline || (!areMistyped && exceeding > 1 && exceeding * body.figures.columns() >= MIN_EXCEEDING)) {
            named.addAll(indented);
            named.sort((one, other) -> one.index - other.index);
            votes -= exceeding;
        }
        return new Parts(named, votes >= 0);
    }

    private static List<Line> below(List<Line> lines, Line item) {
        int end = item.index + 1;
        while (end < lines.size()
                && !lines.get(end).has(Sign.AFTER_GAP)
                && (lines.get(end).depth > item.depth
                        || (lines.get(end).depth == item.depth && lines.get(end).namesPart && !item.has(Sign.BOLD)))) {
            end++;
        }
        return lines.subList(item.index + 1, end);
    }

    private static List<Line> topmost(Body body, List<Line> lines) {
        int top = lines.stream()
                .filter(body::hasAmount)
                .mapToInt(line -> line.depth)
                .min()
                .orElse(-1);
        return lines.stream()
                .filter(line -> body.hasAmount(line) && line.depth == top)
                .toList();
    }

    private static DoubleSummaryStatistics values(Figures figures, List<Line> parts, int column) {
        return parts.stream()
                .mapToDouble(part -> figures.value(part.index, column))
                .filter(Double::isFinite)
                .summaryStatistics();
    }

    private static boolean includes(Figures figures, Line item, List<Line> parts) {
        return IntStream.range(0, figures.columns())
                .noneMatch(column -> values(figures, parts, column).getSum() > 0
                        && !(figures.value(item.index, column)
                                >= values(figures, parts, column).getSum()));
    }

    /** Whether nearly each column has a larger part than the item, or several that are all close to it. */
    private static boolean areRates(Figures figures, List<Line> parts, Line item) {
        int compared = 0;
        int larger = 0;
        int near = 0;
        for (int column = 0; column < figures.columns(); column++) {
            double whole = figures.value(item.index, column);
            DoubleSummaryStatistics values = values(figures, parts, column);
            if (values.getCount() > 0 && Double.isFinite(whole)) {
                boolean areClose = values.getCount() > 1 && values.getMin() > CLOSE * whole;
                compared++;
                near += values.getMin() > CLOSE * whole && CLOSE * values.getMax() < whole ? 1 : 0;
                larger += whole > 0 && values.getMin() >= 0 && (values.getMax() > whole || areClose) ? 1 : 0;
            }
        }
        return 4 * larger > 3 * compared || (larger > 0 && near == compared && near >= MIN_NEAR);
    }
}
