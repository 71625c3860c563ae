package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;

/** {@code delete}: marks a dataset as deleted, or takes the mark back. Only the janitor touches its data. */
public final class DeleteDataset implements Handler {
    private final JobContracts contracts;
    private final ApplyContracts applying;
    private final OrderedChanges changes;
    private final Duration grace;

    public DeleteDataset(JobContracts contracts, Hdfs hdfs, Clock clock, Duration grace) {
        this.contracts = contracts;
        this.applying = new ApplyContracts(hdfs, clock);
        this.changes = new OrderedChanges(hdfs, clock);
        this.grace = grace;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        changes.requireInForce(); // release 1.1 would write the next set of contracts without the mark
        contracts.latest();
        String named = order.required(Argument.DATASET);
        String dataset = contracts.deleted().containsKey(named) ? named : order.dataset(contracts);
        if (order.isOn(Argument.UNDO)) {
            applying.undelete(dataset, order.requestedBy());
        } else {
            applying.delete(dataset, grace, order.requestedBy());
        }
        contracts.latest();
        Deletion mark = contracts.deleted().get(dataset);
        if (mark == null) {
            String title = contracts.of(dataset).map(DatasetContract::title).orElse(dataset);
            return Answer.done(Message.of("deletion.undone").with("dataset", title));
        }
        return Answer.done(
                Message.of("deletion.done").with("dataset", mark.title()).with("time", mark.until()));
    }
}
