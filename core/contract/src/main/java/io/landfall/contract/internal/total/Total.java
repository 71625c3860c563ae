package io.landfall.contract.internal.total;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The summary of some rows. A database adds up rows of one file and time, {@link TotalRules#total(Measure, String, Part)} takes each
 * result, and {@link #plus} combines them in any order.
 *
 * @param parts by sender, if only each sender's first or last time counts; by period, for a mean over periods
 */
public record Total(boolean isMean, Map<String, Part> parts) {

    public static final Total NONE = new Total(false, Map.of());

    private static final int MEAN_DIGITS = 12;

    /** The key of a plain total. No sender has it, not even the unknown one. */
    private static final String ALL_SENDERS = "\n";

    /** The key of a figure that is never added to another. */
    private static final String SINGLE = "\n1";

    /** Begins the key of a sender whose first time counts. */
    private static final String FIRST = "\n<";

    /** Begins the key of a period that a mean is divided by. */
    private static final String PERIOD = "\n/";

    /**
     * Rows of one time.
     *
     * @param asOf orders the times; microseconds of local time since 1970, or any unit for snapshots. The lowest long is no time, and loses to any other
     * @param sum of the values; for a mean, of value × weight
     */
    public record Part(long asOf, long rows, BigDecimal sum, BigDecimal weight) {
        public static final Part ZERO = new Part(0, 0, BigDecimal.ZERO, BigDecimal.ZERO);

        /** The sum has the time of this part. */
        public Part plus(Part other) {
            return new Part(asOf, rows + other.rows, sum.add(other.sum), weight.add(other.weight));
        }

        private Part merge(Part other, boolean takesFirst) {
            if (asOf == other.asOf) {
                return plus(other);
            }
            boolean earlierWins = takesFirst && Math.min(asOf, other.asOf) != Long.MIN_VALUE;
            return (asOf < other.asOf) == earlierWins ? this : other;
        }
    }

    /** Of rows that count whatever their time is. */
    public static Total plain(Measure measure, Part part) {
        return new Total(measure.summary() == Measure.Summary.MEAN, Map.of(ALL_SENDERS, Part.ZERO.plus(part)));
    }

    /** Of rows that count unless their sender has earlier ones. */
    static Total first(Measure measure, String sender, Part part) {
        return new Total(measure.summary() == Measure.Summary.MEAN, Map.of(FIRST + sender, part));
    }

    /** Of rows of one period, in a mean over periods. */
    static Total ofPeriod(long period, Part part) {
        return new Total(false, Map.of(PERIOD + period, Part.ZERO.plus(part)));
    }

    /** Has a value only as long as it is that of one row. */
    static Total single(Part part) {
        return new Total(false, Map.of(SINGLE, new Part(0, Math.max(1, part.rows), part.sum, part.weight)));
    }

    public Total plus(Total other) {
        Map<String, Part> both = new HashMap<>(parts);
        other.parts.forEach(
                (sender, part) -> both.merge(sender, part, (one, next) -> one.merge(next, sender.startsWith(FIRST))));
        return new Total(isMean || other.isMean, Collections.unmodifiableMap(both));
    }

    /** Without a group of the rows that it counts. */
    public Total minus(Total group) {
        Part gone = group.whole();
        return new Total(
                        isMean,
                        Map.of(
                                ALL_SENDERS,
                                whole().plus(new Part(0, -gone.rows, gone.sum.negate(), gone.weight.negate()))))
                .overPeriodsOf(this);
    }

    /** What of it counts in a total of more rows: an item that a sender's last snapshot lacks has nothing left. */
    public Total within(Total all) {
        Map<String, Part> counted = new HashMap<>(parts);
        counted.entrySet()
                .removeIf(part -> all.parts.getOrDefault(part.getKey(), part.getValue()).asOf != part.getValue().asOf);
        return new Total(isMean, Collections.unmodifiableMap(counted)).overPeriodsOf(all);
    }

    /** A mean over periods also counts those in which only others have rows, so that the parts add up to the whole. */
    public Total overPeriodsOf(Total all) {
        Map<String, Part> wider = new HashMap<>(parts);
        all.periods().forEach(period -> wider.putIfAbsent(period, Part.ZERO));
        return new Total(isMean, Collections.unmodifiableMap(wider));
    }

    private Stream<String> periods() {
        return parts.keySet().stream().filter(key -> key.startsWith(PERIOD));
    }

    /** With the sum of the periods in place of their mean; see {@link PeriodMeans}. */
    public Total undivided() {
        return periods().findAny().isEmpty() ? this : new Total(isMean, Map.of(ALL_SENDERS, whole()));
    }

    /** With the same times, and no rows. */
    public Total emptied() {
        Map<String, Part> empty = new HashMap<>(parts);
        empty.replaceAll((sender, part) -> new Part(part.asOf, 0, BigDecimal.ZERO, BigDecimal.ZERO));
        return new Total(isMean, Collections.unmodifiableMap(empty));
    }

    /** How many rows it counts. */
    public long rows() {
        return whole().rows;
    }

    /** The figure; empty for a mean without weight, and for several rows that are never added. */
    public Optional<BigDecimal> value() {
        Part whole = whole();
        if (!isMean) {
            return Optional.of(PeriodMeans.of(whole.sum, periods().count()))
                    .filter(any -> whole.rows <= 1 || !parts.containsKey(SINGLE));
        }
        return whole.weight.signum() == 0
                ? Optional.empty()
                : Optional.of(whole.sum.divide(whole.weight, MEAN_DIGITS, RoundingMode.HALF_UP));
    }

    private Part whole() {
        return parts.values().stream().reduce(Part.ZERO, Part::plus);
    }
}
