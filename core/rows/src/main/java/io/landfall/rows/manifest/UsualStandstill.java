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
 */
public record UsualStandstill(Optional<Double> seconds, List<Double> restValues) {
    /** Of a channel that no earlier run has. */
    public static final UsualStandstill UNKNOWN = new UsualStandstill(Optional.empty(), List.of());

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
                        .toList());
    }
}
