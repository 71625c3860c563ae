package io.landfall.bot.control;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Has the worker write the workbooks of rejected rows for chats and mails. Orders survive a restart. They are carried out one at a
 * time, which leaves a process for the pages.
 */
public final class WorkbookOrders {
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final int MAX_ATTEMPTS = 5;

    private final Database database;
    private final Worker worker;
    private final Clock clock;
    private final Signal signal = new Signal();

    /** Gets the result of every order, and ignores ids that are not its own. */
    public interface Recipient {
        /** Takes the workbook's path on HDFS and what it has, or no path and the reason. */
        void takeWorkbook(Transaction transaction, String id, Optional<String> path, Message message);
    }

    private record Order(String id, WorkbookRequest request, int attempts) {}

    public WorkbookOrders(Database database, Worker worker, Clock clock) {
        this.database = database;
        this.worker = worker;
        this.clock = clock;
    }

    /** Raised when there is a new order. */
    public Signal signal() {
        return signal;
    }

    public void add(Transaction transaction, String id, WorkbookRequest request) {
        transaction.update(
                "insert into workbook_order (id, request, due_at) values (?, ?, ?) on conflict do nothing",
                id,
                Json.text(request),
                clock.instant());
        transaction.afterCommit(signal::raise);
    }

    /** Carries out the oldest order; returns when to look again. */
    public Duration writeNext(List<Recipient> recipients) throws InterruptedException {
        Optional<Order> next = database.inTransaction(transaction -> transaction.first(
                "select * from workbook_order where due_at <= ? order by due_at limit 1",
                row -> new Order(
                        row.getString("id"),
                        Json.read(row.getString("request"), WorkbookRequest.class),
                        row.getInt("attempts")),
                clock.instant()));
        if (next.isEmpty()) {
            return RETRY_AFTER;
        }
        Order order = next.get();
        try {
            WorkbookRequest.Written written = worker.ask(order.request());
            complete(order, recipients, Optional.of(written.path()), written.summary());
        } catch (NoAnswerException e) {
            if (e.isTemporary() && order.attempts() + 1 < MAX_ATTEMPTS) {
                database.change(transaction -> transaction.update(
                        "update workbook_order set attempts = attempts + 1, due_at = ? where id = ?",
                        clock.instant().plus(RETRY_AFTER),
                        order.id()));
            } else {
                complete(order, recipients, Optional.empty(), e.coded());
            }
        }
        return Duration.ZERO;
    }

    private void complete(Order order, List<Recipient> recipients, Optional<String> path, Message message) {
        database.change(transaction -> {
            transaction.update("delete from workbook_order where id = ?", order.id());
            recipients.forEach(recipient -> recipient.takeWorkbook(transaction, order.id(), path, message));
        });
    }
}
