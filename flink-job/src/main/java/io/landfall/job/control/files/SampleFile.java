package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.preview.SampleRequest;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.KnownFiles;
import java.io.IOException;

/** {@code sample}: writes the first stored rows of a file to HDFS. */
public final class SampleFile implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KnownFiles files;

    public SampleFile(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.files = new KnownFiles(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Version version = files.accepted(dataset, order.required(Argument.FILE_ID), order.find(Argument.GENERATION))
                .orElseThrow(() -> new RefusedException(Message.of("command.not-sealed")));
        return Answer.done(SampleRequest.write(hdfs, files, version));
    }
}
