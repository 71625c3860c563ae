package io.landfall.bot.state.event;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.StageEvent;
import java.time.Instant;
import java.util.List;

/** The time of the newest event of each part of Landfall. */
public final class LastSeen {
    /** A part and the time of its newest event. */
    public record Part(String source, Instant at) {}

    void note(Transaction transaction, StageEvent event) {
        int known = transaction.update(
                "update last_seen set seen_at = case when seen_at < ? then ? else seen_at end where source = ?",
                event.time(),
                event.time(),
                event.source());
        if (known == 0) {
            transaction.update("insert into last_seen (source, seen_at) values (?, ?)", event.source(), event.time());
        }
    }

    /** All parts that have sent an event, by name. */
    public List<Part> all(Transaction transaction) {
        return transaction.query(
                "select source, seen_at from last_seen order by source",
                row -> new Part(
                        row.getString("source"),
                        Transaction.instant(row, "seen_at").orElse(Instant.EPOCH)));
    }
}
