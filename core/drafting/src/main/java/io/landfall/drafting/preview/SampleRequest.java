package io.landfall.drafting.preview;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.ReadSample;
import java.io.IOException;
import java.util.Optional;

/** Writes the first stored rows of a file to {@link Layout#sample}, and reports their number. They never change for a generation. */
public record SampleRequest(String dataset, String fileId, Optional<Long> generation)
        implements WorkerRequest<Message> {
    @Override
    public Message carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        StoredFiles files = new StoredFiles(hdfs);
        Version version = files.accepted(dataset, fileId, generation).orElseThrow(StoredFiles::notSealed);
        LedgerEntry entry = files.entry(version.stored().file());
        TableSample sample =
                new ReadSample(hdfs).read(entry, new ContractStore(hdfs).contract(dataset, entry.contractSha256()));
        hdfs.write(Layout.sample(entry.file()), Json.bytes(sample));
        return Message.of("command.sample").with("rows", sample.rows().size()).with("file", version.name());
    }
}
