package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.RejectsRequest;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;

/** {@code rejects}: writes the rejected rows of a file to HDFS, for other programs. The bot asks its worker. */
public final class ListRejects implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;

    public ListRejects(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        if (order.isOn(Argument.WORKBOOK)) {
            LedgerEntry entry = new KnownFiles(hdfs)
                    .correctable(dataset, fileId, order.find(Argument.GENERATION))
                    .orElseThrow(() -> new RefusedException(Message.of("command.not-sealed")));
            String language = order.find(Argument.LANGUAGE).orElse("en");
            return Answer.done(WorkbookRequest.write(hdfs, entry, language, Layout.rejectsWorkbook(dataset, fileId))
                    .summary());
        }
        RejectedRows rows = RejectsRequest.of(order.arguments(), false).carryOut(hdfs);
        hdfs.write(Layout.rejects(dataset, fileId), Json.bytes(rows));
        return Answer.done(Message.of("command.rejects")
                .with("rows", rows.all())
                .with("file", rows.file().name()));
    }
}
