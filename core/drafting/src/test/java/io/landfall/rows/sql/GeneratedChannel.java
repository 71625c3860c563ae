package io.landfall.rows.sql;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/** Random channels that work, and the ways in which a sensor freezes. A signal is a function of the share of the run that has passed. */
enum GeneratedChannel {
    NOISE,
    NOISY_TREND,
    COARSE_NOISE,
    SLOW_SENSOR,
    ALTIMETER,
    SWITCH,
    SET_VALUE,
    RAMP_AND_HOLD,
    QUANTISED_WAVE,
    QUANTISED_SETTLING,
    MOTOR,
    CELL_CURRENT,
    THROTTLE,
    RESTS_ON_A_FLOOR;

    /** Those whose readings show that the sensor works, between 30 % and 70 % of the run at least. */
    static final List<GeneratedChannel> LIVELY = List.of(NOISE, NOISY_TREND, COARSE_NOISE, SLOW_SENSOR, ALTIMETER);

    enum Fault {
        TO_THE_END,
        FOR_A_WHILE,
        TWICE,
        FROM_THE_START,
        AT_THE_END_OF_ITS_RANGE,
        AT_ZERO
    }

    double[] readings(Random random, int rows) {
        double resolution =
                this == NOISE || this == ALTIMETER ? 0.01 : new double[] {0.1, 0.125, 0.5, 1}[random.nextInt(4)];
        DoubleUnaryOperator signal = signal(random, rows);
        int held = this == SLOW_SENSOR ? 2 + random.nextInt(rows / 200) : 1;
        double[] readings = new double[rows];
        for (int row = 0; row < rows; row++) {
            readings[row] = row % held > 0
                    ? readings[row - 1]
                    : Math.round(Math.round(signal.applyAsDouble((double) row / rows)) * resolution * 100) / 100.0;
        }
        return this == THROTTLE
                ? Arrays.stream(readings)
                        .map(value -> Math.min(100, value / resolution))
                        .toArray()
                : readings;
    }

    /** In steps of the resolution. */
    private DoubleUnaryOperator signal(Random random, int rows) {
        double level = random.nextDouble(200, 900);
        double noise = random.nextDouble(2, 10);
        double faint = random.nextBoolean() ? 0 : random.nextDouble(0.35);
        double from = random.nextDouble(0.05, 0.25);
        double to = random.nextDouble(0.75, 0.95);
        double size = random.nextDouble(3, 150);
        double waves = random.nextDouble(1, 12);
        DoubleUnaryOperator hill = share -> Math.max(0, Math.sin(Math.PI * (share - from) / (to - from)));
        return switch (this) {
            case NOISE, SLOW_SENSOR -> share -> level + noise * random.nextGaussian();
            case NOISY_TREND -> share -> level + 20 * size * share + noise * random.nextGaussian();
            case COARSE_NOISE -> share -> level + Math.sin(waves * share) + (1 + faint) * random.nextGaussian();
            case ALTIMETER ->
                share -> share < from || share > to
                        ? 0
                        : Math.max(0, 50 * level * hill.applyAsDouble(share) + noise * random.nextGaussian());
            case SWITCH -> steps(random, rows, 2, true);
            case SET_VALUE -> steps(random, rows, 2 + random.nextInt(60), false);
            case RAMP_AND_HOLD ->
                share -> level
                        + 10 * size * Math.min(1, Math.max(0, (share - from) * waves * 2))
                        + faint * random.nextGaussian();
            case QUANTISED_WAVE -> share -> level + size / 5 * Math.sin(waves * share) + faint * random.nextGaussian();
            case QUANTISED_SETTLING ->
                share -> level
                        + size * Math.exp(-Math.max(0, share - from) * waves * waves * 3)
                        + faint * random.nextGaussian();
            case MOTOR -> share -> share < from || share > to ? 0 : level + noise * random.nextGaussian();
            case CELL_CURRENT ->
                share -> Math.abs(share - 0.5) < from / 2 || share > to
                        ? 0
                        : Math.signum(0.5 - share) * level + noise * random.nextGaussian();
            case THROTTLE -> share -> 40 + 90 * Math.sin(Math.PI * share) + noise / 5 * random.nextGaussian();
            case RESTS_ON_A_FLOOR ->
                share -> share < from || share > to
                        ? level
                        : level + Math.max(0, 20 * level * hill.applyAsDouble(share) + noise * random.nextGaussian());
        };
    }

    /** Up to 40 steps at random times in a part of the run. A contact may bounce after each. */
    private static DoubleUnaryOperator steps(Random random, int rows, int levels, boolean bounces) {
        double[] values = new double[rows];
        int part = rows / (1 + random.nextInt(3));
        for (int row : random.ints(random.nextInt(40), 0, part / 10)
                .sorted()
                .map(tenth -> 10 * tenth)
                .toArray()) {
            Arrays.fill(values, row, rows, random.nextInt(levels));
            for (int bounce = bounces ? random.nextInt(10) : 0; bounce > 0; bounce -= 2) {
                values[row + bounce] = 1 - values[row + bounce];
            }
        }
        return share -> values[(int) Math.round(share * rows)];
    }

    /** The readings of a lively channel whose sensor is frozen for a tenth of the run or more. */
    double[] frozen(Random random, int rows, Fault fault) {
        double[] readings = readings(random, rows);
        int from = (int) (rows * random.nextDouble(0.3, 0.45));
        int to = from + (int) (rows * random.nextDouble(0.1, 0.2));
        switch (fault) {
            case TO_THE_END -> Arrays.fill(readings, from, rows, readings[from]);
            case FOR_A_WHILE -> Arrays.fill(readings, from, to, readings[from]);
            case TWICE -> {
                Arrays.fill(readings, from, to, readings[from]);
                Arrays.fill(readings, rows * 7 / 10, rows, readings[rows * 7 / 10]);
            }
            case FROM_THE_START -> Arrays.fill(readings, 0, to, readings[from]);
            case AT_THE_END_OF_ITS_RANGE -> Arrays.fill(readings, from, to, 4_095);
            case AT_ZERO -> Arrays.fill(readings, from, random.nextBoolean() ? to : rows, 0);
        }
        return readings;
    }
}
