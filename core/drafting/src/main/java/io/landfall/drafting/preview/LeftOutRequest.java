package io.landfall.drafting.preview;

import io.landfall.contract.internal.sheet.ListedLines;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.view.LeftOutLines;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;

/** Lists the lines of one item of a file's statement, from its raw copy. */
public record LeftOutRequest(FileRef file, Statement.Kind kind) implements WorkerRequest<ListedLines> {
    @Override
    public ListedLines carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        KeptFile kept = KeptFile.of(hdfs, file);
        Statement.Item item = kept.item(kind);
        return LeftOutLines.of(
                kept.source().original(),
                new StoredFiles(hdfs).contract(file.dataset()),
                kept.entry().allAnswers(),
                item);
    }
}
