package io.landfall.reading.sum;

import io.landfall.format.value.Rounding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The lines that are not yet parts of a sum, with their signed prefix sums. It compares one of them with a run of others, and says
 * how unlikely an agreement is by chance. Places are counted from 0, and a run is from one place to before another.
 */
final class Level {
    /** Further columns add no evidence that is worth their cost. Totals of a line are often in the last ones. */
    private static final int FIRST_COLUMNS = 12;

    private static final int LAST_COLUMNS = 4;

    /** Beyond rounding, a sum may be off by this share, as when a table rounds to fives or omits a small part. */
    private static final double NEAR = 0.01;

    private static final double COST_OF_NEAR = 1;

    /** Of a column that does not agree; it may have a price, a share or a code. */
    private static final double COST_OF_MISS = 0.4;

    /** Where no column agrees exactly, each that is near makes up for so many other figures of the line. */
    private static final int MAX_MISSES_OF_NEAR = 8;

    /** Of a run in which most lines have nothing in the agreeing columns. */
    private static final double COST_OF_IDLE_PARTS = 3;

    /** Equal cells are common whatever their digits are, and so are equal lines. */
    private static final double MAX_OF_CELL = 4;

    private static final double MAX_OF_COPY = 6;
    private static final int MAX_EXAMINED = 200;

    /** So many lines may have one number because each is a sum of the next. */
    private static final int MAX_NESTED_COPIES = 3;

    private final Figures figures;
    private final int[] lines;
    private final int[] columns;
    private final double[] units;

    /** The columns in which a line neither proves nor disproves anything by having the number of its neighbour. */
    private final BitSet repeated = new BitSet();

    private final double[][] before;

    /**
     * How a line agrees with a run.
     *
     * @param evidence as a power of ten
     * @param exact the number of columns that agree but for rounding
     * @param missed the number of those that don't agree
     */
    record Agreement(double evidence, int exact, int missed) {}

    /** What one column proves. Columns whose parts have the same shares of the sum are proportional, and the weakest counts. */
    private record Proof(double evidence, double share, double shareOfFirst, int parts, int lastPart, boolean isExact) {
        boolean isProportional(Proof other) {
            return other.parts > 1
                    && Math.abs(other.share - share) < Math.min(2e-3 * share, 0.02 * Math.abs(1 - share) + 1e-9)
                    && Math.abs(other.shareOfFirst - shareOfFirst) < 2e-3;
        }
    }

    /**
     * Adds up some lines.
     *
     * @param isSkipped whether a line counts as 0 in the runs
     * @param ofParts the {@link #sums} of the lines that have taken the place of their parts; they count for its empty cells
     */
    Level(Figures figures, int[] lines, IntPredicate isSkipped, Map<Integer, double[]> ofParts) {
        this.figures = figures;
        this.lines = lines;
        this.columns = IntStream.range(0, figures.columns())
                .filter(column -> !figures.isCode(column))
                .filter(column -> column < FIRST_COLUMNS || column >= figures.columns() - LAST_COLUMNS)
                .toArray();
        this.units = IntStream.of(columns)
                .mapToDouble(column -> Math.pow(10, -figures.scale(column)))
                .toArray();
        IntStream.range(0, columns.length)
                .filter(column -> figures.isRepeated(columns[column]))
                .forEach(repeated::set);
        this.before = new double[columns.length][];
        BitSet skipped = new BitSet();
        for (int place = 0; place < lines.length; place++) {
            if (isSkipped.test(lines[place])) {
                skipped.set(place);
            }
        }
        Arrays.setAll(before, column -> prefixSums(column, skipped, ofParts));
    }

    private double[] prefixSums(int column, BitSet skipped, Map<Integer, double[]> ofParts) {
        double[] sums = new double[lines.length + 1];
        double sum = 0;
        for (int place = 0; place < lines.length; place++) {
            double value = value(place, column);
            if (Double.isNaN(value)) {
                double[] parts = ofParts.isEmpty() ? null : ofParts.get(lines[place]);
                value = parts == null ? 0 : parts[column];
            }
            sum += skipped.get(place) ? 0 : value;
            sums[place + 1] = sum;
        }
        return sums;
    }

    int size() {
        return lines.length;
    }

    int line(int place) {
        return lines[place];
    }

    private double value(int place, int column) {
        return figures.value(lines[place], columns[column]);
    }

    /** Of a run without the line itself. */
    private double sum(int place, int from, int to, int column) {
        double[] sums = before[column];
        return sums[to] - sums[from] - (place >= from && place < to ? sums[place + 1] - sums[place] : 0);
    }

    double[] sums(int place, int from, int to) {
        return IntStream.range(0, columns.length)
                .mapToDouble(column -> sum(place, from, to, column))
                .toArray();
    }

    /** A bit for each length of run, at most 63, that a line may be the sum of. A step of 1 takes the runs above it, -1 those below. */
    long nearRuns(int place, int step, int most, boolean mayMove) {
        int longest = Math.min(most, step > 0 ? place : lines.length - 1 - place);
        long runs = 0;
        for (int count = 1, room = 1; count <= longest && room > 0; count++) {
            int from = step > 0 ? place - count : place + 1;
            room = 0; // generous, since a later part may be a return
            for (int column = 0; column < columns.length; column++) {
                double whole = value(place, column);
                double sum = before[column][from + count] - before[column][from];
                room += Math.abs(whole) > 0 ? (Math.abs(sum) < 1.5 * Math.abs(whole) ? 3 : -1) : 0;
                runs |= mayMove || isNear(whole, sum, column) ? 1L << count : 0;
            }
        }
        return runs;
    }

    /**
     * Empty if no column agrees, or if the run is a single line from which the line differs in several columns.
     *
     * @param mayMove whether a sum may stand in another column than its parts
     */
    Optional<Agreement> compare(int place, int from, int to, boolean mayMove) {
        boolean agrees = false;
        int missed = 0;
        for (int column = 0; column < columns.length; column++) {
            boolean hasSource = source(place, from, to, column, mayMove) >= 0;
            boolean differs = Math.abs(value(place, column) - sum(place, from, to, column)) > units[column] / 2;
            agrees |= hasSource;
            missed += differs && !hasSource && !repeated.get(column) ? 1 : 0;
            if (to - from == 1 && missed > 1) {
                return Optional.empty();
            }
        }
        return agrees ? Optional.of(agreement(place, from, to, mayMove, missed)) : Optional.empty();
    }

    /** The column whose sum a cell has, or -1. */
    private int source(int place, int from, int to, int column, boolean mayMove) {
        double whole = value(place, column);
        if (!(Math.abs(whole) > 0) || (to - from == 1 && repeated.get(column))) {
            return -1;
        }
        if (isNear(whole, sum(place, from, to, column), column)) {
            return column;
        }
        for (int other = 0; mayMove && other < columns.length; other++) {
            if (Double.isNaN(value(place, other)) && isNear(whole, sum(place, from, to, other), other)) {
                return other;
            }
        }
        return -1;
    }

    private boolean isNear(double whole, double sum, int column) {
        return Math.abs(whole - sum) <= NEAR * Math.abs(whole) + (units[column] < 1 ? 2.5 * units[column] : 0);
    }

    private Agreement agreement(int place, int from, int to, boolean mayMove, int missed) {
        List<Proof> proofs = new ArrayList<>();
        int unexplained = 0;
        for (int column = 0; column < columns.length; column++) {
            int source = source(place, from, to, column, mayMove);
            if (source >= 0) {
                proofs.add(proof(value(place, column), place, from, to, source));
            } else if (Math.abs(value(place, column)) > 0) {
                unexplained++;
            }
        }
        proofs.sort((one, other) -> Double.compare(other.evidence, one.evidence));
        double evidence = -COST_OF_MISS * missed;
        int exact = 0;
        int parts = 0;
        for (int at = 0; at < proofs.size(); at++) {
            Proof proof = proofs.get(at);
            boolean isNew = true;
            boolean hasOtherParts = false;
            for (int other = 0; other < proofs.size(); other++) {
                isNew &= other <= at || !proof.isProportional(proofs.get(other));
                hasOtherParts |= proofs.get(other).parts > 1 || proofs.get(other).lastPart != proof.lastPart;
            }
            // Columns of successive years are nearly the same, so that one near agreement brings others.
            boolean counts = proof.parts > 1 ? isNew : to - from == 1 || (hasOtherParts && proof.isExact);
            evidence += counts && (proof.isExact || at - exact < 3) ? proof.evidence : 0;
            exact += proof.isExact ? 1 : 0;
            parts += proof.parts;
        }
        evidence -= 5 * parts < 2 * Math.min(to - from, MAX_EXAMINED) ? COST_OF_IDLE_PARTS : 0;
        if (exact == 0 && to - from > 1 && unexplained > MAX_MISSES_OF_NEAR * proofs.size()) {
            return new Agreement(Math.min(evidence, 0), exact, missed);
        }
        return new Agreement(to - from == 1 ? Math.min(evidence, MAX_OF_COPY) : evidence, exact, missed);
    }

    /**
     * The number of values that the line could as well have had, as a power of ten. Round numbers, multiples of one price, and one
     * large part beside tiny ones prove little. A line that is much larger than each part proves more.
     */
    private Proof proof(double whole, int place, int from, int to, int column) {
        double unit = units[column];
        double size = Math.abs(whole);
        double step = 0;
        double largest = 0;
        double distance = size;
        int parts = 0;
        int lastPart = from;
        for (int at = from; at < Math.min(to, from + MAX_EXAMINED); at++) {
            double part = sum(place, at, at + 1, column);
            if (Math.abs(part) > unit / 2) {
                parts++;
                lastPart = at;
                step = commonDivisor(step, Math.rint(Math.abs(part) / unit));
                largest = Math.max(largest, Math.abs(part));
                distance = Math.min(distance, Math.abs(whole - part));
            }
        }
        double noise = 4 * Math.ulp(Math.abs(before[column][from]) + Math.abs(before[column][to]));
        double difference = Math.max(0, Math.abs(whole - sum(place, from, to, column)) - noise);
        if (parts < 2) {
            boolean isEqual = difference <= Rounding.tolerance(whole, 0, unit, unit);
            double digits = isEqual ? Math.min(Math.log10(Math.max(1, withoutZeros(step))), MAX_OF_CELL) : 0;
            return new Proof(
                    to - from > 1 && digits > 2 ? Math.min(digits, rarity(lastPart, column)) : digits,
                    1,
                    1,
                    parts,
                    lastPart,
                    isEqual);
        }
        long rows = (long) to - from;
        boolean isExact = difference <= Rounding.tolerance(whole, rows, unit, unit);
        double coarse = unit * Math.max(1, step);
        double cost = isExact ? 0 : difference <= Rounding.tolerance(whole, rows, coarse, 0) ? 0.3 : COST_OF_NEAR;
        // Beside huge values, the last digits are lost and prove nothing.
        double evidence = Math.log10(Math.max(1, distance / Math.max(coarse, unit + 2 * (difference + noise))))
                + 2 * Math.log10(Math.max(1, size / largest))
                - cost;
        return new Proof(
                Math.max(0, evidence),
                largest / size,
                sum(place, from, from + 1, column) / whole,
                parts,
                lastPart,
                isExact);
    }

    /** How rare a cell's number is in the lines around it, as a power of ten. A list price is common, whatever its digits are. */
    private double rarity(int place, int column) {
        int from = Math.max(0, lines[place] - MAX_EXAMINED / 2);
        int to = Math.min(figures.size(), from + MAX_EXAMINED);
        double number = value(place, column);
        int equal = 0;
        for (int line = from; line < to; line++) {
            equal += figures.value(line, columns[column]) == number ? 1 : 0;
        }
        return equal > MAX_NESTED_COPIES ? Math.log10((double) (to - from) / equal) : MAX_OF_CELL;
    }

    private static double commonDivisor(double one, double other) {
        return other == 0 || one == 1 ? one : commonDivisor(other, one % other);
    }

    private static double withoutZeros(double digits) {
        return digits > 0 && digits % 10 == 0 ? withoutZeros(digits / 10) : digits;
    }
}
