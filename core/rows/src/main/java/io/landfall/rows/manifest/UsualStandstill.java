package io.landfall.rows.manifest;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a channel stands still while it works.
 *
 * @param seconds its longest ordinary standstill; empty for a switch, and for a channel that hardly changed
 * @param restValues at which it may stand for any time
 * @param isKnown whether a run has readings of the channel. If so, and there are no seconds, it may be constant for a whole run
 */
public record UsualStandstill(Optional<Double> seconds, List<Double> restValues, boolean isKnown) {
    /** Of a channel that no earlier run has. */
    public static final UsualStandstill UNKNOWN = new UsualStandstill(Optional.empty(), List.of(), false);

    /** Of a switch or a set value. */
    public static final UsualStandstill STEADY = new UsualStandstill(Optional.empty(), List.of(), true);

    public UsualStandstill {
        restValues = List.copyOf(restValues);
    }

    /** What two runs show together. */
    public UsualStandstill plus(UsualStandstill other) {
        return new UsualStandstill(
                Stream.concat(seconds.stream(), other.seconds.stream()).max(Comparator.naturalOrder()),
                Stream.concat(restValues.stream(), other.restValues.stream())
                        .distinct()
                        .sorted()
                        .toList(),
                isKnown || other.isKnown);
    }
}
