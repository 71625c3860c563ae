package io.landfall.drafting.preview;

import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Duration;

/**
 * A row in its sheet.
 *
 * @param version its id, or the key of a generation with its rows
 * @param withOriginal whether the sheet may have what the contract leaves out
 */
public record RowRequest(String dataset, String version, long row, boolean withOriginal)
        implements WorkerRequest<RowRequest.Found> {

    /**
     * The row, and the lines around it.
     *
     * @param isOriginal whether the lines are those of the file; otherwise they have the columns that are read
     */
    public record Found(RowView row, SheetView.Window sheet, boolean isOriginal) {}

    @Override
    public Duration timeLimit() {
        return RejectsRequest.TIME_LIMIT;
    }

    @Override
    public Found carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        return new RowInSheet(hdfs, this).find();
    }
}
