package io.landfall.bot.chat.outgoing;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import java.time.Instant;
import java.util.List;

/** Events to publish, committed together with the change that caused them; each id once. */
public final class OutgoingEvents {
    private final Signal changed;

    /** Raises the signal when there is something to publish. */
    public OutgoingEvents(Signal changed) {
        this.changed = changed;
    }

    /** Publishes an event, unless one with its id exists. */
    public void publish(Transaction transaction, StageEvent event) {
        if (transaction.exists("select 1 from outgoing_event where event_id = ?", event.id())) {
            return;
        }
        transaction.update(
                "insert into outgoing_event (event_id, body) values (?, ?)", event.id(), StoredEvent.write(event));
        transaction.afterCommit(changed::raise);
    }

    /** Publishes a command. Those of one dataset have the same key, and so keep their order. */
    public void publishCommand(Transaction transaction, String id, EventData.Command command, Instant now) {
        String key = command.arguments().getOrDefault(Argument.DATASET.key(), command.verb());
        publish(transaction, StageEvent.of(id, key, StageEvent.BOT, now, command));
    }

    /** Events that are not published yet, oldest first. */
    List<StageEvent> waiting(Transaction transaction, int most) {
        return transaction.query(
                "select body from outgoing_event where sent_at is null order by seq fetch first ? rows only",
                row -> StoredEvent.read(row.getString("body")),
                most);
    }

    void published(Transaction transaction, StageEvent event, Instant now) {
        transaction.update("update outgoing_event set sent_at = ? where event_id = ?", now, event.id());
    }
}
