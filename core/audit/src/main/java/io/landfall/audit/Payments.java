package io.landfall.audit;

import io.landfall.format.value.Rounding;
import java.util.DoubleSummaryStatistics;
import java.util.OptionalDouble;

/** Some rows of an account, added up by side. A side is 1 for what comes in, -1 for what goes out, and 0 for a line that does not say it. */
final class Payments {

    private final DoubleSummaryStatistics in = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics out = new DoubleSummaryStatistics();

    void add(double amount, int side) {
        if (Math.abs(amount) > 0) {
            (side < 0 ? out : in).accept(Math.abs(amount));
        }
    }

    void add(Payments other) {
        in.combine(other.in);
        out.combine(other.out);
    }

    long count() {
        return in.getCount() + out.getCount();
    }

    boolean hasBothSides() {
        return in.getCount() > 0 && out.getCount() > 0;
    }

    /**
     * The digits with which a line has the sum of a side, or the difference of both. Empty if it has none of them. A line on the opposite
     * side settles the rows, and is a payment itself.
     */
    OptionalDouble digits(double amount, int side) {
        if (count() == 0) {
            return OptionalDouble.empty();
        }
        if (side >= 0 && Rounding.isSumInCents(amount, in.getSum(), in.getCount())) {
            return digits(amount, in.getSum(), in.getCount());
        }
        if (side <= 0 && Rounding.isSumInCents(amount, out.getSum(), out.getCount())) {
            return digits(amount, out.getSum(), out.getCount());
        }
        double net = in.getSum() - out.getSum();
        return side * net >= 0 && Rounding.isSumInCents(amount, net, count())
                ? digits(amount, net, count())
                : OptionalDouble.empty();
    }

    /** The sum of one payment proves nothing. */
    private static OptionalDouble digits(double amount, double sum, long parts) {
        return OptionalDouble.of(parts > 1 ? Rounding.agreeingDigits(amount, sum) : 0);
    }
}
