package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.record.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds the lines that say "of which" below an item, and those that are indented with them. Their amounts are in the item, even if
 * they overlap or have prices. A complete breakdown into lines like their head is a {@link Hierarchy}.
 */
final class PartLines {
    /** A breakdown that misses its head by less has a wrong sum, and lacks no part. */
    private static final double TOLERANCE = 0.01;

    /** Several amounts are rarely each so much of their item. */
    private static final double CLOSE = 0.75;

    /** A part that is near its item in so many columns, and above it in one, is no share of it. */
    private static final int MIN_NEAR = 6;

    private static final List<String> BEGINNINGS = Vocabulary.of(Meaning.PART).stream()
            .filter(words -> !words.isEmpty())
            .map(words -> words.substring(0, Math.min(3, words.length())))
            .distinct()
            .toList();

    private static final BitSet INITIALS = BEGINNINGS.stream()
            .mapToInt(words -> folded(words.charAt(0)))
            .collect(BitSet::new, BitSet::set, BitSet::or);

    /** Of the indented rows of a text, by their lines. */
    private final Map<Long, Integer> spaces = new HashMap<>();

    /** Whether a label begins with "of which". It is cheap for other labels. */
    static boolean introduces(String label) {
        int from = 0;
        while (from < label.length() && " -–—(".indexOf(label.charAt(from)) >= 0) {
            from++;
        }
        if (from == label.length() || !INITIALS.get(folded(label.charAt(from)))) {
            return false;
        }
        for (String beginning : BEGINNINGS) {
            if (label.regionMatches(true, from, beginning, 0, beginning.length())) {
                return Vocabulary.starts(Meaning.PART, label);
            }
        }
        return false;
    }

    /** As {@link String#regionMatches} ignores the case. */
    private static char folded(char letter) {
        return Character.toLowerCase(Character.toUpperCase(letter));
    }

    void add(Row row) {
        if (!row.isOfSheet() && row.size() > 1) {
            String label = row.cells().get(row.cells().get(0).isEmpty() ? 1 : 0);
            if (label.startsWith(" ")) {
                spaces.put(row.line(), label.length() - label.stripLeading().length());
            }
        }
    }

    /** The parts of a table, and whether they are rather averages or indexes, which no item includes. */
    record Found(List<Line> lines, boolean areRates) {}

    /** The parts among lines that are in their order. */
    Found among(List<Line> lines) {
        int votes = 0;
        List<Line> found = new ArrayList<>();
        int at = 1;
        while (at < lines.size()) {
            Line item = lines.get(at - 1);
            int end = at;
            if (introduces(lines.get(at).label())
                    && item.hasNumbers()
                    && !item.isGroup()
                    && item.number() + 1 == lines.get(at).number()) {
                while (end < lines.size() && isBelow(lines.get(end), item)) {
                    end++;
                }
            }
            if (end > at && areParts(item, lines.subList(at, end))) {
                found.addAll(lines.subList(at, end));
                votes += exceed(lines.subList(at, end), item) ? 1 : -1;
                at = end;
            }
            at++;
        }
        return new Found(found, !found.isEmpty() && votes >= 0);
    }

    /** Whether nearly each column has a larger part than the item, or several that are all close to it. */
    private static boolean exceed(List<Line> parts, Line item) {
        int compared = 0;
        int larger = 0;
        int near = 0;
        for (int column = 0; column < item.values().length; column++) {
            int at = column;
            double whole = item.values()[at];
            DoubleSummaryStatistics values = parts.stream()
                    .mapToDouble(part -> part.values()[at])
                    .filter(Double::isFinite)
                    .summaryStatistics();
            if (values.getCount() > 0 && Double.isFinite(whole)) {
                boolean areClose = values.getCount() > 1 && values.getMin() > CLOSE * whole;
                compared++;
                near += values.getMin() > CLOSE * whole && CLOSE * values.getMax() < whole ? 1 : 0;
                larger += whole > 0 && values.getMin() >= 0 && (values.getMax() > whole || areClose) ? 1 : 0;
            }
        }
        return 4 * larger > 3 * compared || (larger > 0 && near == compared && near >= MIN_NEAR);
    }

    private boolean isBelow(Line line, Line item) {
        return depth(line) > depth(item) || (depth(line) == depth(item) && introduces(line.label()));
    }

    private int depth(Line line) {
        return line.marks().indent() + line.marks().outline() + spaces.getOrDefault(line.number(), 0);
    }

    private boolean areParts(Line item, List<Line> below) {
        int top = below.stream()
                .filter(Line::hasNumbers)
                .mapToInt(this::depth)
                .min()
                .orElse(-1);
        List<Line> parts = below.stream()
                .filter(line -> line.hasNumbers() && depth(line) == top)
                .toList();
        if (parts.isEmpty() || (top == depth(item) && item.marks().bold())) {
            return false;
        }
        boolean isComplete = IntStream.range(0, item.values().length).anyMatch(column -> {
            double sum = parts.stream()
                    .mapToDouble(part -> part.values()[column])
                    .filter(Double::isFinite)
                    .sum();
            return Math.abs(sum - item.values()[column]) < TOLERANCE * Math.abs(sum);
        });
        return !isComplete
                || parts.size() == 1
                || parts.stream().allMatch(part -> part.filled() < item.filled())
                || (below.get(0).hasNumbers() && !item.marks().bold());
    }
}
