package io.landfall.rows.sql.standstill;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** How a channel moves just before or just after a standstill, up to the next standstill of a similar length. */
final class Side {
    static final int MAX_CHANGES = 32;

    /** Fewer changes are those of a switch or of a set value. */
    static final int MIN_CHANGES = 8;

    /** A value that stays for more readings is held on purpose, or by a slower sensor. */
    private static final int BRIEF_READINGS = 3;

    private static final int MIN_SWINGS = 3;
    private static final int MIN_DIFFERENT_STEPS = 6;
    private static final int JUMP_FACTOR = 3;

    /** Noise does not repeat a value for so many of the sensor's own readings. */
    private static final int IMPROBABLE_REPEATS = 12;

    private final double value;

    /** The nearest first. */
    private final List<Standstill> others;

    /** From each of the others to the next one. They are rounded, so that 0.3 - 0.2 equals 0.2 - 0.1. */
    private final double[] steps;

    Side(Standstill standstill, List<Standstill> nearestFirst) {
        this(standstill, nearestFirst, ChannelWatch.MUCH_LONGER);
    }

    private Side(Standstill standstill, List<Standstill> nearestFirst, int shorter) {
        value = standstill.value();
        others = nearestFirst.stream()
                .takeWhile(other -> shorter * other.readings() <= standstill.readings())
                .toList();
        steps = IntStream.range(1, others.size())
                .mapToDouble(
                        i -> (float) (others.get(i).value() - others.get(i - 1).value()))
                .toArray();
    }

    /** Whether it keeps changing: at almost each reading, or for long at the rate of a slower sensor. A set value does neither. */
    boolean moves() {
        if (!keepsChanging()) {
            return false;
        }
        long[] lengths = lengths();
        long median = lengths[lengths.length / 2];
        long regular = Arrays.stream(lengths)
                .filter(length -> 5 * Math.abs(length - median) <= median)
                .count();
        return median <= BRIEF_READINGS
                || (others.size() == MAX_CHANGES && (lengths[0] <= BRIEF_READINGS || 2 * regular > lengths.length));
    }

    /** Whether it changes again and again, however slowly. */
    boolean keepsChanging() {
        return others.size() >= MIN_CHANGES;
    }

    /**
     * Whether a slower sensor is noisy next to a standstill that is too long for a chance. Such a sensor has few readings of its own, so one
     * that it repeats five times by chance is already long. It must not hide the standstill.
     */
    static boolean hasSlowNoise(Standstill standstill, List<Standstill> nearestFirst) {
        Side wide = new Side(standstill, nearestFirst, ChannelWatch.LONGER);
        if (wide.others.size() < MAX_CHANGES) {
            return false;
        }
        long[] lengths = wide.lengths();
        long interval = lengths[MAX_CHANGES / 2];
        boolean hasRate = interval > 1 && interval == lengths[MAX_CHANGES / 8];
        return hasRate && IMPROBABLE_REPEATS * interval <= standstill.readings() && wide.isNoisy();
    }

    private long[] lengths() {
        return others.stream().mapToLong(Standstill::readings).sorted().toArray();
    }

    /**
     * Whether it goes up and down across three levels; a quantised channel flickers between two. On a steep slope, only the steps show the
     * noise, and in a sharp bend only their differences. They need more levels, since each has the rounding of several readings.
     */
    boolean isNoisy() {
        double[] values = others.stream().mapToDouble(Standstill::value).toArray();
        double[] bends = IntStream.range(2, values.length)
                .mapToDouble(i -> BigDecimal.valueOf(values[i])
                        .add(BigDecimal.valueOf(values[i - 2]))
                        .subtract(BigDecimal.valueOf(values[i - 1]).multiply(BigDecimal.valueOf(2)))
                        .floatValue())
                .toArray();
        return swings(values, 2) || swings(steps, 5) || swings(bends, 9);
    }

    /** Whether values go up and down again and again, by so many of the levels that they have. */
    private static boolean swings(double[] values, int height) {
        double[] levels = DoubleStream.of(values).distinct().sorted().toArray();
        int swings = 0;
        int direction = 0;
        int lowest = levels.length;
        int highest = -1;
        for (double each : values) {
            int level = Arrays.binarySearch(levels, each);
            lowest = Math.min(lowest, level);
            highest = Math.max(highest, level);
            boolean turnsUp = direction <= 0 && level - lowest >= height;
            if (turnsUp || (direction >= 0 && highest - level >= height)) {
                swings++;
                direction = turnsUp ? 1 : -1;
                lowest = level;
                highest = level;
            }
        }
        return swings >= MIN_SWINGS;
    }

    /** Whether it is at full speed next to the standstill. A channel that settles slows down, and the ramp of a set value has equal steps. */
    boolean isAtFullSpeed() {
        return hasUnequalSteps()
                && 2 * sizes().limit(MIN_CHANGES / 2).average().orElse(0)
                        >= sizes().average().orElse(0);
    }

    /** Whether it goes slowly in one direction next to the standstill, and does not slow down as a channel that settles does. */
    boolean creeps() {
        return keepsChanging()
                && DoubleStream.of(steps)
                                .limit(MIN_CHANGES)
                                .map(Math::signum)
                                .distinct()
                                .count()
                        == 1
                && others.get(MIN_CHANGES - 1).readings() > 1
                && others.get(0).readings() <= 2 * others.get(MIN_CHANGES - 1).readings();
    }

    boolean hasUnequalSteps() {
        return DoubleStream.of(steps).limit(MAX_CHANGES / 2).distinct().count() >= MIN_DIFFERENT_STEPS;
    }

    /** Whether the channel jumps to the standstill from this side, and back in the same direction to the other one. */
    boolean dropsOutUntil(Side other) {
        return jumps()
                && other.jumps()
                && (others.get(0).value() > value) == (other.others.get(0).value() > value);
    }

    /** Whether the step between it and the standstill is much greater than its own steps. */
    boolean jumps() {
        return steps.length > 0
                && Math.abs(others.get(0).value() - value)
                        > JUMP_FACTOR * sizes().max().orElseThrow();
    }

    /** Whether it has readings both above and below the standstill. */
    boolean crosses() {
        return others.stream().anyMatch(other -> other.value() > value)
                && others.stream().anyMatch(other -> other.value() < value);
    }

    private DoubleStream sizes() {
        return DoubleStream.of(steps).map(Math::abs);
    }
}
