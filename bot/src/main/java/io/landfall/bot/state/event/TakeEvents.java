package io.landfall.bot.state.event;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.event.CommandReplays;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes each event once: the note that it was seen and all that it changes are one transaction. The notes are
 * deleted after some time; an event that is repeated later changes nothing, since each table has keys of its own.
 * A command is {@linkplain CommandReplays expired} by then.
 */
public final class TakeEvents {
    private static final Logger LOG = LoggerFactory.getLogger(TakeEvents.class);
    private static final Duration BETWEEN_CLEANUPS = Duration.ofHours(1);

    /** Also outlasts the events of files and reports: Kafka removes a day of them when its last one is 30 days old. */
    private static final Duration NOTES_KEPT = CommandReplays.RECEIPTS_KEPT.plusDays(2);

    private final Database database;
    private final LastSeen lastSeen;
    private final List<EventReaction> reactions;
    private final Clock clock;

    public TakeEvents(Database database, LastSeen lastSeen, List<EventReaction> reactions, Clock clock) {
        this.database = database;
        this.lastSeen = lastSeen;
        this.reactions = List.copyOf(reactions);
        this.clock = clock;
    }

    /**
     * Takes an event; when it returns, the event may be confirmed. An event that the database
     * refuses, or that meets a defect, is logged and skipped: it would fail at every attempt and block all that follow.
     *
     * @throws DatabaseException if the database is away; the event is to be taken again
     */
    public void take(StageEvent event) {
        try {
            database.change(transaction -> {
                if (isNew(transaction, event)) {
                    if (event.type() != EventType.COMMAND) { // people are no parts
                        lastSeen.note(transaction, event);
                    }
                    reactions.forEach(reaction -> reaction.react(transaction, event));
                }
            });
        } catch (RuntimeException e) {
            if (e instanceof DatabaseException failure && !failure.isRefusal()) {
                throw e;
            }
            LOG.error("event {} of {} can't be taken and is skipped", event.id(), event.source(), e);
        }
    }

    /** Forgets events that are too old to be shown; returns when to do it again. */
    public Duration forgetOld() {
        database.change(transaction -> transaction.update(
                "delete from seen_event where seen_at < ?", clock.instant().minus(NOTES_KEPT)));
        return BETWEEN_CLEANUPS;
    }

    private boolean isNew(Transaction transaction, StageEvent event) {
        String insert = "insert into seen_event (source, event_id, seen_at) values (?, ?, ?) on conflict do nothing";
        return transaction.update(insert, event.source(), identity(event), clock.instant()) > 0;
    }

    /** The same report may be the answer to several commands: each of them is to be answered. */
    private static String identity(StageEvent event) {
        if (event.data() instanceof EventData.ReportReady ready
                && ready.commandId().isPresent()) {
            return event.id() + "/" + ready.commandId().get();
        }
        return event.id();
    }
}
