package io.landfall.reading.sum;

import io.landfall.format.value.Rounding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Finds the balances and turnovers of an account by their arithmetic. A bank may write them like payments, with a date and a side:
 *
 * <pre>
 * 01.03.;Opening balance;100.00;C
 * 04.03.;Rent;70.00;D
 * 09.03.;Fee;25.00;C
 * 31.03.;Turnover;70.00;D
 * 31.03.;Turnover;25.00;C
 * 31.03.;Closing balance;55.00;C
 * </pre>
 *
 * Payments recur and add up to each other, so one match proves nothing. It takes two different sums on one date, or two lines that are
 * called balances. A file may have several such statements, one below the other, and below them a total of the whole column.
 */
public final class Accounts {
    static final int MAX_COLUMNS = 4;
    private static final double HALF_CENT = 0.005;

    /** The digits that the sums need together. */
    private static final double BEYOND_CHANCE = 7;

    private final Figures figures;
    private final int column;
    private final IntPredicate isRow;
    private final IntPredicate isCalled;

    /** Those with a figure, but for {@link #total}. */
    private final int[] lines;

    /** The last line if it adds up all others as they are written; otherwise -1. */
    private final int total;

    /** The payments of one side: their sum, and the largest. */
    private static final class Side {
        private double sum;
        private double largest;
        private int count;

        void add(double amount) {
            sum += amount;
            largest = Math.max(largest, Math.abs(amount));
            count++;
        }

        Side copy() {
            Side copy = new Side();
            copy.sum = sum;
            copy.largest = largest;
            copy.count = count;
            return copy;
        }

        /** Twice the same rent is no sum. */
        boolean isVaried() {
            return count > 1 && !isNear(sum, count * largest);
        }
    }

    /** What came in and went out, by the sides of the lines or else by their signs. */
    private record Turnover(Side in, Side out) {
        Turnover() {
            this(new Side(), new Side());
        }

        /** Whether an amount is a balance or a turnover of these payments, with or without the first line, and on either side. */
        boolean mayHaveSum(double amount, double first) {
            double net = in.sum - out.sum;
            return isNearInSize(amount, first + net)
                    || isNearInSize(amount, first - net)
                    || isNearInSize(amount, in.sum)
                    || isNearInSize(amount, out.sum)
                    || isNearInSize(amount, in.sum + first)
                    || isNearInSize(amount, out.sum - first);
        }
    }

    /** The lines that end a statement, and whether they prove its first line to be the opening balance. */
    private record End(int lines, boolean hasOpening) {
        static final End NONE = new End(0, false);
    }

    private Accounts(Figures figures, int column, IntPredicate isRow, IntPredicate isCalled, IntPredicate mayBeTotal) {
        this.figures = figures;
        this.column = column;
        this.isRow = isRow;
        this.isCalled = isCalled;
        int[] all = withFigures(figures, column);
        int last = all.length - 1;
        boolean hasTotal = last > 0
                && mayBeTotal.test(all[last])
                && !isCalled.test(all[last])
                && isNear(
                        figure(all[last]),
                        Arrays.stream(all, 0, last).mapToDouble(this::figure).sum());
        this.lines = hasTotal ? Arrays.copyOf(all, last) : all;
        this.total = hasTotal ? all[last] : -1;
    }

    private static int[] withFigures(Figures figures, int column) {
        int[] found = new int[figures.size()];
        int count = 0;
        for (int line = 0; line < found.length; line++) {
            if (!Double.isNaN(figures.value(line, column))) {
                found[count++] = line;
            }
        }
        return count == found.length ? found : Arrays.copyOf(found, count);
    }

    /**
     * The lines that are proven to be balances or turnovers, and a total that includes them.
     *
     * @param isRow whether a line is known to be a row
     * @param isCalled whether it is called an opening or a closing balance
     * @param mayBeTotal whether it is unlike the payments
     */
    public static BitSet in(Figures figures, IntPredicate isRow, IntPredicate isCalled, IntPredicate mayBeTotal) {
        BitSet found = new BitSet();
        for (int column = 0; column < Math.min(MAX_COLUMNS, figures.columns()) && !figures.isFolded(); column++) {
            Accounts without = new Accounts(figures, column, isRow, isCalled, mayBeTotal);
            BitSet proven = without.proven();
            // A closing balance that has no name or date adds up the column too.
            BitSet asClosing =
                    without.total < 0 ? proven : new Accounts(figures, column, isRow, isCalled, any -> false).proven();
            found.or(asClosing.cardinality() > proven.cardinality() ? asClosing : proven);
        }
        return found;
    }

    private BitSet proven() {
        BitSet found = new BitSet();
        int first = 0;
        Turnover rest = new Turnover();
        int at = 1;
        while (at < lines.length) {
            End end =
                    rest.mayHaveSum(figure(lines[at]), signed(lines[first])) ? endAt(at, lines[first], rest) : End.NONE;
            for (int each = at; each < at + end.lines; each++) {
                found.set(lines[each]);
            }
            if (end.hasOpening) {
                found.set(lines[first]);
            }
            if (end.lines > 0 || isCalled.test(lines[at])) {
                first = at + end.lines;
                rest = new Turnover();
                at = first + 1;
            } else {
                add(rest, lines[at++]);
            }
        }
        if (total >= 0 && !found.isEmpty()) {
            found.set(total);
        }
        return found;
    }

    private End endAt(int at, int first, Turnover rest) {
        End opened = isRow.test(first) ? End.NONE : end(at, first, rest, true);
        return opened.hasOpening || isCalled.test(first) ? opened : end(at, first, rest, false);
    }

    /** Each turnover and the closing balance stand once, in any order. */
    private End end(int from, int first, Turnover rest, boolean mayOpen) {
        Turnover turnover = mayOpen ? rest : plus(rest, first);
        List<Double> sums = new ArrayList<>();
        boolean hasIn = false;
        boolean hasOut = false;
        int closing = -1;
        int to = from;
        for (; to < lines.length && mayFollow(lines[to], lines[from]); to++) {
            int line = lines[to];
            int side = isCalled.test(line) ? 0 : side(line, turnover);
            boolean isTurnover = side != 0 && !(side > 0 ? hasIn : hasOut);
            if (!isTurnover && (closing >= 0 || !isClosing(line, first, rest))) {
                break;
            }
            hasIn |= isTurnover && side > 0;
            hasOut |= isTurnover && side < 0;
            closing = isTurnover ? closing : line;
            if (!isTurnover || (side > 0 ? turnover.in : turnover.out).isVaried()) {
                sums.add(Math.abs(figure(line)));
            }
        }
        boolean areCalled = mayOpen && closing >= 0 && isCalled.test(first) && isCalled.test(closing);
        // A side without payments may have no line. Amid payments, which give chance more places, all lines are needed.
        boolean hasTurnovers = to == lines.length
                ? (hasIn || turnover.in.count == 0) && (hasOut || turnover.out.count == 0)
                : hasIn && hasOut && closing >= 0;
        return areCalled || (hasTurnovers && areBeyondChance(sums))
                ? new End(to - from, mayOpen && (closing >= 0 || isCalled.test(first)))
                : End.NONE;
    }

    private boolean mayFollow(int line, int firstOfEnd) {
        return !isRow.test(line) && figures.time(line) == figures.time(firstOfEnd);
    }

    private static boolean areBeyondChance(List<Double> sums) {
        List<Double> distinct = sums.stream().filter(sum -> sum > 0).distinct().toList();
        return distinct.size() > 1
                && distinct.stream().mapToDouble(Rounding::digits).sum() >= BEYOND_CHANCE;
    }

    /** 1 or -1 if a line has what came in or what went out; otherwise 0. */
    private int side(int line, Turnover turnover) {
        if (figures.side(line) >= 0 && isNear(figure(line), turnover.in.sum)) {
            return 1;
        }
        return figures.side(line) <= 0 && isNear(-signed(line), turnover.out.sum) ? -1 : 0;
    }

    /** A statement may begin with its newest line. */
    private boolean isClosing(int line, int first, Turnover rest) {
        double net = rest.in.sum - rest.out.sum;
        return isNear(signed(line), signed(first) + net)
                || (isCalled.test(line) && isCalled.test(first) && isNear(signed(line), signed(first) - net));
    }

    private void add(Turnover sum, int line) {
        int side = figures.side(line);
        double figure = figure(line);
        if (side < 0) {
            sum.out.add(figure);
        } else if (side == 0 && figure < 0) {
            sum.out.add(-figure);
        } else {
            sum.in.add(figure);
        }
    }

    private Turnover plus(Turnover sum, int line) {
        Turnover more = new Turnover(sum.in.copy(), sum.out.copy());
        add(more, line);
        return more;
    }

    private double figure(int line) {
        return figures.value(line, column);
    }

    private double signed(int line) {
        return figures.side(line) < 0 ? -figure(line) : figure(line);
    }

    private static boolean isNearInSize(double one, double other) {
        return isNear(Math.abs(one), Math.abs(other));
    }

    private static boolean isNear(double one, double other) {
        return Math.abs(one - other) < HALF_CENT;
    }
}
