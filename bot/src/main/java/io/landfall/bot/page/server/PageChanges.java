package io.landfall.bot.page.server;

import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.schedule.SteadyTime;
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

    private final AtomicLong last = new AtomicLong();

    /** A page compares the age of the last change with its own, so setting the machine's clock must not change that age. */
    private static long now() {
        return SteadyTime.now().toEpochMilli();
    }

    /** Answers with the time of now and of the last change, both in milliseconds. */
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/changes",
                context -> context.header("Cache-Control", "no-store").result(now() + " " + last.get()));
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (SHOWN.contains(event.type()) || changesWaitingReports(event)) {
            transaction.afterCommit(this::touch);
        }
    }

    private static boolean changesWaitingReports(StageEvent event) {
        return event.data() instanceof EventData.Command command
                ? command.verb().equals(Verb.REPORT.word())
                : event.type() == EventType.COMMAND_RESULT && event.source().equals(StageEvent.REPORT_JOB);
    }

    /** Grows with each change. */
    public long version() {
        return last.get();
    }

    /** Has open pages load again. */
    public void touch() {
        last.updateAndGet(before -> Math.max(before + 1, now()));
    }
}
