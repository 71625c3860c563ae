package io.landfall.job.control;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import java.io.IOException;

/** {@code resume}: hands out the files of a dataset again. Works for one whose contract is gone, too. */
final class ResumeDataset implements Verb {
    private final Hdfs hdfs;

    ResumeDataset(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required("dataset");
        if (!dataset.matches("[a-z][a-z0-9-]{0,63}") || !hdfs.exists(Layout.pause(dataset))) {
            return Answer.done(Message.of("command.resume.before").with("dataset", Order.shortened(dataset)));
        }
        hdfs.delete(Layout.pause(dataset));
        return Answer.done(Message.of("command.resume.done").with("dataset", dataset));
    }
}
