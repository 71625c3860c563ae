package io.landfall.reading.sum;

import io.landfall.reading.sum.Level.Agreement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Lists the sums that one level may have, above and below their parts, and chooses the best of those that share no part. */
final class Matches {
    /** Chance had so many places to make a sum whose parts begin at an edge: an end of the table, a break, or another sum. */
    private static final double COST_AT_EDGE = 0.8;

    private static final double COST_ELSEWHERE = 2;

    /** Among all the runs of a table, some agree in one of several columns. */
    private static final double COST_OF_MISS_ADRIFT = 0.8;

    /** Longer groups must begin at an edge. */
    private static final int WINDOW = 60;

    /** So far from the last sum or the end of the table, all groups must. */
    private static final int REACH = 5_000;

    /** What a line needs that repeats a sum from the side on which the other sums don't stand. */
    private static final double MIN_AGAINST_OTHERS = 1;

    private static final int MAX_EDGES = 6;

    private final Figures figures;
    private final Level level;
    private final Clues clues;
    private final Map<Integer, Double> sums;
    private final BitSet known;
    private final boolean[] hinted;

    /** Whether times are in order, and only sums that a scan finds can make new edges. */
    private final boolean isPlainLog;

    /** The longer a table is, the more of its lines are sums by chance. */
    private final double leastAdrift;

    private final List<Match> all = new ArrayList<>();

    /**
     * A line at a place of the level, with the run of its parts.
     *
     * @param evidence less the cost of the places that were tried
     */
    record Match(int place, int from, int to, Agreement agreement, double evidence) {
        boolean isHead() {
            return place < from;
        }
    }

    /**
     * Searches a level.
     *
     * @param sums the evidence of the lines that are known to be sums
     * @param known the only lines to search parts for, which already have a place in a sum; empty to search for all others
     */
    Matches(Figures figures, Level level, Clues clues, Map<Integer, Double> sums, BitSet known) {
        this.figures = figures;
        this.level = level;
        this.clues = clues;
        this.sums = sums;
        this.known = known;
        this.leastAdrift = Math.max(0, Math.log10(level.size()) - 2);
        this.isPlainLog = figures.hasOrderedTimes() && sums.isEmpty() && clues.equals(Clues.NONE);
        this.hinted = new boolean[level.size()];
        for (int place = 0; place < hinted.length; place++) {
            hinted[place] = clues.hint(level.line(place)) >= Clues.HINTED;
        }
        scan(0, 1);
        scan(level.size() - 1, -1);
    }

    /** Goes through the lines from one end, and compares each with the runs that it ends. */
    private void scan(int start, int step) {
        Deque<Integer> afterSums = new ArrayDeque<>();
        Deque<Integer> afterBreaks = new ArrayDeque<>();
        int lastFound = start;
        for (int place = start + step; place >= 0 && place < level.size(); place += step) {
            if (isPlainLog
                    && Math.abs(place - lastFound) >= REACH
                    && !hasTimeOf(place, afterSums.isEmpty() ? start + step : afterSums.getLast())) {
                return; // all further groups would have to begin at an edge, and no edge has their time
            }
            int found = all.size();
            if (mayBeSum(place, place - step)) {
                compare(place, start, COST_AT_EDGE);
                compareAtEdges(place, afterSums, afterBreaks, start);
                if (Math.abs(place - lastFound) < REACH || isHinted(place)) {
                    compareNearby(place, step);
                }
                if (Math.abs(place - start) > WINDOW) {
                    compare(place, start + step, COST_ELSEWHERE);
                }
            }
            if (all.size() > found) {
                lastFound = all.subList(found, all.size()).stream().anyMatch(match -> match.evidence > leastAdrift)
                        ? place
                        : lastFound;
                compareBefore(all.get(all.size() - 1), step);
                remember(afterSums, place + step);
            }
            // Only the edge after a likely sum holds for a long group.
            if (!afterSums.isEmpty()
                    && afterSums.getFirst() != lastFound + step
                    && Math.abs(place - afterSums.getFirst()) > WINDOW) {
                afterSums.removeFirst();
            }
            if (isHinted(place - step)
                    || isSum(place - step)
                    || clues.isAfterBreak(level.line(Math.max(place, place - step)))) {
                remember(afterBreaks, place);
            }
            if (isHinted(place) || isSum(place)) {
                remember(afterBreaks, place + step);
            }
        }
    }

    private void compareAtEdges(int place, Deque<Integer> afterSums, Deque<Integer> afterBreaks, int start) {
        for (int edge : afterSums) {
            compare(place, edge, COST_AT_EDGE);
        }
        for (int edge : afterBreaks) {
            if (edge != start && !afterSums.contains(edge)) {
                compare(place, edge, COST_AT_EDGE);
            }
        }
    }

    /** The group before a sum may have a single item, and so may the one before that. */
    private void compareBefore(Match match, int step) {
        int found = all.size() - 1;
        int place = (step > 0 ? match.from : match.to - 1) - step;
        for (;
                match.evidence > 0
                        && all.size() > found
                        && Math.min(place, place - step) >= 0
                        && Math.max(place, place - step) < level.size();
                place -= 2 * step) {
            found = all.size();
            if (mayBeSum(place, place - step)) {
                compare(place, place - step, COST_AT_EDGE);
            }
        }
    }

    private void compareNearby(int place, int step) {
        // Where times are in order, no run beyond the line's own time can match.
        int longest = figures.hasOrderedTimes() ? 1 : WINDOW;
        for (int far = place - 2 * step;
                longest < WINDOW && far >= 0 && far < level.size() && hasTimeOf(place, far);
                far -= step) {
            longest++;
        }
        for (long runs = level.nearRuns(place, step, longest, mayMove(place)); runs != 0; runs &= runs - 1) {
            int count = Long.numberOfTrailingZeros(runs);
            // The sums of longer and longer runs pass any large number at some place.
            compare(place, place - step * count, COST_ELSEWHERE + 2 * Math.log10(Math.max(1, count / 3.0)));
        }
    }

    private boolean mayMove(int place) {
        return isHinted(place) && clues.mayMove(level.line(place));
    }

    private static void remember(Deque<Integer> edges, int place) {
        if (edges.isEmpty() || edges.getLast() != place) {
            edges.add(place);
        }
        if (edges.size() > MAX_EDGES) {
            edges.removeFirst();
        }
    }

    private boolean isHinted(int place) {
        return hinted[place];
    }

    private boolean isSum(int place) {
        return !sums.isEmpty() && sums.containsKey(level.line(place));
    }

    private boolean mayBeSum(int place, int neighbour) {
        int line = level.line(place);
        return (known.isEmpty() ? !isSum(place) : known.get(line))
                && figures.rows(line) == 1
                && clues.hint(line) > Double.NEGATIVE_INFINITY
                && hasTimeOf(place, neighbour);
    }

    /** A payment may have the sum of earlier invoices, but it has a day of its own. */
    private boolean hasTimeOf(int place, int part) {
        long time = figures.time(level.line(place));
        long other = figures.time(level.line(part));
        return time == 0 || other == 0 || time == other || isHinted(place);
    }

    /** Compares a line with the run from its neighbour to a far place. */
    private void compare(int place, int far, double cost) {
        if (far == place || !hasTimeOf(place, far)) {
            return;
        }
        int from = Math.min(far, place + 1);
        int to = Math.max(far + 1, place);
        Agreement agreement = level.compare(place, from, to, mayMove(place)).orElse(null);
        boolean isCopy = to - from == 1;
        boolean isSettled = isSum(from)
                ? !known.isEmpty()
                : clues.isNoCopy(level.line(place)) || (!known.isEmpty() && isSum(place));
        if (agreement == null || (isCopy && (isSettled || agreement.exact() <= agreement.missed()))) {
            return;
        }
        // Two equal rows are common. That a line repeats a sum, or that a bold line repeats its item, is not.
        double most = !isCopy || clues.mayRepeat(level.line(place))
                ? Double.MAX_VALUE
                : sums.getOrDefault(level.line(from), 0.0);
        double evidence =
                Math.min(agreement.evidence(), Math.max(0, most)) - cost + (isHinted(place) ? COST_AT_EDGE : 0);
        evidence -= cost > COST_AT_EDGE && !isHinted(place) ? COST_OF_MISS_ADRIFT * agreement.missed() : 0;
        // An exact sum of small numbers proves nothing either, and the other sums decide.
        boolean fitsIn = cost == COST_AT_EDGE && agreement.exact() >= Math.max(1, agreement.missed());
        if (evidence > (cost == COST_AT_EDGE || isHinted(place) ? 0 : leastAdrift)
                || (fitsIn && (known.isEmpty() || isCopy))) {
            all.add(new Match(place, from, to, agreement, evidence));
        }
    }

    /** The matches with the most evidence of which no two share a part, by weighted interval scheduling. */
    List<Match> best(boolean favoursHeads, Predicate<Match> among) {
        List<Match> sorted = all.stream()
                .filter(among)
                .filter(match -> match.to - match.from > 1 || !isOriginal(match, favoursHeads))
                .sorted(Comparator.comparingInt(Match::to))
                .toList();
        double[] best = new double[sorted.isEmpty() ? 0 : level.size() + 1];
        Match[] ending = new Match[best.length];
        int next = 0;
        for (int to = 1; to < best.length; to++) {
            best[to] = best[to - 1];
            for (; next < sorted.size() && sorted.get(next).to == to; next++) {
                Match match = sorted.get(next);
                double score = best[match.from] + score(match, favoursHeads);
                if (score > best[to]) {
                    best[to] = score;
                    ending[to] = match;
                }
            }
        }
        List<Match> chosen = new ArrayList<>();
        for (int to = best.length - 1; to > 0; to = ending[to] == null ? to - 1 : ending[to].from) {
            if (ending[to] != null) {
                chosen.add(ending[to]);
            }
        }
        return chosen;
    }

    /** Whether of two equal lines rather the other one is the sum. */
    private boolean isOriginal(Match match, boolean favoursHeads) {
        double lead = clues.hint(level.line(match.place)) - clues.hint(level.line(match.from));
        if (isSum(match.from)) {
            return match.isHead() != favoursHeads && match.evidence < MIN_AGAINST_OTHERS;
        }
        return Math.abs(lead) < Clues.HINTED ? match.isHead() != favoursHeads : lead < 0;
    }

    private double score(Match match, boolean favoursHeads) {
        int parts = match.to - match.from;
        // A hint says that a line is a sum, and not that it is one in both directions.
        double hint = Math.max(0, clues.hint(level.line(match.place))) * (match.isHead() == favoursHeads ? 1 : 0.3);
        return Math.max(0, match.evidence + hint)
                + (match.agreement.missed() == 0 ? 0.05 * Math.min(parts * parts, WINDOW) : 0)
                + (match.agreement.missed() == 0 ? 0.3 : 0)
                + (match.isHead() == favoursHeads ? 0.2 : 0);
    }

    /** The evidence of the sums above their parts, less that of those below. */
    double leadOfHeads() {
        return all.stream()
                .mapToDouble(match -> (match.isHead() ? 1 : -1)
                        * (match.to - match.from > 1 ? 0.1 + Math.max(0, match.evidence) : 0.001))
                .sum();
    }
}
