package io.landfall.reading.line;

import io.landfall.reading.sum.Sum;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Learns from a first reading whether a label such as "Total" or "Highways Total" is the name of a supplier or a department. The word is
 * then no sign of a sum: among many such rows, some outweigh their neighbours or have their sums by chance.
 */
final class CommonLabels {
    private static final int MIN_LINES = 12;

    /** Sums with one label rarely follow each other. */
    private static final int MIN_IN_SUCCESSION = 3;

    private CommonLabels() {}

    /** Gives such lines the signs of usual rows. Returns whether it did, so that the body must be read again. */
    static boolean excuse(Body body, List<Sum> sums) {
        BitSet ofSeveral = sums.stream()
                .filter(sum -> sum.isExact() && sum.parts().cardinality() > 1)
                .mapToInt(Sum::line)
                .collect(BitSet::new, BitSet::set, BitSet::or);
        List<Line> named = body.lines.stream()
                .filter(line -> line.hasAny(Sign.TOTAL_WORD, Sign.TOTAL_AMONG_WORDS) && line.has(Sign.NAMED))
                .filter(line -> line.has(Sign.VALUES) && !line.hasAny(Sign.SUM_FORMULA, Sign.BOLD))
                .collect(Collectors.groupingBy(line -> line.label))
                .values()
                .stream()
                .filter(alike -> areRows(alike, ofSeveral))
                .flatMap(List::stream)
                .toList();
        for (Line line : named) {
            line.set(Sign.CALLED_TOTAL, line.has(Sign.TOTAL_WORD));
            List.of(Sign.TOTAL_WORD, Sign.TOTAL_AMONG_WORDS, Sign.OWN_NAMES, Sign.USUAL_NAME, Sign.AT_END)
                    .forEach(sign -> line.set(sign, false));
        }
        return !named.isEmpty();
    }

    private static boolean areRows(List<Line> alike, BitSet ofSeveral) {
        long inSuccession = IntStream.range(1, alike.size())
                .filter(at -> alike.get(at).index == alike.get(at - 1).index + 1)
                .count();
        long proven = alike.stream().filter(line -> ofSeveral.get(line.index)).count();
        return alike.size() >= MIN_LINES && inSuccession >= MIN_IN_SUCCESSION && 3 * proven < alike.size();
    }
}
