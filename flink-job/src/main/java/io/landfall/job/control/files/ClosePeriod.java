package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;

/** {@code close}, and {@code reopen} with a period. */
public final class ClosePeriod implements Handler {
    private final JobContracts contracts;
    private final OrderedChanges changes;

    public ClosePeriod(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.changes = new OrderedChanges(hdfs, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        TotalRules rules = TotalRules.of(contracts.of(order.dataset(contracts)).orElseThrow());
        changes.requireInForce();
        String id = order.required(Argument.PERIOD);
        CalendarPeriod period = CalendarPeriod.parse(id)
                .orElseThrow(() ->
                        new RefusedException(Message.of("closing.no-period").with("period", id)));
        if (order.verb().equals(Verb.REOPEN.word())) {
            if (order.find(Argument.FILE_ID)
                    .or(() -> order.find(Argument.QUESTION))
                    .isPresent()) {
                throw new RefusedException(Message.of("closing.period-or-answer"));
            }
            return commit(
                    order,
                    Message.of("closing.reopened").with("period", period.inWords()),
                    new Step.ReopenPeriod(period));
        }
        if (rules.time().isEmpty() && !rules.isSnapshots()) {
            throw new RefusedException(Message.of("closing.no-dates"));
        }
        return commit(
                order, Message.of("closing.closed").with("period", period.inWords()), new Step.ClosePeriod(period));
    }

    private Answer commit(Order order, Message done, Step step) throws IOException, RefusedException {
        Committed committed =
                changes.commit(order, changes.cause(order, Change.Kind.CLOSING, done), () -> List.of(step));
        return committed.change().effect().equals(Effect.NONE)
                ? Answer.done(done).with(committed)
                : OrderedChanges.reply(done, committed);
    }
}
