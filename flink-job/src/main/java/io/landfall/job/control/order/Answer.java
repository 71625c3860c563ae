package io.landfall.job.control.order;

import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import io.landfall.job.ledger.log.Committed;
import java.util.List;
import java.util.stream.Stream;

/**
 * What came of carrying out a command.
 *
 * @param outcome whether it was done
 * @param message one line for people
 * @param claims files that it has processed again
 * @param events of files that it closed
 */
public record Answer(Outcome outcome, Message message, List<Claim> claims, List<StageEvent> events) {
    public Answer {
        claims = List.copyOf(claims);
        events = List.copyOf(events);
    }

    /** With the events and claims of a commit. */
    public Answer with(Committed committed) {
        return with(committed.passOn());
    }

    public Answer with(Claims more) {
        return plus(message, more.claims(), more.events());
    }

    /** With what else was done. */
    public Answer and(Answer more) {
        return plus(Message.all(List.of(message, more.message)), more.claims, more.events);
    }

    private Answer plus(Message text, List<Claim> moreClaims, List<StageEvent> moreEvents) {
        return new Answer(
                outcome,
                text,
                Stream.concat(claims.stream(), moreClaims.stream()).distinct().toList(),
                Stream.concat(events.stream(), moreEvents.stream()).toList());
    }

    public static Answer of(Outcome outcome, Message message) {
        return new Answer(outcome, message, List.of(), List.of());
    }

    public static Answer done(Message message) {
        return of(Outcome.DONE, message);
    }

    public static Answer refused(Message message) {
        return of(Outcome.REFUSED, message);
    }

    public static Answer failed(Message message) {
        return of(Outcome.FAILED, message);
    }
}
