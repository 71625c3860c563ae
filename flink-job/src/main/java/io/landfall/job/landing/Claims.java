package io.landfall.job.landing;

import io.landfall.contract.event.StageEvent;
import java.util.List;

/**
 * What came of arrivals or of a command.
 *
 * @param claims units that are to be landed
 * @param events what is to be published
 */
public record Claims(List<Claim> claims, List<StageEvent> events) {
    public Claims {
        claims = List.copyOf(claims);
        events = List.copyOf(events);
    }
}
