package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import java.io.IOException;
import java.time.Clock;

/** {@code unsubstitute}: takes a replacement out of the contract in force. */
public final class StopSubstituting implements Handler {
    private final JobContracts contracts;
    private final ApplyContracts apply;

    /** Changes contracts on this file system. */
    public StopSubstituting(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.apply = new ApplyContracts(hdfs, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        String column = OrderedCorrections.column(order.required(Argument.COLUMN), contract);
        String text = order.required(Argument.VALUE);
        if (apply.edit(contract.dataset(), order.requestedBy(), editor -> SubstituteValues.remove(editor, column, text))
                .isEmpty()) {
            throw new RefusedException(
                    Message.of("correction.not-replaced").with("text", text).with("column", contract.titleOf(column)));
        }
        contracts.latest();
        return Answer.done(
                Message.of("correction.stopped").with("text", text).with("column", contract.titleOf(column)));
    }
}
