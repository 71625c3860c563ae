package io.landfall.reading.line;

import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.sum.Accounts;
import io.landfall.reading.sum.Clues;
import io.landfall.reading.sum.Figures;
import io.landfall.reading.sum.Sum;
import io.landfall.reading.sum.SumFinder;
import io.landfall.reading.sum.Turnovers;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Gives the lines the {@link Sign}s that follow from the sums of {@link SumFinder}, and lets the {@link Grammar} choose their roles. */
final class Evidence implements Clues {
    /** These signs depend on the sums and roles found so far, so each pass clears them. */
    private static final List<Sign> OF_READING = List.of(
            Sign.OUTLINED,
            Sign.DIFFERENCE,
            Sign.LARGE,
            Sign.SMALL,
            Sign.PART,
            Sign.UNDIVIDED,
            Sign.AFTER_SUM,
            Sign.BELOW_SUM,
            Sign.BELOW_TOTAL,
            Sign.DERIVED,
            Sign.SHARE,
            Sign.TAX,
            Sign.WIDER,
            Sign.BESIDE_RANKING,
            Sign.EXTREME,
            Sign.NOT_DERIVED,
            Sign.BELOW_STATISTIC,
            Sign.LIKE_SUMS,
            Sign.NAMED_LIKE_SUMS,
            Sign.LIKE_HEADINGS);

    /** A sum is firm from odds of 100 to 1, as a power of ten. Its parts are then hardly sums themselves. */
    private static final double FIRM = 2;

    private static final int MAX_COMPARED = 300;

    /** A statement of two months without payments has only four lines: its opening and closing balances. */
    private static final int MAX_QUIET_BALANCES = 4;

    /** A line includes more than the listed rows if it exceeds their sum by this factor in several columns. */
    private static final double BEYOND_ROWS = 1.25;

    private static final int MIN_COLUMNS_BEYOND = 3;

    private final Body body;
    private final List<Line> lines;
    private final boolean hasOnlyRows;
    private final BitSet ignored = new BitSet();
    private final BitSet noCopies = new BitSet();
    private final boolean areNamelessRare;
    private double[] hints = new double[0];
    private List<WiderLines.Total> wider = List.of();

    Evidence(Body body) {
        this.body = body;
        this.lines = body.lines;
        this.hasOnlyRows = hasOnlyRows(body);
        signBalances();
        PositionSigns.sign(body);
        this.areNamelessRare = 10 * body.count(Sign.NO_NAME) < lines.size();
    }

    /** Finds the balances and turnovers that a bank writes like payments. If most lines are called a balance, they are the rows of the table. */
    private void signBalances() {
        if (2 * body.count(Sign.BALANCE_WORD) > lines.size() + MAX_QUIET_BALANCES) {
            lines.forEach(line -> line.set(Sign.BALANCE_WORD, false));
        }
        if (body.shape.kinds().contains(CellKind.TIME) || body.figures.hasSides()) {
            List<Line> proven = Accounts.in(
                            body.figures,
                            index ->
                                    lines.get(index).isFixed && lines.get(index).isRow(),
                            index -> lines.get(index).has(Sign.BALANCE_WORD),
                            index -> !lines.get(index).isFixed
                                    && !lines.get(index).isUsual())
                    .stream()
                    .mapToObj(lines::get)
                    .toList();
            if (proven.stream().anyMatch(line -> line.isUsual() && !line.isFixed)) {
                proven.forEach(line -> line.set(Sign.BALANCE, true));
            }
            signTurnovers();
        }
    }

    /** The file asks about a turnover that is wrong. */
    private void signTurnovers() {
        Turnovers.Found found = Turnovers.in(body.figures, index -> lines.get(index).isFixed, this::isIgnored);
        found.proven().stream().forEach(index -> lines.get(index).set(Sign.BALANCE, true));
        found.doubted().stream().mapToObj(lines::get).forEach(line -> line.set(Sign.BALANCE_WORD, !line.isLabelled()));
    }

    /** Whether the usual lines of a table are rows whatever their numbers are. */
    static boolean hasOnlyRows(Body body) {
        return Figures.isRecording(body.shape.kinds()) || Remarks.isJournal(body.frame, body.shape);
    }

    @Override
    public double hint(int index) {
        return hints[index];
    }

    @Override
    public boolean isIgnored(int index) {
        Line line = lines.get(index);
        // A mean between the rows and their total is no part of it.
        return line.isFixed
                ? !line.isRow()
                : ignored.get(index)
                        || line.hasAny(Sign.BALANCE, Sign.BALANCE_WORD)
                        || (line.has(Sign.STATISTIC_WORD) && line.has(Sign.BESIDE_STATISTIC));
    }

    @Override
    public boolean mayRepeat(int index) {
        return lines.get(index).isLabelled() || lines.get(index).hasAny(Sign.BOLD, Sign.PARENT);
    }

    @Override
    public boolean isNoCopy(int index) {
        return noCopies.get(index);
    }

    @Override
    public boolean mayMove(int index) {
        return lines.get(index).isLabelled() || lines.get(index).hasAny(Sign.LACKS_NAMES, Sign.BOLD, Sign.OWN_COLUMNS);
    }

    @Override
    public boolean isAfterBreak(int index) {
        Line line = lines.get(index);
        return line.hasAny(Sign.AFTER_GAP, Sign.AT_START)
                || (index > 0
                        && (lines.get(index - 1).has(Sign.NO_VALUES) || lines.get(index - 1).depth != line.depth));
    }

    /** Finds the best reading under the roles that are fixed by now. Returns the sums that the arithmetic has found. */
    List<Sum> read() throws IOException {
        List<Sum> sums = weigh();
        if (CommonLabels.excuse(body, sums)) {
            sums = weigh();
        }
        if (sums.isEmpty() && !hasOnlyRows && Interleaving.sign(body)) {
            sums = weigh();
        }
        if (MissingNames.excuse(body)) {
            sums = weigh();
        }
        List<Line> others = body.where(line -> !line.isRow()
                && !line.isProven
                && !isIgnored(line.index)
                && body.hasAmount(line)
                && (line.role == Role.NOTE
                        || line.hasAny(Sign.STATISTIC_WORD, Sign.BESIDE_STATISTIC, Sign.BELOW_STATISTIC, Sign.SHARE)));
        // Such figures may have hidden a total.
        others.forEach(line -> ignored.set(line.index));
        sums = others.isEmpty() ? sums : weigh();
        wider = WiderLines.sign(body, sums);
        if (!wider.isEmpty()) {
            Grammar.read(lines);
        }
        return sums;
    }

    /** The lines of the last reading that may include more than the table lists. */
    List<WiderLines.Total> wider() {
        return wider;
    }

    private List<Sum> weigh() {
        hints = new double[lines.size()];
        noCopies.clear();
        for (Line line : lines) {
            OF_READING.forEach(sign -> line.set(sign, false));
            line.evidence = 0;
            line.isProven = false;
            line.isExact = false;
            boolean isRow = line.isFixed
                    || line.hasAny(
                            Sign.ABOVE_ITS_PART, Sign.STATISTIC_WORD, Sign.INTERLEAVED, Sign.BALANCE, Sign.BALANCE_WORD)
                    || (hasOnlyRows && line.isUsual());
            hints[line.index] = isRow ? Double.NEGATIVE_INFINITY : line.odds(Role.SUM) - PRIOR;
        }
        List<Sum> sums = SumFinder.find(body.figures, this);
        BitSet twins = Twins.among(body, sums);
        if (!twins.isEmpty()) {
            noCopies.or(twins);
            sums = SumFinder.find(body.figures, this);
        }
        sums.forEach(this::signSum);
        Statistics.signFigures(body);
        Shares.sign(body, sums);
        sums.forEach(this::signParts);
        signSizes(line -> line.isLabelled() || line.hasAny(Sign.LACKS_NAMES, Sign.ABOVE_ORDER));
        signBelowSums(sums);
        Grammar.read(lines);
        if (lines.stream().anyMatch(line -> !line.isRow() && !line.isFixed)) {
            Likeness.sign(body);
            signSizes(line -> line.has(Sign.LIKE_SUMS) && !line.has(Sign.SMALL));
            Grammar.read(lines);
        }
        return sums;
    }

    private void signParts(Sum sum) {
        if (lines.get(sum.line()).odds(Role.SUM) > FIRM
                && sum.evidence() > FIRM
                && sum.parts().cardinality() > 1) {
            sum.parts().stream()
                    .mapToObj(part -> lines.get(sum.first() + part))
                    .filter(part -> !part.isProven
                            && !part.hasAny(Sign.LACKS_NAMES, Sign.PARENT, Sign.TOTAL_WORD, Sign.SHARE, Sign.TAX))
                    .forEach(part -> part.set(Sign.PART, true));
            if (sum.isHead()) {
                signUndivided(sum);
            }
        }
    }

    /** Only the last part of a sum above its parts can have rows that the sum does not cover. */
    private void signUndivided(Sum sum) {
        boolean hasLinesBeyond = IntStream.range(sum.last() + 1, lines.size())
                .mapToObj(lines::get)
                .filter(body::hasAmount)
                .findFirst()
                .filter(next -> !next.isProven)
                .isPresent();
        sum.parts().stream()
                .mapToObj(part -> lines.get(sum.first() + part))
                .filter(part -> !part.isProven && part.has(Sign.TOTAL_WORD) && part.has(Sign.NAMED))
                .filter(part -> !part.has(Sign.SUM_FORMULA) && (part.index < sum.last() || !hasLinesBeyond))
                .forEach(part -> part.set(Sign.UNDIVIDED, true));
    }

    private void signSum(Sum sum) {
        Line line = lines.get(sum.line());
        line.evidence = Math.max(line.evidence, sum.evidence());
        line.isProven = true;
        line.isExact |= sum.isExact();
        line.set(Sign.BELOW_TABLE, line.has(Sign.BELOW_TABLE) && sum.evidence() < FIRM);
        line.set(Sign.DIFFERENCE, sum.isDifference());
        line.set(
                Sign.OUTLINED,
                line.has(Sign.OUTLINED) || ((sum.isExact() || sum.evidence() > FIRM) && isOutlined(line, sum)));
    }

    /** Whether all that a sum covers ranks below it, and the line beyond does not. */
    private boolean isOutlined(Line line, Sum sum) {
        int beyond = sum.isHead() ? sum.last() + 1 : sum.first() - 1;
        if (beyond >= 0
                && beyond < lines.size()
                && lines.get(beyond).has(Sign.VALUES)
                && isBelow(lines.get(beyond), line)) {
            return false;
        }
        return lines.subList(sum.first(), Math.min(sum.last(), sum.first() + MAX_COMPARED) + 1).stream()
                .filter(part -> part.has(Sign.VALUES))
                .allMatch(part -> isBelow(part, line)
                        || (line.has(Sign.BOLD) && part.has(Sign.BOLD) && sum.first() < sum.last()));
    }

    private static boolean isBelow(Line part, Line line) {
        return part.depth > line.depth || (line.has(Sign.BOLD) && !part.has(Sign.BOLD));
    }

    /** A line that only looks like a sum is compared with the usual rows directly above it, and below it. */
    private void signSizes(Predicate<Line> looksLikeASum) {
        for (Line line : body.where(line -> !line.isProven && !line.isFixed && looksLikeASum.test(line))) {
            if (!line.hasAny(Sign.STATISTIC_WORD, Sign.BESIDE_STATISTIC, Sign.SHARE, Sign.INTERLEAVED)
                    && body.hasAmount(line)) {
                boolean isLarge = outweighs(line, -1) || outweighs(line, 1);
                boolean isSetApart = line.hasAny(Sign.BOLD, Sign.PARENT, Sign.APART_AT_END, Sign.ABOVE_ORDER)
                        || (areNamelessRare && line.has(Sign.NO_NAME) && line.has(Sign.SPARSE));
                line.set(Sign.LARGE, isLarge && !line.has(Sign.OWN_NAMES) && !exceedsAllRows(line));
                line.set(Sign.SMALL, !isLarge && !isSetApart);
            }
        }
    }

    /** Whether a first line such as "Total workforce" has far more than all rows together, so that they can't take its place. */
    private boolean exceedsAllRows(Line line) {
        if (!line.has(Sign.NAMED)
                || !line.has(Sign.AT_START)
                || !line.has(Sign.TOTAL_AMONG_WORDS)
                || line.hasAny(Sign.SUM_FORMULA, Sign.BOLD, Sign.PARENT)) {
            return false;
        }
        List<Line> rows = lines.subList(line.index + 1, lines.size()).stream()
                .filter(below -> !below.isProven && body.hasAmount(below))
                .toList();
        double[] ratios = IntStream.range(0, Math.min(body.figures.columns(), MAX_COMPARED))
                .mapToDouble(column -> body.figures.value(line.index, column)
                        / rows.stream()
                                .mapToDouble(row -> body.figures.value(row.index, column))
                                .filter(Double::isFinite)
                                .sum())
                .filter(Double::isFinite)
                .toArray();
        return ratios.length >= MIN_COLUMNS_BEYOND && DoubleStream.of(ratios).allMatch(ratio -> ratio > BEYOND_ROWS);
    }

    private boolean outweighs(Line line, int step) {
        Figures figures = body.figures;
        int balance = 0;
        for (int column = 0; column < Math.min(figures.columns(), MAX_COMPARED); column++) {
            double size = Math.abs(figures.value(line.index, column));
            double sum = 0;
            double largest = 0;
            int rows = 0;
            for (int at = line.index + step;
                    size > 0 && at >= 0 && at < lines.size() && rows < MAX_COMPARED;
                    at += step) {
                Line other = lines.get(at);
                if (other.has(Sign.VALUES) && !other.isUsual() && rows > 0) {
                    break;
                }
                double value = figures.value(at, column);
                if (other.isUsual() && !Double.isNaN(value)) {
                    sum += value;
                    largest = Math.max(largest, Math.abs(value));
                    rows++;
                } else if (Math.abs(at - line.index) > MAX_COMPARED) {
                    break;
                }
            }
            balance += rows < 2 ? 0 : size > largest && size > 0.3 * Math.abs(sum) ? 1 : -1;
        }
        return balance > 0;
    }

    private void signBelowSums(List<Sum> sums) {
        boolean isBelowSum = false;
        for (int at = 1; at < lines.size(); at++) {
            Line line = lines.get(at);
            boolean isAfterSum = lines.get(at - 1).odds(Role.SUM) > 0 && !lines.get(at - 1).isFixed;
            line.set(Sign.AFTER_SUM, isAfterSum && line.has(Sign.NO_VALUES));
            isBelowSum = !line.isUsual() && (isBelowSum || isAfterSum);
            line.set(Sign.BELOW_SUM, isBelowSum);
        }
        boolean isLast = true;
        int figures = 0;
        for (int at = lines.size() - 1; at >= 0; at--) {
            figures += body.hasAmount(lines.get(at)) ? 1 : 0;
            isLast &= figures <= 2 * PositionSigns.MAX_LAST_BLOCK
                    && (!lines.get(at).isUsual() || lines.get(at).odds(Role.SUM) > 0);
            lines.get(at).set(Sign.BELOW_SUM, isLast && lines.get(at).has(Sign.BELOW_SUM));
        }
        if (!sums.isEmpty()) {
            signBelowTotal(sums.get(sums.size() - 1));
        }
    }

    private void signBelowTotal(Sum last) {
        List<Line> below = lines.subList(last.line() + 1, lines.size());
        boolean hasAllAbove = !last.isHead()
                && lines.subList(0, last.first()).stream().noneMatch(line -> line.isUsual() && line.odds(Role.SUM) < 0);
        if (hasAllAbove
                && lines.get(last.line()).has(Sign.TOTAL_WORD)
                && below.stream().filter(Line::isUsual).count()
                        <= Math.min(PositionSigns.MAX_LAST_BLOCK, (last.line() - last.first()) / 2)
                && below.stream()
                        .noneMatch(line ->
                                line.has(Sign.NAMED) && body.shape.identifying().size() > 1)) {
            below.forEach(line -> line.set(Sign.BELOW_TOTAL, true));
        }
    }
}
