package io.landfall.rows.sql.standstill;

import io.landfall.rows.manifest.UsualStandstill;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Takes the readings of a channel in their order, and finds where it is frozen. Its memory does not grow with the run. A standstill is
 * frozen if all of this holds:
 *
 * <ol>
 *   <li>The channel stops suddenly, which a switch, a set value and a quantised channel do not. If it creeps to a stop or hardly
 *       changes at all, earlier runs must show that it usually keeps changing.
 *   <li>The channel does not rest there, as an altimeter does on the ground.
 *   <li>It is much longer than the ordinary standstills of this run and of earlier ones.
 * </ol>
 *
 * <p>A channel that never changes shows nothing of this. It counts as frozen unless earlier runs show that it may be constant.
 */
public final class ChannelWatch {
    static final int MUCH_LONGER = 5;

    /** Enough amid the noise of a slower sensor, where the longest ordinary standstill is a chance and far above the others. */
    static final int LONGER = 2;

    /** Fewer equal readings happen by chance. */
    private static final int MIN_READINGS = 15;

    /** Only the longest standstills are judged; the others count as ordinary. */
    private static final int MAX_JUDGED = 1_000;

    private static final int RING = 2 * Side.MAX_CHANGES + 1;
    private static final double FULL_PERCENT = 100;

    /** Noise spans about seven of its mean steps. A channel that spans more has travelled. */
    private static final int TRAVEL_STEPS = 20;

    /** The last standstills, most of them of one reading, by their number modulo {@link #RING}. */
    private final Standstill[] ring = new Standstill[RING];

    private final Queue<Candidate> candidates = new PriorityQueue<>(Comparator.comparingLong(Candidate::readings));
    private long ended;
    private long lastSudden = -RING;
    private long readings;
    private long longestOrdinary;
    private double least = Double.POSITIVE_INFINITY;
    private double most = Double.NEGATIVE_INFINITY;
    private double resolution = Double.POSITIVE_INFINITY;
    private double path;

    // the standstill that goes on
    private double value;
    private long length;
    private long firstRow;
    private long lastRow;

    /**
     * A long standstill.
     *
     * @param isFirst whether the run begins with it
     */
    private record Candidate(
            Standstill standstill, boolean isFirst, boolean isSudden, boolean isAmidNoise, Side before, Side after) {
        boolean jumps() {
            return before.jumps() || after.jumps();
        }

        boolean isGentle() {
            return !jumps() && !before.crosses() && !after.crosses();
        }

        long readings() {
            return standstill.readings();
        }

        double value() {
            return standstill.value();
        }

        /** A slow sensor's ordinary standstills meet any value, so the two must be of a similar length. */
        boolean returnsTo(Candidate start) {
            return !isFirst
                    && !jumps()
                    && value() == start.value()
                    && MUCH_LONGER * readings() > start.readings()
                    && isSudden
                    && start.isSudden;
        }
    }

    /**
     * What a run shows of a channel.
     *
     * @param frozen in the order of the rows
     * @param usual for later runs. Frozen stretches have no part in it, so a sensor that stays broken is found again
     */
    public record Finding(List<Standstill> frozen, UsualStandstill usual) {}

    /** Takes the next reading, which must be finite. */
    public void add(long row, double reading) {
        if (length > 0 && reading != value) {
            double step = Math.abs(reading - value);
            resolution = Math.min(resolution, step);
            path += step;
            end(row);
        }
        if (length == 0) {
            value = reading + 0.0; // -0 becomes 0
            firstRow = row;
        }
        length++;
        lastRow = row;
    }

    /** Ends a file of a zip. The next one may be about the same times. */
    public void endFile() {
        if (length > 0) {
            end(lastRow);
        }
    }

    private void end(long toRow) {
        ring[(int) (ended++ % RING)] = new Standstill(value, length, firstRow, toRow);
        readings += length;
        least = Math.min(least, value);
        most = Math.max(most, value);
        length = 0;
        if (ended > Side.MAX_CHANGES) {
            examine(ended - 1 - Side.MAX_CHANGES);
        }
    }

    private void examine(long number) {
        Standstill standstill = ring[(int) (number % RING)];
        if (standstill.readings() < MIN_READINGS) {
            longestOrdinary = Math.max(longestOrdinary, standstill.readings());
            return;
        }
        List<Standstill> earlier = next(number, -1, number);
        List<Standstill> later = next(number, 1, ended - 1 - number);
        Side before = new Side(standstill, earlier);
        Side after = new Side(standstill, later);
        boolean isAmidNoise = Side.hasSlowNoise(standstill, earlier) || Side.hasSlowNoise(standstill, later);
        boolean isSudden = isAmidNoise || isSudden(before, after);
        // A sensor may freeze again before it has shown that it works.
        boolean repeats = !before.moves() && number - lastSudden <= Side.MAX_CHANGES;
        lastSudden = isSudden ? number : lastSudden;
        candidates.add(new Candidate(standstill, number == 0, isSudden || repeats, isAmidNoise, before, after));
        if (candidates.size() > MAX_JUDGED) {
            longestOrdinary = Math.max(longestOrdinary, candidates.remove().readings());
        }
    }

    /** A frozen sensor that works again jumps to the true value. */
    private static boolean isSudden(Side before, Side after) {
        if (after.keepsChanging()
                && after.jumps()
                && (before.keepsChanging() || (after.moves() && after.hasUnequalSteps()))) {
            return true;
        }
        if (before.moves()) {
            return before.isNoisy() || before.isAtFullSpeed();
        }
        return after.moves() && after.isNoisy();
    }

    private List<Standstill> next(long number, int direction, long available) {
        List<Standstill> found = new ArrayList<>();
        for (long distance = 1; distance <= Math.min(available, Side.MAX_CHANGES); distance++) {
            found.add(ring[(int) ((number + direction * distance) % RING)]);
        }
        return found;
    }

    /**
     * Ends the run. Call it once.
     *
     * @param seconds how long the run lasts; more than 0
     */
    public Finding finish(double seconds, UsualStandstill earlier) {
        endFile();
        for (long number = Math.max(0, ended - Side.MAX_CHANGES); number < ended; number++) {
            examine(number);
        }
        double interval = seconds / Math.max(1, readings);
        Set<Double> rests = restValues();
        List<Candidate> unexplained = new ArrayList<>();
        List<Standstill> suspects = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (!rests.contains(candidate.value()) && !earlier.restValues().contains(candidate.value())) {
                unexplained.add(candidate);
                continue;
            }
            rests.add(candidate.value());
            if (isDropout(candidate)) {
                suspects.add(candidate.standstill());
            }
        }
        suspects.addAll(
                constant().isPresent() && !earlier.isKnown()
                        ? unexplained.stream().map(Candidate::standstill).toList()
                        : tooLong(unexplained, earlier.seconds().map(usual -> usual / interval)));
        suspects.sort(Comparator.comparingLong(Standstill::fromRow));
        boolean isSensor = ended > Side.MAX_CHANGES && most - least > 1.5 * resolution;
        return new Finding(
                suspects,
                new UsualStandstill(
                        Optional.of(longestOrdinary * interval).filter(any -> isSensor),
                        rests.stream().sorted().limit(1).toList(),
                        readings > 0));
    }

    /** The only value of a channel that has readings and never changes. */
    public Optional<Double> constant() {
        boolean changes = resolution < Double.POSITIVE_INFINITY || (ended > 0 && (least != value || most != value));
        return Optional.of(value).filter(any -> readings + length > 0 && !changes);
    }

    /** Whether the channel jumps to its rest value and back, although it gets there or away gradually elsewhere. */
    private boolean isDropout(Candidate candidate) {
        return candidate.isSudden()
                && candidate.before().dropsOutUntil(candidate.after())
                && candidates.stream()
                        .filter(other -> other.value() == candidate.value() && other.isGentle())
                        .anyMatch(
                                other -> other.before().moves() || other.after().moves());
    }

    /**
     * Those that are much longer than usual. The gradual ones among the others are ordinary from now on.
     *
     * @param earlier the readings of the longest ordinary standstill in earlier runs
     */
    private List<Standstill> tooLong(List<Candidate> unexplained, Optional<Double> earlier) {
        List<Standstill> found = new ArrayList<>();
        List<Candidate> gradual = unexplained.stream()
                .filter(candidate -> !candidate.isSudden())
                .sorted(Comparator.comparingLong(Candidate::readings))
                .toList();
        for (Candidate candidate : gradual) {
            // Where only earlier runs speak against a channel, they must do so more clearly.
            double usual = Math.max(MUCH_LONGER * earlier.orElse(Double.POSITIVE_INFINITY), (double) longestOrdinary);
            boolean hasStopped = ended <= Side.MIN_CHANGES || candidate.before().creeps();
            if (hasStopped && candidate.readings() > MUCH_LONGER * usual) {
                found.add(candidate.standstill());
            } else {
                longestOrdinary = Math.max(longestOrdinary, candidate.readings());
            }
        }
        double usual = Math.max(earlier.orElse(0.0), (double) longestOrdinary);
        unexplained.stream()
                .filter(Candidate::isSudden)
                .filter(sudden -> sudden.readings() > (sudden.isAmidNoise() ? LONGER : MUCH_LONGER) * usual)
                .forEach(sudden -> found.add(sudden.standstill()));
        return found;
    }

    /**
     * A channel rests at 0 or 100 % if it begins the run there or arrives gently; at these or its lowest value if it stands there more than
     * once; and at any value where it begins and comes back to stand. A sensor that fails jumps to 0, and one that stays at its highest
     * value may be beyond its range. A run without changes shows no rest.
     */
    private Set<Double> restValues() {
        Set<Double> rests = new HashSet<>();
        List<Double> values = candidates.stream().map(Candidate::value).toList();
        Optional<Candidate> start =
                candidates.stream().filter(Candidate::isFirst).findAny();
        boolean hasTravelled = (most - least) * (ended - 1) > TRAVEL_STEPS * path;
        for (Candidate candidate : ended > 1 ? candidates : List.<Candidate>of()) {
            double level = candidate.value();
            boolean isRound = level == 0 || (level == FULL_PERCENT && level == most);
            boolean isFloor = hasTravelled && level == least;
            boolean isBack = start.filter(candidate::returnsTo).isPresent();
            if (isBack
                    || (isRound && (candidate.isFirst() || candidate.isGentle()))
                    || ((isRound || isFloor) && Collections.frequency(values, level) > 1)) {
                rests.add(level);
            }
        }
        return rests;
    }
}
