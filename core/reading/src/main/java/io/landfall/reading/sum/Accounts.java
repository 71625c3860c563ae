package io.landfall.reading.sum;

import io.landfall.format.value.Rounding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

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
    private static final int MAX_COLUMNS = 4;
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
    private record Side(double sum, double largest, int count) {
        static final Side NONE = new Side(0, 0, 0);

        Side plus(double amount) {
            return new Side(sum + amount, Math.max(largest, Math.abs(amount)), count + 1);
        }

        /** Twice the same rent is no sum. */
        boolean isVaried() {
            return count > 1 && !isNear(sum, count * largest);
        }
    }

    /** What came in and went out, by the sides of the lines or else by their signs. */
    private record Turnover(Side in, Side out) {
        static final Turnover NONE = new Turnover(Side.NONE, Side.NONE);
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
        int[] all = IntStream.range(0, figures.size())
                .filter(line -> !Double.isNaN(figures.value(line, column)))
                .toArray();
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
        Turnover rest = Turnover.NONE;
        int at = 1;
        while (at < lines.length) {
            End end = endAt(at, lines[first], rest);
            for (int each = at; each < at + end.lines; each++) {
                found.set(lines[each]);
            }
            if (end.hasOpening) {
                found.set(lines[first]);
            }
            if (end.lines > 0 || isCalled.test(lines[at])) {
                first = at + end.lines;
                rest = Turnover.NONE;
                at = first + 1;
            } else {
                rest = plus(rest, lines[at++]);
            }
        }
        if (total >= 0 && !found.isEmpty()) {
            found.set(total);
        }
        return found;
    }

    private End endAt(int at, int first, Turnover rest) {
        int line = lines[at];
        double inWithFirst = rest.in.sum + (isOut(first) ? 0 : signed(first));
        double outWithFirst = rest.out.sum - (isOut(first) ? signed(first) : 0);
        if (!isClosing(line, first, rest) && side(line, rest) == 0 && side(line, inWithFirst, outWithFirst) == 0) {
            return End.NONE;
        }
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
        return side(line, turnover.in.sum, turnover.out.sum);
    }

    private int side(int line, double in, double out) {
        if (figures.side(line) >= 0 && isNear(figure(line), in)) {
            return 1;
        }
        return figures.side(line) <= 0 && isNear(-signed(line), out) ? -1 : 0;
    }

    /** A statement may begin with its newest line. */
    private boolean isClosing(int line, int first, Turnover rest) {
        double net = rest.in.sum - rest.out.sum;
        return isNear(signed(line), signed(first) + net)
                || (isCalled.test(line) && isCalled.test(first) && isNear(signed(line), signed(first) - net));
    }

    private boolean isOut(int line) {
        return figures.side(line) == 0 ? figure(line) < 0 : figures.side(line) < 0;
    }

    private Turnover plus(Turnover sum, int line) {
        return isOut(line)
                ? new Turnover(sum.in, sum.out.plus(-signed(line)))
                : new Turnover(sum.in.plus(signed(line)), sum.out);
    }

    private double figure(int line) {
        return figures.value(line, column);
    }

    private double signed(int line) {
        return figures.side(line) < 0 ? -figure(line) : figure(line);
    }

    private static boolean isNear(double one, double other) {
        return Math.abs(one - other) < HALF_CENT;
    }
}
