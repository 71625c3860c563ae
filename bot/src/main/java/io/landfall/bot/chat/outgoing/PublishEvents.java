package io.landfall.bot.chat.outgoing;

import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.StageEvent;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Publishes waiting events in order. After a crash one may be published twice, with the same id. */
public final class PublishEvents {
    private static final int MOST_AT_ONCE = 50;
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Database database;
    private final OutgoingEvents events;
    private final EventTarget publisher;
    private final Clock clock;

    public PublishEvents(Database database, OutgoingEvents events, EventTarget publisher, Clock clock) {
        this.database = database;
        this.events = events;
        this.publisher = publisher;
        this.clock = clock;
    }

    /** Publishes what waits; returns how long to wait. */
    public Duration publishWaiting() throws InterruptedException {
        List<StageEvent> waiting = database.inTransaction(transaction -> events.waiting(transaction, MOST_AT_ONCE));
        for (StageEvent event : waiting) {
            publisher.publish(event);
            database.change(transaction -> events.published(transaction, event, clock.instant()));
        }
        return waiting.size() == MOST_AT_ONCE ? Duration.ZERO : IDLE;
    }
}
