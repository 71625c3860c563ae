package io.landfall.drafting.preview;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.view.TakeBack;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Finds the marks that make the lines of one item of a file's statement rows. It saves nothing. */
public record TakeBackRequest(FileRef file, Statement.Kind kind) implements WorkerRequest<TakeBackRequest.Marks> {
    /**
     * What takes the lines back.
     *
     * @param contract SHA-256 of the contract that the edits are for
     * @param edits none if it is enough to read the file again
     */
    public record Marks(String contract, List<Edit> edits) {}

    @Override
    public Marks carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        KeptFile kept = KeptFile.of(hdfs, file);
        Statement.Item item = kept.item(kind);
        DatasetContract contract = new StoredFiles(hdfs).contract(file.dataset());
        byte[] document = new ContractStore(hdfs).document(file.dataset(), contract.sha256());
        return new Marks(
                contract.sha256(),
                TakeBack.edits(kept.source(), document, kept.answers(hdfs, contract), item.places())
                        .orElseThrow(() -> new NoAnswerException(Message.of("statement.no-mark"))));
    }

    /** It reads the whole file several times. */
    @Override
    public Duration timeLimit() {
        return Duration.ofMinutes(5);
    }
}
