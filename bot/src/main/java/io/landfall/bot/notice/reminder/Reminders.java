package io.landfall.bot.notice.reminder;

import io.landfall.bot.notice.receipt.SenderMessages;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reminds a sender of a missing file once before its deadline and once after it. A reminder is queued in the transaction that
 * records it. Only the nearest deadlines count, so a long pause ends without a flood of messages.
 */
public final class Reminders {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A file that is being checked, or waits for an answer, may be the missing one for so long. */
    private static final Duration MAX_CHECK = Duration.ofDays(1);

    private final Database database;
    private final Datasets datasets;
    private final KeptTotals totals;
    private final SenderMessages messages;
    private final Clock clock;

    public Reminders(Database database, Datasets datasets, KeptTotals totals, SenderMessages messages, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.totals = totals;
        this.messages = messages;
        this.clock = clock;
    }

    /** Queues the reminders that are due; returns when to look again. */
    public Duration sendDue() {
        database.inTransaction(Contacts::reminded).stream()
                .filter(messages::reach)
                .collect(Collectors.groupingBy(Contact::dataset))
                .forEach((dataset, contacts) -> datasets.contract(dataset)
                        .filter(contract -> contract.arrival().deliveries().isPresent())
                        .ifPresent(
                                contract -> database.change(transaction -> remind(transaction, contract, contacts))));
        return INTERVAL;
    }

    private void remind(Transaction transaction, DatasetContract contract, List<Contact> contacts) {
        Instant now = clock.instant();
        Optional<DeliveryGrid> known = DeliveryGrid.upToDate(transaction, contract, totals, now);
        if (known.isEmpty()) {
            return;
        }
        DeliveryGrid grid = known.get();
        Delivery next = grid.dueAfter(now);
        Delivery last = grid.rules().on(next.from().minusDays(1));
        boolean isNear = !next.due().minus(lead(grid.rules())).isAfter(now);
        List<String> checked = transaction.query(
                "select sender, name from landed_file where dataset = ? and (in_working or (in_attention and stage = 'ASKING')) and arrived_at > ?",
                row -> Transaction.text(row, "sender")
                        .map(contract.senders()::nameOf)
                        .orElse(contract.senders().ofPath(row.getString("name")).orElse("")),
                contract.dataset(),
                now.minus(MAX_CHECK));
        for (Contact contact : contacts) {
            if (checked.contains(contact.sender())) {
                continue;
            }
            if (grid.status(contact.sender(), last.from()) == DeliveryGrid.Status.MISSING) {
                sendOnce(transaction, contact, grid, last, true);
            }
            if (isNear && grid.isOutstanding(contact.sender(), next.from())) {
                sendOnce(transaction, contact, grid, next, false);
            }
        }
    }

    private static Duration lead(DeliveryRules rules) {
        return switch (rules.every()) {
            case MONTHS -> Duration.ofDays(3);
            case WEEKS -> Duration.ofDays(1);
            default -> Duration.ofHours(2);
        };
    }

    private void sendOnce(
            Transaction transaction, Contact contact, DeliveryGrid grid, Delivery delivery, boolean isOverdue) {
        if (transaction.update(
                        "insert into reminder values (?, ?, ?, ?, ?) on conflict do nothing",
                        contact.dataset(),
                        contact.sender(),
                        delivery.from(),
                        isOverdue,
                        clock.instant())
                == 0) {
            return;
        }
        Texts texts = messages.texts(transaction, contact);
        String key = isOverdue ? "reminder.after" : "reminder.before";
        String title = datasets.title(contact.dataset());
        String headline = texts.get(key, grid.title(delivery.from(), texts));
        String html = new HtmlText(texts)
                .bold(headline)
                .line()
                .dataset(title)
                .text(" · ")
                .title(contact.sender())
                .line()
                .line()
                .say(key + ".due", grid.deadline(delivery.from(), texts))
                .text(" ")
                .say("reminder.how")
                .markup();
        messages.put(transaction, contact, title + ": " + headline, html, Optional.empty());
    }

    /** When each sender was last reminded of each period. */
    public static Map<SenderTotals.Key, Instant> sent(Transaction transaction, String dataset, LocalDate since) {
        return transaction
                .query(
                        "select sender, period, max(sent_at) from reminder where dataset = ? and period >= ? group by 1, 2",
                        row -> Map.entry(
                                new SenderTotals.Key(row.getString(1), row.getObject(2, LocalDate.class)),
                                Transaction.instant(row, "max").orElseThrow()),
                        dataset,
                        since)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
