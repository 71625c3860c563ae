package io.landfall.reading.sum;

import io.landfall.format.value.RecurringAmounts;
import io.landfall.format.value.Rounding;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the lines that give each day, page or month of an account the turnover of a side, or the difference of both. They are no sums of
 * the column as it is written, so {@link SumFinder} misses them:
 *
 * <pre>
 * 04.03.;Rent;70.00;D
 * 04.03.;Fee;25.00;C
 * 04.03.;Turnover;45.00;D
 * </pre>
 *
 * Payments often add up to each other. So the lines with the same {@linkplain Figures#purpose purpose} are judged together, and most of them
 * must agree with the payments between them. A payment that settles the others is on the opposite side, and does not agree.
 * {@link Accounts} finds the end of a whole statement, with its balances.
 */
public final class Turnovers {
    /** The digits that the lines need together, beside those of the number of purposes. */
    private static final double BEYOND_CHANCE = 7;

    /** Fewer suffice for lines that lack the side which the payments have. */
    private static final double BEYOND_CHANCE_WITHOUT_SIDE = 4;

    /** A single line that agrees with so many digits, beside those of the number of days, raises a question. */
    private static final double RARE = 3;

    /** Two turnovers and their difference. */
    private static final int MAX_LINES = 3;

    /** Those of days, and those of months. */
    private static final int MAX_LEVELS = 2;

    private final Figures figures;
    private final int column;

    /** The lines with a figure. An index into it is a <em>place</em>. */
    private final int[] lines;

    private final Side in;
    private final Side out;
    private final RecurringAmounts amounts;

    /**
     * Sets of lines.
     *
     * @param doubted those that agree with their payments without others to confirm it, or that only have the purpose of turnovers
     */
    public record Found(BitSet proven, BitSet doubted) {
        public boolean isEmpty() {
            return proven.isEmpty() && doubted.isEmpty();
        }
    }

    /** Some payments, added up. */
    private record Part(double sum, int count) {}

    /** What came in, or went out, above each place. */
    private static final class Side {
        private final double[] sums;
        private final int[] counts;

        Side(int places) {
            sums = new double[places + 1];
            counts = new int[places + 1];
        }

        void add(int place, double amount) {
            sums[place + 1] = sums[place] + amount;
            counts[place + 1] = counts[place] + (amount == 0 ? 0 : 1);
        }

        Part between(int from, int to) {
            return new Part(sums[to] - sums[from], counts[to] - counts[from]);
        }
    }

    /** The places that agree with their payments, and how much that proves. */
    private static final class Agreement {
        private final List<Integer> places = new ArrayList<>();
        private double digits;
        private int provingGroups;

        /** Whether they are no plain sums, which are left to {@link SumFinder}. */
        private boolean needsSides;
    }

    private Turnovers(Figures figures, int column, IntPredicate isSkipped) {
        this.figures = figures;
        this.column = column;
        this.lines = IntStream.range(0, figures.size())
                .filter(line -> !Double.isNaN(figures.value(line, column)) && !isSkipped.test(line))
                .toArray();
        this.in = new Side(lines.length);
        this.out = new Side(lines.length);
        double[] values = new double[lines.length];
        for (int place = 0; place < lines.length; place++) {
            values[place] = value(place);
            double amount = figures.hasSides() ? values[place] : Math.abs(values[place]);
            in.add(place, side(place) > 0 ? amount : 0);
            out.add(place, side(place) < 0 ? amount : 0);
        }
        this.amounts = new RecurringAmounts(values, values.length);
    }

    /**
     * Searches the first columns that have sides or signs.
     *
     * @param isRow whether a line is known to be a row
     * @param isSkipped whether it is neither a payment nor a turnover, as a balance is
     */
    public static Found in(Figures figures, IntPredicate isRow, IntPredicate isSkipped) {
        Found found = new Found(new BitSet(), new BitSet());
        for (int column = 0; column < Math.min(Accounts.MAX_COLUMNS, figures.columns()); column++) {
            if (figures.isFolded() || !(figures.hasSides() || figures.hasNegative(column))) {
                continue;
            }
            BitSet taken = new BitSet();
            Turnovers rest = new Turnovers(figures, column, isSkipped);
            for (int level = 0; level < MAX_LEVELS && rest.findByPurpose(isRow, found); level++) {
                taken.or(found.proven);
                taken.or(found.doubted);
                rest = new Turnovers(figures, column, isSkipped.or(taken::get));
            }
            rest.findWithoutSide(isRow, found);
            rest.doubtEdgesOfDays(isRow, found);
        }
        found.doubted.andNot(found.proven);
        return found;
    }

    /** Returns whether it found some. */
    private boolean findByPurpose(IntPredicate isRow, Found found) {
        Map<Integer, List<Integer>> byPurpose = new HashMap<>();
        for (int place = 0; place < lines.length; place++) {
            if (!isRow.test(lines[place])) {
                byPurpose
                        .computeIfAbsent(purpose(place), any -> new ArrayList<>())
                        .add(place);
            }
        }
        double tries = Math.log10(Math.max(1, byPurpose.size()));
        boolean hasFound = false;
        for (List<Integer> same : byPurpose.values()) {
            if (same.size() > 1) {
                int[] places = withNeighbours(same, byPurpose);
                boolean lackSides = IntStream.of(places).allMatch(this::lacksSide);
                double least = lackSides ? BEYOND_CHANCE_WITHOUT_SIDE : BEYOND_CHANCE + tries;
                hasFound |= take(places, agreement(places, false), least, found)
                        || take(places, agreement(places, true), least, found);
            }
        }
        return hasFound;
    }

    /** Each turnover may have a text of its own. Adds the lines of the purposes that mostly stand directly below these. */
    private int[] withNeighbours(List<Integer> same, Map<Integer, List<Integer>> byPurpose) {
        List<Integer> all = new ArrayList<>(same);
        for (int distance = 1; distance <= 2; distance++) {
            Map<Integer, Integer> counts = new HashMap<>();
            for (int place : same) {
                int below = place + distance;
                if (below < lines.length && purpose(below) != purpose(place) && time(below) == time(place)) {
                    counts.merge(purpose(below), 1, Integer::sum);
                }
            }
            counts.forEach((purpose, count) -> {
                List<Integer> others = byPurpose.getOrDefault(purpose, List.of());
                if (count > 1 && 2 * count >= Math.max(same.size(), others.size())) {
                    all.addAll(others);
                }
            });
        }
        return all.stream().mapToInt(place -> place).sorted().distinct().toArray();
    }

    private boolean take(int[] places, Agreement agreement, double least, Found found) {
        boolean isProven = agreement.needsSides
                && agreement.digits >= least
                && (agreement.provingGroups > 1 || lacksSide(places[0]))
                && 3 * agreement.places.size() >= 2 * places.length;
        if (isProven) {
            IntStream.of(places).forEach(place -> found.doubted.set(lines[place]));
            agreement.places.forEach(place -> found.proven.set(lines[place]));
        }
        return isProven;
    }

    /** Compares each run of some places with the payments above it, or below it. */
    private Agreement agreement(int[] places, boolean areHeads) {
        Agreement agreement = new Agreement();
        int first = 0;
        for (int next = 1; next <= places.length; next++) {
            if (next == places.length || places[next] > places[next - 1] + 1) {
                int from = places[first];
                int to = places[next - 1] + 1;
                if (areHeads) {
                    compare(from, to, to, next == places.length ? lines.length : places[next], agreement);
                } else {
                    compare(from, to, first == 0 ? 0 : places[first - 1] + 1, from, agreement);
                }
                first = next;
            }
        }
        return agreement;
    }

    /** A line without a side needs no others of its kind. It has the payments since the last such line, or all above it. */
    private void findWithoutSide(IntPredicate isRow, Found found) {
        int start = 0;
        int end = 0;
        for (int place = 0; place < lines.length; place++) {
            if (!lacksSide(place)) {
                start = end < place ? place : start;
                end = place + 1;
            } else if (!isRow.test(lines[place])) {
                for (int from : new int[] {start, 0}) {
                    Agreement agreement = new Agreement();
                    compare(place, place + 1, from, end, agreement);
                    if (agreement.needsSides && agreement.digits >= BEYOND_CHANCE_WITHOUT_SIDE) {
                        found.proven.set(lines[place]);
                    }
                }
            }
        }
    }

    /** A short statement has too few turnovers for a proof, above all if one is wrong. Others each name their month. */
    private void doubtEdgesOfDays(IntPredicate isRow, Found found) {
        int[] edges = IntStream.rangeClosed(0, lines.length)
                .filter(place -> place == 0 || place == lines.length || time(place) != time(place - 1))
                .toArray();
        double least = RARE + Math.log10(Math.max(1, edges.length - 1));
        BitSet nearEdges = new BitSet();
        Set<Integer> agreeing = new HashSet<>();
        int afterLast = 0;
        for (int day = 1; day < edges.length; day++) {
            int start = edges[day - 1];
            int end = edges[day];
            for (int count = 1; count <= Math.min(MAX_LINES, end - start); count++) {
                nearEdges.set(start + count - 1);
                nearEdges.set(end - count);
                agreeing.addAll(agreeing(start, start + count, start + count, end, least));
                agreeing.addAll(agreeing(end - count, end, start, end - count, least));
            }
            // They may also end a longer period, or the table. One that follows another is less likely chance.
            for (int from = end - 1; from >= end - MAX_LINES && from > afterLast; from--) {
                agreeing.addAll(agreeing(from, end, afterLast, from, afterLast > 0 ? RARE : least));
                if (end == lines.length) {
                    agreeing.addAll(agreeing(from, end, 0, from, least));
                }
            }
            afterLast = agreeing.contains(end - 1) ? end : afterLast;
        }
        if (agreeing.isEmpty()) {
            return;
        }
        Set<Integer> purposes = agreeing.stream().map(this::purpose).collect(Collectors.toCollection(HashSet::new));
        IntStream.range(0, lines.length)
                .filter(place -> !nearEdges.get(place))
                .forEach(place -> purposes.remove(purpose(place)));
        IntStream.range(0, lines.length)
                .filter(place ->
                        (agreeing.contains(place) || purposes.contains(purpose(place))) && !isRow.test(lines[place]))
                .forEach(place -> found.doubted.set(lines[place]));
    }

    /** Those of a run that agree with some payments. They must all have one purpose, or all agree. Multiples of one price don't count. */
    private List<Integer> agreeing(int from, int to, int start, int end, double least) {
        Agreement agreement = new Agreement();
        compare(from, to, start, end, agreement);
        boolean isRare = agreement.needsSides
                && agreement.digits >= least
                && (agreement.places.size() == to - from
                        || IntStream.range(from, to).allMatch(place -> purpose(place) == purpose(from)))
                && IntStream.range(start, end).anyMatch(place -> amounts.count(value(place)) == 1);
        return isRare ? agreement.places : List.of();
    }

    /**
     * Compares the places {@code from} to before {@code to} with the payments {@code start} to before {@code end}. The sum of only one of two
     * sides does not agree, unless its line lacks a side: the last share of a split amount may equal the others together.
     */
    private void compare(int from, int to, int start, int end, Agreement agreement) {
        if (end == start) {
            return;
        }
        Part came = in.between(start, end);
        Part went = out.between(start, end);
        Part net = new Part(came.sum - went.sum, came.count + went.count);
        boolean hasBothSides = came.count > 0 && went.count > 0;
        boolean hasIn = IntStream.range(from, to).anyMatch(place -> side(place) >= 0 && has(place, came));
        // With signs, a positive sum of the negative payments is a refund, unless the other turnover stands beside it.
        IntPredicate isOut = place -> (side(place) <= 0 || (hasIn && !figures.hasSides())) && has(place, went);
        boolean hasTurnovers =
                !hasBothSides || (hasIn && IntStream.range(from, to).anyMatch(isOut));
        double digits = 0;
        for (int place = from; place < to; place++) {
            boolean mayBeSide = hasTurnovers || lacksSide(place);
            Part stated = net;
            if (mayBeSide && side(place) >= 0 && has(place, came)) {
                stated = came;
            } else if (mayBeSide && isOut.test(place)) {
                stated = went;
            } else if (side(place) * net.sum < 0 || !has(place, net)) {
                continue;
            }
            agreement.places.add(place);
            if (stated.count > 1 && amounts.count(value(place)) == 1) {
                digits += Rounding.agreeingDigits(value(place), stated.sum);
                agreement.needsSides |= hasBothSides && (figures.hasSides() || !stated.equals(net));
            }
        }
        agreement.digits += digits;
        agreement.provingGroups += digits > 0 ? 1 : 0;
    }

    private boolean has(int place, Part payments) {
        return Rounding.isSumInCents(value(place), payments.sum, payments.count);
    }

    private double value(int place) {
        return figures.value(lines[place], column);
    }

    private long time(int place) {
        return figures.time(lines[place]);
    }

    private int purpose(int place) {
        return figures.purpose(lines[place]);
    }

    private int side(int place) {
        return figures.hasSides() ? figures.side(lines[place]) : (int) Math.signum(value(place));
    }

    private boolean lacksSide(int place) {
        return figures.hasSides() && figures.side(lines[place]) == 0;
    }
}
