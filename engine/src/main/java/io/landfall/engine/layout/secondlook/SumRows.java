package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Finds rows that are the sums of their neighbours, by the numbers alone. Rows go onto a stack, and a sum takes the place of its
 * parts there, so that sums of sums are found too. Sums above their parts are found by reading upwards.
 */
final class SumRows {

    /** The {@link Amounts#evidence} that sums need together, if they account for most rows. */
    private static final double MIN_TOGETHER = 3;

    /** What a sum needs among rows that have none. */
    private static final double MIN_ALONE = 8;

    /** What a sum needs whose parts don't begin at the start or at another sum. */
    private static final double MIN_ADRIFT = 3;

    /** Each further sum had several places at which chance could have made it. */
    private static final double COST = 0.8;

    /** What it proves that a sum is bold and its parts are not. */
    private static final double BOLD = 2;

    /** Limits the time for sparse columns. Longer groups must begin at the start or after another sum. */
    private static final int MAX_STEPS = 500;

    /** How far the sum of a group that begins with two equal items is searched. */
    private static final int MAX_AHEAD = 100;

    private final List<Line> lines;
    private final Amounts amounts;
    private final boolean takesSingles;
    private final boolean takesWeak;
    private final List<Line> stack = new ArrayList<>();

    /** The places on the stack that hold sums. */
    private final BitSet sums = new BitSet();

    /** For each column the sum of the stack below each place. */
    private final double[][] below;

    /** The amounts of the row that is taken. */
    private final double[] current;

    private final List<Line> found = new ArrayList<>();
    private final List<Line> certain = new ArrayList<>();
    private double evidence;
    private int singles;
    private boolean hasWeak;
    private int taken;

    /** The place among the lines of the sum that {@link #isSecondItem} has found. */
    private int foreseen = -1;

    private SumRows(List<Line> lines, Amounts amounts, boolean takesSingles, boolean takesWeak) {
        this.lines = lines;
        this.takesWeak = takesWeak;
        this.amounts = amounts;
        this.takesSingles = takesSingles;
        this.below = new double[amounts.columns()][lines.size() + 1];
        this.current = new double[amounts.columns()];
        lines.forEach(this::take);
    }

    /** Those among some rows, in their order. */
    static List<Line> among(List<Line> rows) {
        List<Line> lines = new ArrayList<>(rows);
        lines.removeIf(line -> !line.hasNumbers());
        if (lines.size() < 3) {
            return List.of();
        }
        Amounts amounts = new Amounts(lines);
        List<Line> repeating = Breakdowns.among(lines, amounts);
        return repeating.isEmpty() ? ofNeighbours(lines, amounts) : repeating;
    }

    private static List<Line> ofNeighbours(List<Line> lines, Amounts amounts) {
        SumRows down = scan(lines, amounts);
        Collections.reverse(lines);
        SumRows best = down.or(scan(lines, amounts));
        boolean coversMost = 3 * (best.stack.size() - best.sums.cardinality()) <= lines.size()
                && 4 * best.singles <= 3 * best.found.size();
        return (coversMost && best.evidence >= MIN_TOGETHER ? best.found : best.certain)
                .stream().sorted(Comparator.comparingLong(Line::number)).toList();
    }

    /** An item may have the sum of its neighbours in one column by chance, and so hide the true sum. */
    private static SumRows scan(List<Line> lines, Amounts amounts) {
        SumRows scanned = scan(lines, amounts, true);
        return scanned.hasWeak ? scanned.or(scan(lines, amounts, false)) : scanned;
    }

    /** Two equal rows are a group of one item, or two items. The other sums decide. */
    private static SumRows scan(List<Line> lines, Amounts amounts, boolean takesWeak) {
        SumRows scanned = new SumRows(lines, amounts, true, takesWeak);
        return scanned.singles == 0 ? scanned : scanned.or(new SumRows(lines, amounts, false, takesWeak));
    }

    private SumRows or(SumRows other) {
        SumRows better = other.evidence > evidence ? other : this;
        better.hasWeak = hasWeak || other.hasWeak;
        return better;
    }

    private void take(Line line) {
        for (int column = 0; column < current.length; column++) {
            current[column] = amounts.of(line, column);
        }
        int afterSum = sums.length();
        boolean isSum = replaces(line, afterSum) || (afterSum > 0 && replaces(line, 0));
        int lowest = Math.max(0, stack.size() - MAX_STEPS);
        for (int from = stack.size() - 1; !isSum && from >= lowest && hasRoom(line, from + 1); from--) {
            isSum = replaces(line, from);
        }
        int place = stack.size();
        for (int column = 0; column < below.length; column++) {
            below[column][place + 1] = below[column][place] + current[column];
        }
        sums.set(place, isSum);
        stack.add(line);
        taken++;
    }

    /** Whether a later sum counts both the current row and the equal one before it. */
    private boolean isSecondItem() {
        double[] running = new double[current.length];
        for (int at = taken - 1; at < Math.min(lines.size(), taken + MAX_AHEAD); at++) {
            int balance = 0;
            for (int column = 0; column < running.length; column++) {
                double whole = amounts.of(lines.get(at), column);
                balance += whole == 0 ? 0 : Amounts.agree(whole, running[column], at - taken + 1) ? 1 : -1;
                running[column] += whole;
            }
            if (at > taken && balance > 0) {
                foreseen = at;
                return true;
            }
        }
        return false;
    }

    private double sum(int from, int column) {
        return below[column][stack.size()] - below[column][from];
    }

    /** Whether a row may be the sum of more than the rows from a place on. */
    private boolean hasRoom(Line line, int from) {
        if (!hasTimeOf(line, from - 1)) {
            return false;
        }
        int balance = 0;
        for (int column = 0; column < below.length; column++) {
            double whole = Math.abs(current[column]);
            balance += whole == 0 ? 0 : Math.abs(sum(from, column)) < whole ? 3 : -1;
        }
        return balance > 0;
    }

    /** A payment may have the sum of earlier invoices, but it has a day of its own. */
    private boolean hasTimeOf(Line line, int place) {
        return line.time() == 0 || line.time() == stack.get(place).time();
    }

    /** Removes the rows from a place on, if a row is their sum. Beside sums it may have prices, shares and codes. */
    private boolean replaces(Line line, int from) {
        int count = stack.size() - from;
        boolean isAnchored = from == sums.length() || from == 0 || sums.get(from);
        if (count == 0 || (count == 1 && !(takesSingles && isAnchored)) || !hasTimeOf(line, from)) {
            return false;
        }
        int filled = 0;
        int matches = 0;
        for (int column = 0; column < below.length; column++) {
            double whole = current[column];
            filled += whole == 0 ? 0 : 1;
            matches += whole != 0 && Amounts.agree(whole, sum(from, column), count) ? 1 : 0;
        }
        if (matches == 0 || (count == 1 ? 2 * matches <= filled : 3 * matches < filled)) {
            return false;
        }
        if (count == 1 && !sums.get(from) && isSecondItem()) {
            return false;
        }
        List<Line> parts = stack.subList(from, stack.size());
        double digits = amounts.evidence(line, parts)
                - (filled - matches) / 2.0
                + (line.marks().bold() && !parts.get(0).marks().bold() ? BOLD : 0);
        // Like a group of one item, an exact sum of small numbers proves nothing, and the other sums decide.
        boolean isSmall = takesSingles && isAnchored && digits <= 0 && matches == filled && matches > 1;
        if (count == 1 || isSmall || (taken == foreseen && digits <= COST)) {
            singles++;
        } else if (digits > (isAnchored && takesWeak ? 0 : MIN_ADRIFT)) {
            hasWeak |= digits <= MIN_ADRIFT;
            evidence += digits - (isAnchored ? COST : MIN_ADRIFT);
        } else {
            return false;
        }
        found.add(line);
        if (digits >= MIN_ALONE) {
            certain.add(line);
        }
        sums.clear(from, stack.size());
        parts.clear();
        return true;
    }
}
