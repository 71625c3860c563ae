package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.storage.ReadSample;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.commit.KnownFiles;
import java.io.IOException;

/** {@code sample}: writes the first stored rows of a file where the web page reads them. */
public final class SampleFile implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KnownFiles files;
    private final PinnedContracts pinned;
    private final ReadSample rows;

    public SampleFile(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.files = new KnownFiles(hdfs);
        this.pinned = new PinnedContracts(hdfs);
        this.rows = new ReadSample(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Version version = files.accepted(dataset, order.required(Argument.FILE_ID), order.find(Argument.GENERATION))
                .orElseThrow(() -> new RefusedException(Message.of("command.not-sealed")));
        LedgerEntry entry = files.entry(version.stored().file());
        TableSample sample = rows.read(entry, pinned.of(dataset, entry.contractSha256()));
        hdfs.write(Layout.sample(entry.file()), Json.bytes(sample));
        return Answer.done(
                Message.of("command.sample").with("rows", sample.rows().size()).with("file", version.name()));
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
