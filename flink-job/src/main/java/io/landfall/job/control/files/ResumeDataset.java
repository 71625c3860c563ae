package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;

/** {@code resume}: hands out the files of a dataset again. Works for one whose contract is gone, too. */
public final class ResumeDataset implements Handler {
    private final Hdfs hdfs;

    public ResumeDataset(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        if (!FileRef.isDataset(dataset) || !hdfs.exists(Layout.pause(dataset))) {
            return Answer.done(Message.of("command.resume.before").with("dataset", Order.shortened(dataset)));
        }
        hdfs.delete(Layout.pause(dataset));
        return Answer.done(Message.of("command.resume.done").with("dataset", dataset));
    }
}
