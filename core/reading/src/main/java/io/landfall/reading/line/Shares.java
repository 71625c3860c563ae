package io.landfall.reading.line;

import io.landfall.reading.sum.Figures;
import io.landfall.reading.sum.Sum;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Finds the lines below sums that have a share, as a fraction or in per cent, or the tax on a total. */
final class Shares {
    /** Each run of parts is tried, so a longer group would have any share by chance. */
    private static final int MAX_PARTS = 12;

    /** The digits that must agree, beyond those that the number of runs explains. */
    private static final int MIN_DIGITS = 4;

    /** Of a tax, in per cent. */
    private static final int MAX_RATE = 27;

    private static final double HALF_CENT = 0.005;

    private final Body body;
    private final Figures figures;

    private Shares(Body body) {
        this.body = body;
        this.figures = body.figures;
    }

    static void sign(Body body, List<Sum> sums) {
        Shares shares = new Shares(body);
        for (Sum sum : sums) {
            Line line = body.lines.get(sum.line());
            if (!sum.isHead() && shares.mayHaveShare(line) && shares.isOfParts(sum, shares.below(line))) {
                shares.below(line).set(Sign.SHARE, true);
            }
        }
        List<Line> followed = body.where(
                line -> (line.isProven || line.isLabelled()) && line.odds(Role.SUM) > 0 && shares.mayHaveShare(line));
        shares.signSharesOfTotal(followed);
        // The last of them may be that total, above a mean or a tax.
        shares.signSharesOfTotal(followed.subList(0, Math.max(0, followed.size() - 1)));
        body.lines.stream()
                .skip(Math.max(0, body.lines.size() - Body.LAST_ROWS))
                .filter(line -> line.isProven || line.has(Sign.TOTAL_WORD))
                .forEach(shares::signTax);
    }

    private Line below(Line line) {
        return body.lines.get(Math.min(line.index + 1, body.lines.size() - 1));
    }

    private boolean mayHaveShare(Line sum) {
        Line below = below(sum);
        return below != sum
                && !below.isProven
                && !below.isFixed
                && body.hasAmount(below)
                && !below.has(Sign.TOTAL_WORD);
    }

    private double value(Line line, int column) {
        return figures.value(line.index, column);
    }

    private boolean isOfParts(Sum sum, Line line) {
        int[] parts = sum.parts().stream()
                .limit(MAX_PARTS + 1L)
                .map(part -> sum.first() + part)
                .toArray();
        double least = MIN_DIGITS + Math.log10(parts.length * (parts.length + 1) / 2.0);
        for (int from = 0; from < parts.length && parts.length <= MAX_PARTS; from++) {
            for (int to = from + 1; to <= parts.length && to - from < parts.length; to++) {
                if (digitsOfShare(line, shareOf(sum, parts, from, to)) >= least) {
                    return true;
                }
            }
        }
        return false;
    }

    private IntToDoubleFunction shareOf(Sum sum, int[] parts, int from, int to) {
        return column -> IntStream.range(from, to)
                        .mapToDouble(at -> figures.value(parts[at], column))
                        .filter(Double::isFinite)
                        .sum()
                / figures.value(sum.line(), column);
    }

    /** The total is that of the sums that have such a line below them, whether or not the table states it. Most of them must agree. */
    private void signSharesOfTotal(List<Line> sums) {
        if (sums.size() < 2) {
            return;
        }
        double[] total = IntStream.range(0, figures.columns())
                .mapToDouble(column -> sums.stream()
                        .mapToDouble(sum -> value(sum, column))
                        .filter(Double::isFinite)
                        .sum())
                .toArray();
        int[] digits = sums.stream()
                .mapToInt(sum -> digitsOfShare(below(sum), column -> value(sum, column) / total[column]))
                .toArray();
        if (IntStream.of(digits).sum() >= MIN_DIGITS
                && 2 * IntStream.of(digits).filter(each -> each > 0).count() > digits.length) {
            IntStream.range(0, digits.length)
                    .filter(at -> digits[at] > 0)
                    .forEach(at -> below(sums.get(at)).set(Sign.SHARE, true));
        }
    }

    /** The foot of an invoice: a tax that is added to the total or included in it, and then what is due. */
    private void signTax(Line total) {
        List<Line> foot = body.lines.subList(total.index + 1, body.lines.size()).stream()
                .filter(body::hasAmount)
                .toList();
        if (foot.isEmpty() || foot.get(0).isFixed) {
            return;
        }
        Line tax = foot.get(0);
        List<Line> due =
                foot.stream().skip(1).takeWhile(line -> isDue(line, total, tax)).toList();
        int digits = IntStream.rangeClosed(1, MAX_RATE)
                .flatMap(rate -> IntStream.of(100, 100 + rate)
                        .map(base -> digits(tax, column -> value(total, column) * rate / base)))
                .max()
                .orElse(0);
        if (due.isEmpty()
                ? digits >= MIN_DIGITS && tax.has(Sign.LACKS_NAMES) && foot.size() == 1
                : 2 * digits >= MIN_DIGITS && isAtEnd(foot, due)) {
            tax.set(Sign.TAX, true);
            due.forEach(line -> line.set(Sign.TAX, true));
        }
    }

    /** Whether no row follows the amount that is due. */
    private static boolean isAtEnd(List<Line> foot, List<Line> due) {
        return foot.stream().skip(1L + due.size()).noneMatch(Line::isUsual);
    }

    private boolean isDue(Line line, Line total, Line tax) {
        return IntStream.range(0, figures.columns()).allMatch(column -> {
            double added = value(line, column) - value(total, column);
            return Double.isNaN(value(line, column))
                    || Math.abs(added) < HALF_CENT
                    || Math.abs(added - value(tax, column)) < HALF_CENT;
        });
    }

    private int digitsOfShare(Line line, IntToDoubleFunction share) {
        return Math.max(digits(line, share), digits(line, column -> 100 * share.applyAsDouble(column)));
    }

    /** The digits of a line, if each of its figures is as expected but for rounding; otherwise 0. */
    private int digits(Line line, IntToDoubleFunction expected) {
        int digits = 0;
        for (int column = 0; column < figures.columns(); column++) {
            double value = value(line, column);
            if (Math.abs(value) > 0) {
                BigDecimal written = BigDecimal.valueOf(value).stripTrailingZeros();
                double rounding = 0.51 * Math.pow(10, -Math.max(0, written.scale())) + 1e-9 * Math.abs(value);
                if (!(Math.abs(expected.applyAsDouble(column) - value) <= rounding)) {
                    return 0;
                }
                digits += value == 1 || value == 100 ? 0 : written.precision();
            }
        }
        return digits;
    }
}
