package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the numbers of a row with the sums of other rows, in units of each column's last decimal place. */
final class Amounts {

    private static final double MAX_FACTOR = 1e6;

    /** Smaller numbers are mostly counts, which are not rounded. */
    private static final double MIN_ROUNDED = 200;

    private final double[] factors;

    /** For some rows; there is at least one. */
    Amounts(List<Line> lines) {
        factors = new double[lines.get(0).values().length];
        Arrays.fill(factors, 1);
        for (Line line : lines) {
            for (int column = 0; column < factors.length; column++) {
                while (factors[column] < MAX_FACTOR && hasFraction(line.values()[column] * factors[column])) {
                    factors[column] *= 10;
                }
            }
        }
    }

    private static boolean hasFraction(double value) {
        return Math.abs(value - Math.rint(value)) > 1e-6 + 1e-14 * Math.abs(value);
    }

    int columns() {
        return factors.length;
    }

    /** A whole number; 0 for a missing one. */
    double of(Line line, int column) {
        double value = Math.rint(line.values()[column] * factors[column]);
        return Double.isFinite(value) ? value : 0;
    }

    double sum(List<Line> parts, int column) {
        return parts.stream().mapToDouble(part -> of(part, column)).sum();
    }

    /** Whether two amounts differ only by the rounding of so many parts. */
    static boolean agree(double whole, double sum, int parts) {
        double error = Math.abs(whole - sum) - 1e-12 * Math.abs(whole);
        return error <= 0 || (parts > 1 && Math.abs(whole) >= MIN_ROUNDED && error * error <= parts);
    }

    /**
     * How unlikely it is that a row has the sums of others by chance, as a power of ten. Round numbers, multiples of one price,
     * one large part beside tiny ones, and a column that is proportional to another prove little.
     */
    double evidence(Line whole, List<Line> parts) {
        Map<Double, Double> byShare = new TreeMap<>();
        for (int column = 0; column < factors.length; column++) {
            double total = of(whole, column);
            double sum = sum(parts, column);
            if (total == 0 || !agree(total, sum, parts.size())) {
                continue;
            }
            double step = 0;
            double largest = 0;
            for (Line part : parts) {
                step = commonDivisor(step, Math.abs(of(part, column)));
                largest = Math.max(largest, Math.abs(of(part, column)));
            }
            double share = largest / Math.abs(total);

            double rest = Math.min(distance(total, parts, column), Math.abs(total));
            byShare.merge(
                    byShare.keySet().stream()
                            .filter(other -> Math.abs(other - share) < 1e-3)
                            .findFirst()
                            .orElse(share),
                    Math.log10(Math.max(1, rest / Math.max(step, 1 + 2 * Math.abs(total - sum)))),
                    Math::max);
        }
        return byShare.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** From the nearest part. If it is one of them, the others only cancel out. */
    private double distance(double total, List<Line> parts, int column) {
        return parts.stream()
                .mapToDouble(part -> Math.abs(total - of(part, column)))
                .min()
                .orElse(0);
    }

    private static double commonDivisor(double one, double other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }
}
