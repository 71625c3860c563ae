package io.landfall.bot.web;

import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.event.EventReaction;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import java.time.Clock;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets open pages know when something changed; they then load what they show again. They ask every second, since a browser
 * keeps no more than six connections open to one address, however many tabs there are.
 */
public final class PageChanges implements EventReaction, WebFeature {
    private static final Set<EventType> SHOWN = EnumSet.complementOf(EnumSet.of(
            EventType.COMMAND, EventType.COMMAND_RESULT, EventType.REDEPLOY_STEP, EventType.REPORT_DELIVERED));

    private final Clock clock;
    private final AtomicLong last = new AtomicLong();

    /** Nothing has changed yet. */
    public PageChanges(Clock clock) {
        this.clock = clock;
    }

    /** Answers with the time of now and of the last change, both in milliseconds. */
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/changes",
                context -> context.header("Cache-Control", "no-store").result(clock.millis() + " " + last.get()));
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (SHOWN.contains(event.type())) {
            transaction.afterCommit(this::touch);
        }
    }

    /** Has open pages load again. */
    public void touch() {
        last.updateAndGet(before -> Math.max(before + 1, clock.millis()));
    }
}
