package io.landfall.reading.line;

import io.landfall.reading.sum.Clues;
import io.landfall.reading.sum.Sum;
import io.landfall.reading.sum.SumFinder;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Finds sums in a table that has the same few lines for each thing, such as two years and their change for each region. The first
 * lines of all blocks are searched as a table of their own, and so are the second ones. A block is a sum if two of its lines are.
 */
final class Interleaving {
    private static final int MAX_PERIOD = 12;
    private static final int MIN_BLOCKS = 4;

    /** Longer tables are not worth a further search. */
    private static final int MAX_LINES = 5_000;

    /** The evidence that each of the two lines needs. */
    private static final double FIRM = 5;

    private Interleaving() {}

    /** Only some lines take part. */
    private record Only(BitSet taking) implements Clues {
        @Override
        public boolean isIgnored(int line) {
            return !taking.get(line);
        }
    }

    /** Returns whether some lines have the sign. */
    static boolean sign(Body body) {
        List<Line> lines = body.lines.size() > MAX_LINES ? List.of() : body.where(line -> line.has(Sign.VALUES));
        period(lines).ifPresent(period -> {
            BitSet first = sums(body, lines, period, 0);
            BitSet second = first.isEmpty() ? first : sums(body, lines, period, 1);
            for (int at = 0; at < lines.size(); at += period) {
                if (first.get(lines.get(at).index) && second.get(lines.get(at + 1).index)) {
                    lines.subList(at, at + period).forEach(line -> line.set(Sign.INTERLEAVED, true));
                }
            }
        });
        return lines.stream().anyMatch(line -> line.has(Sign.INTERLEAVED));
    }

    private static OptionalInt period(List<Line> lines) {
        return IntStream.rangeClosed(2, Math.min(MAX_PERIOD, lines.size() / MIN_BLOCKS))
                .filter(period -> lines.size() % period == 0)
                .filter(period -> namesBlocks(lines, period) || namesPlaces(lines, period))
                .findFirst();
    }

    /** Whether the lines of a block have one name, which may be written once. */
    private static boolean namesBlocks(List<Line> lines, int period) {
        return IntStream.range(1, lines.size())
                .allMatch(at -> (at % period != 0)
                        == (lines.get(at).name == 0 || lines.get(at).name == lines.get(at - 1).name));
    }

    /** Whether each block has the same names, in the same order. */
    private static boolean namesPlaces(List<Line> lines, int period) {
        return lines.get(0).name != lines.get(1).name
                && IntStream.range(period, lines.size())
                        .allMatch(at -> lines.get(at).name == lines.get(at - period).name);
    }

    private static BitSet sums(Body body, List<Line> lines, int period, int place) {
        BitSet taking = new BitSet();
        for (int at = place; at < lines.size(); at += period) {
            taking.set(lines.get(at).index);
        }
        return SumFinder.find(body.figures, new Only(taking)).stream()
                .filter(sum -> sum.parts().cardinality() > 1 && sum.evidence() > FIRM)
                .mapToInt(Sum::line)
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }
}
