package io.landfall.engine.layout.sum;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the statements of an account by their arithmetic. A bank may write balances and turnovers like payments, with a date and a side:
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
 * A file may have several such statements, one below the other.
 */
public final class Accounts {
    private static final int MAX_COLUMNS = 4;
    private static final double HALF_CENT = 0.005;

    /** Smaller amounts add up to each other by chance. */
    private static final double MIN_TURNOVER = 100;

    private final Figures figures;
    private final int column;
    private final IntPredicate isRow;
    private final int[] lines;

    /**
     * A statement. Without turnovers, its closing balance is like any total, and its opening balance like the first part of that.
     *
     * @param first its first line
     * @param end the lines with its turnovers and its closing balance
     * @param closing the line with the balance of all lines above {@code end}, or -1
     * @param hasTurnovers whether the lines of {@code end} prove each other
     * @param mayOpen whether the first line has no part in the turnovers
     */
    public record Statement(int first, List<Integer> end, int closing, boolean hasTurnovers, boolean mayOpen) {}

    /** What came in and went out, by the sides of the lines or else by their signs. */
    private record Turnover(double in, double out, int lines) {
        static final Turnover NONE = new Turnover(0, 0, 0);
    }

    private Accounts(Figures figures, int column, IntPredicate isRow) {
        this.figures = figures;
        this.column = column;
        this.isRow = isRow;
        this.lines = IntStream.range(0, figures.size())
                .filter(line -> !Double.isNaN(figures.value(line, column)))
                .toArray();
    }

    /** Takes the lines that are known to be rows. */
    public static List<Statement> in(Figures figures, IntPredicate isRow) {
        List<Statement> found = new ArrayList<>();
        for (int column = 0; column < Math.min(MAX_COLUMNS, figures.columns()) && !figures.isFolded(); column++) {
            new Accounts(figures, column, isRow).addStatements(found);
        }
        return found;
    }

    private void addStatements(List<Statement> found) {
        int first = 0;
        Turnover rest = Turnover.NONE;
        for (int at = 1; at < lines.length; at++) {
            if (rest.lines > 0 && mayEnd(lines[at], lines[first], rest)) {
                Statement without = ending(first, at, rest, rest);
                Statement with = ending(first, at, rest, plus(rest, lines[first]));
                Statement best = with.end.size() > without.end.size() ? with : without;
                if (best.hasTurnovers || best.closing >= 0) {
                    found.add(best);
                    at += best.end.size();
                    first = at;
                    rest = Turnover.NONE;
                    continue;
                }
            }
            rest = plus(rest, lines[at]);
        }
    }

    private boolean mayEnd(int line, int first, Turnover rest) {
        return Math.abs(rest.in) + Math.abs(rest.out) >= MIN_TURNOVER
                && (isClosing(line, first, rest) || side(line, rest) != 0 || side(line, plus(rest, first)) != 0);
    }

    /** Each turnover and the closing balance stand once, in any order. */
    private Statement ending(int first, int from, Turnover rest, Turnover turnover) {
        boolean hasIn = false;
        boolean hasOut = false;
        int closing = -1;
        int to = from;
        for (; to < lines.length && !isRow.test(lines[to]); to++) {
            int side = side(lines[to], turnover);
            if (side != 0 && !(side > 0 ? hasIn : hasOut)) {
                hasIn |= side > 0;
                hasOut |= side < 0;
            } else if (closing < 0 && isClosing(lines[to], lines[first], rest)) {
                closing = lines[to];
            } else {
                break;
            }
        }
        // A side without payments may have no line. The closing balance then takes its place in the proof.
        boolean hasBoth = turnover.in == 0 || turnover.out == 0
                ? (turnover.in == 0 ? hasOut : hasIn) && closing >= 0 && figures.side(closing) != 0
                : hasIn && hasOut;
        // Payments recur, and the two sides of a journal are equal.
        boolean isBeyondChance = !isNear(turnover.in, turnover.out)
                && (closing >= 0 ? !repeatsFirst(closing, first) : turnover.lines > 2 && to == lines.length);
        return new Statement(
                lines[first],
                IntStream.range(from, to).mapToObj(at -> lines[at]).toList(),
                closing,
                hasBoth && isBeyondChance && turnover.lines > 1,
                turnover.lines == rest.lines);
    }

    private boolean repeatsFirst(int line, int first) {
        return isNear(figure(line), figure(lines[first]));
    }

    /** 1 or -1 if a line has what came in or what went out; otherwise 0. */
    private int side(int line, Turnover turnover) {
        int side = figures.side(line);
        if (side >= 0 && isNear(figure(line), turnover.in)) {
            return 1;
        }
        return side <= 0 && isNear(side == 0 ? Math.abs(figure(line)) : figure(line), turnover.out) ? -1 : 0;
    }

    private boolean isClosing(int line, int first, Turnover rest) {
        return isNear(signed(line), signed(first) + rest.in - rest.out);
    }

    private Turnover plus(Turnover sum, int line) {
        boolean isOut = figures.side(line) == 0 ? figure(line) < 0 : figures.side(line) < 0;
        return new Turnover(sum.in + (isOut ? 0 : signed(line)), sum.out - (isOut ? signed(line) : 0), sum.lines + 1);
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
