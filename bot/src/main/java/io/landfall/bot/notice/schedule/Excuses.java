package io.landfall.bot.notice.schedule;

import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.sender.ExcusedPeriods;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;

/** {@code excuse}: the files of some periods are no longer expected, of one sender or of all. */
public final class Excuses implements OwnCommands.Handler {

    /** In place of a sender's name: all files of the period. */
    static final String ALL = ExcusedPeriods.ALL;

    private static final int MAX_PERIODS = 1_000;

    private final Datasets datasets;

    public Excuses(Datasets datasets) {
        this.datasets = datasets;
    }

    /** What is not expected of a dataset. */
    static Set<SenderTotals.Key> of(Transaction transaction, String dataset) {
        return Set.copyOf(transaction.query(
                "select sender, period from excuse where dataset = ?",
                row -> new SenderTotals.Key(row.getString(1), row.getObject(2, LocalDate.class)),
                dataset));
    }

    @Override
    public OwnCommands.Result execute(Transaction transaction, Request request) {
        String dataset = request.get(Argument.DATASET);
        Optional<DatasetContract> contract = datasets.contract(dataset);
        if (contract.isEmpty()) {
            return refused(Message.of("sender.no-dataset").with("dataset", dataset));
        }
        String sender = request.find(Argument.SENT_BY)
                .map(contract.get().senders()::nameOf)
                .orElse(ALL);
        if (!sender.equals(ALL) && contract.get().senders().named(sender).isEmpty()) {
            return refused(contract.get().senders().unknown(sender));
        }
        DeliveryRules rules = contract.get().arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        LocalDate from = rules.on(request.get(Argument.FROM)).from();
        LocalDate to = rules.on(request.find(Argument.TO).orElse(from)).to();
        if (rules.every().between(from, to) >= MAX_PERIODS) {
            return refused(Message.of("sender.many-periods").with("max", MAX_PERIODS));
        }
        transaction.afterCommit(datasets.changes()::raise);
        Message who = sender.equals(ALL) ? Message.of("sender.all") : Message.text(sender);
        if (request.find(Argument.UNDO).orElse(false)) {
            int removed = transaction.update(
                    "delete from excuse where dataset = ? and ? in (sender, '') and period between ? and ?",
                    dataset,
                    sender,
                    from,
                    to);
            return removed == 0
                    ? refused(Message.of("sender.not-excused").with("sender", who))
                    : new OwnCommands.Result(
                            Outcome.DONE,
                            Message.of("sender.expected")
                                    .with("sender", who)
                                    .with("from", from)
                                    .with("to", to));
        }
        for (LocalDate period = from; !period.isAfter(to); period = period.plus(1, rules.every())) {
            transaction.update("insert into excuse values (?, ?, ?) on conflict do nothing", dataset, sender, period);
        }
        return new OwnCommands.Result(
                Outcome.DONE,
                Message.of("sender.excused")
                        .with("sender", who)
                        .with("from", from)
                        .with("to", to));
    }

    private static OwnCommands.Result refused(Message why) {
        return new OwnCommands.Result(Outcome.REFUSED, why);
    }
}
