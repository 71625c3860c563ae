package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.sender.Sender;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Has the stored files of a dataset attributed when its contract names other senders. */
final class NewSenders {

    /** People often process the files again right after the change. That finds the senders too, and must not find the files busy. */
    private static final Duration DELAY = Duration.ofSeconds(10);

    private final OutgoingEvents events;
    private final Moments moments;

    NewSenders(OutgoingEvents events, Moments moments) {
        this.events = events;
        this.moments = moments;
    }

    /** Gives the excuses and reminders of renamed senders their new names. */
    static void followRenames(Transaction transaction, DatasetContract contract) {
        for (Sender sender : contract.senders().all()) {
            String[] former = sender.allNames().stream()
                    .filter(name -> !name.equals(sender.name()))
                    .toArray(String[]::new);
            if (former.length > 0) {
                Map.of("excuse", "period", "reminder", "period, overdue, sent_at")
                        .forEach((table, columns) -> transaction.update(
                                "with moved as (delete from " + table
                                        + " where dataset = ? and sender = any(?) returning *) insert into " + table
                                        + " select dataset, ?, " + columns + " from moved on conflict do nothing",
                                contract.dataset(),
                                former,
                                sender.name()));
            }
        }
    }

    /** Waits while files are processed, since those can't get another generation. */
    void look(Transaction transaction, DatasetContract contract, Instant now) {
        String dataset = contract.dataset();
        if (contract.senders().all().isEmpty()) {
            return;
        }
        String prefix = "senders:" + dataset + ":";
        String name = prefix + FileRef.idOf(dataset, contract.senders().all().toString());
        if (moments.find(transaction, name).isPresent()
                || moments.first(transaction, name + ":seen", now).plus(DELAY).isAfter(now)
                || transaction.exists("select 1 from file_count where dataset = ? and in_working > 0", dataset)) {
            return;
        }
        moments.names(transaction, prefix).forEach(old -> moments.remove(transaction, old));
        moments.keep(transaction, name, now);
        if (transaction.exists("select 1 from file_count where dataset = ? and in_stored > 0", dataset)) {
            Request request = Verb.ATTRIBUTE.with(Argument.DATASET, dataset);
            events.publish(
                    transaction,
                    StageEvent.of(
                            "senders-" + FileRef.idOf(name, now.toString()),
                            dataset,
                            StageEvent.BOT,
                            now,
                            new Command(request.verb().word(), request.arguments(), "schedule")));
        }
    }
}
