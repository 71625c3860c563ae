package io.landfall.audit;

import io.landfall.format.value.Rounding;
import java.util.OptionalDouble;

/** Some rows of an account, added up by side. A side is 1 for what comes in, -1 for what goes out, and 0 for a line that does not say it. */
final class Payments {

    private double in;
    private double out;
    private int count;

    void add(double amount, int side) {
        if (Math.abs(amount) > 0) {
            in += side < 0 ? 0 : Math.abs(amount);
            out += side < 0 ? Math.abs(amount) : 0;
            count++;
        }
    }

    void add(Payments other) {
        in += other.in;
        out += other.out;
        count += other.count;
    }

    int count() {
        return count;
    }

    boolean hasBothSides() {
        return in > 0 && out > 0;
    }

    /**
     * The digits with which a line has the sum of a side, or the difference of both. Empty if it has none of them. A line on the opposite
     * side settles the rows, and is a payment itself.
     */
    OptionalDouble digits(double amount, int side) {
        if (side >= 0 && isNear(amount, in)) {
            return OptionalDouble.of(Rounding.agreeingDigits(amount, in));
        }
        if (side <= 0 && isNear(amount, out)) {
            return OptionalDouble.of(Rounding.agreeingDigits(amount, out));
        }
        return side * (in - out) >= 0 && isNear(amount, in - out)
                ? OptionalDouble.of(Rounding.agreeingDigits(amount, in - out))
                : OptionalDouble.empty();
    }

    private boolean isNear(double amount, double sum) {
        return count > 0 && Rounding.isSumInCents(amount, sum, count);
    }
}
