package io.landfall.job.ledger.log;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import java.time.Instant;
import java.util.List;

/**
 * A change, and what its caller must pass on.
 *
 * @param change it has the number 0 if nothing was written
 * @param events to be published
 * @param claims to be landed, so that the ledger gets a sealed entry for each version that counts
 */
public record Committed(Change change, List<StageEvent> events, List<Claim> claims) {
    public static final Committed NOTHING = new Committed(
            new Change(
                    0,
                    cause(Change.Kind.REVIEW, Instant.EPOCH),
                    "",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Effect.NONE),
            List.of(),
            List.of());

    public Committed {
        events = List.copyOf(events);
        claims = List.copyOf(claims);
    }

    /** What the graph takes. */
    public Claims passOn() {
        return new Claims(claims, events);
    }

    /** The cause of what Landfall does by itself. */
    public static Change.Cause cause(Change.Kind kind, Instant at) {
        return new Change.Cause(kind, "", at, "", Message.NONE, 0);
    }
}
