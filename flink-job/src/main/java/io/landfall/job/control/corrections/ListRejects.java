package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.message.Message;
import io.landfall.engine.correction.RejectListing;
import io.landfall.engine.correction.RejectedRecords;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.correction.ExportRejects;
import io.landfall.job.landing.commit.KnownFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code rejects}: writes the rejected rows of a file where the web page and the bot read them. */
public final class ListRejects implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final PinnedContracts pinned;
    private final KnownFiles files;
    private final ExportRejects rejects;

    public ListRejects(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.pinned = new PinnedContracts(hdfs);
        this.files = new KnownFiles(hdfs);
        this.rejects = new ExportRejects(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        LedgerEntry entry = files.correctable(dataset, fileId, order.find(Argument.GENERATION))
                .orElseThrow(() -> new RefusedException(Message.of("command.not-sealed")));
        if (order.isOn(Argument.WORKBOOK)) {
            return answer(
                    entry,
                    writeWorkbook(entry, fileId, order.find(Argument.LANGUAGE).orElse("en")));
        }
        RejectedRecords records = RejectedRecords.of(hdfs, pinned, entry);
        RejectedRows rows = new RejectListing(
                        records,
                        Filter.of(order.arguments()),
                        order.find(Argument.SKIP).orElse(0L))
                .read(entry.file(), contracts.of(dataset).orElseThrow());
        hdfs.write(Layout.rejects(dataset, fileId), Json.bytes(rows));
        return answer(entry, rows.all());
    }

    private static Answer answer(LedgerEntry entry, long rows) {
        return Answer.done(Message.of("command.rejects")
                .with("rows", rows)
                .with("file", entry.file().name()));
    }

    /** Says how many rows it has. */
    private long writeWorkbook(LedgerEntry entry, String fileId, String language) throws IOException {
        Path folder = Files.createTempDirectory("landfall-rejects");
        try {
            ExportRejects.Written written = rejects.write(List.of(entry), folder, language);
            String path = Layout.rejectsWorkbook(entry.file().dataset(), fileId);
            org.apache.hadoop.fs.Path temporary = hdfs.temporary(path);
            try (OutputStream out = hdfs.create(temporary)) {
                Files.copy(written.workbook(), out);
            }
            hdfs.publish(temporary, path);
            Files.delete(written.workbook());
            Files.delete(written.csv());
            return written.rows() - written.notInWorkbook();
        } finally {
            Files.delete(folder);
        }
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
