package io.landfall.contract.internal.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A period whose rows change only if the owner accepts it.
 *
 * @param revised the number of the change that closed it, or of the last one that was accepted since. Its report is as of that.
 * @param passed the number of the last change after that which altered its rows and could not wait, such as an expiry; or 0
 * @param rereading present until its files have their rows under an accepted contract. Its report waits so long.
 */
public record ClosedPeriod(
        CalendarPeriod period, Instant at, String by, long revised, long passed, Optional<Rereading> rereading) {
    /** The SHA-256 of an accepted contract, and the ids of the versions whose new rows were accepted with it. */
    public record Rereading(String contract, List<String> versions) {}

    /** After a change that begins or ends a rereading. */
    public ClosedPeriod revised(long change, Optional<Rereading> now) {
        return new ClosedPeriod(period, at, by, change, 0, now);
    }

    /** After a change of its rows. */
    public ClosedPeriod moved(long change, boolean isAccepted) {
        return new ClosedPeriod(period, at, by, isAccepted ? change : revised, isAccepted ? 0 : change, rereading);
    }
}
