package io.landfall.drafting.preview;

import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.cell.FileRecord;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The first corrected rows of a file.
 *
 * @param isForLink whether it is for a sender's link, which has only rows that were rejected, and no names of other people
 */
public record CorrectedRowsRequest(String dataset, String fileId, Optional<Long> generation, boolean isForLink)
        implements WorkerRequest<CorrectedRowsRequest.Rows> {
    private static final int MAX_ROWS = 200;

    /** Some rows, and how many there are. */
    public record Rows(List<RowView> first, long all) {
        public static final Rows NONE = new Rows(List.of(), 0);
    }

    @Override
    public Rows carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        LedgerEntry entry =
                new StoredFiles(hdfs).correctable(dataset, fileId, generation).orElseThrow(StoredFiles::notSealed);
        if (!RowHistory.hasCopy(hdfs, entry)) {
            throw new NoAnswerException(
                    Message.of("reprocess.no-copy").with("file", entry.file().name()));
        }
        FileRecords file = FileRecords.of(hdfs, new PinnedContracts(hdfs), entry);
        Set<Long> numbers = new TreeSet<>(file.corrections().rows().keySet());
        if (isForLink) {
            numbers.removeAll(file.corrections().rowsWithReason());
        }
        file.corrections().drops().forEach(drop -> drop.rows().forEach(numbers::remove));
        List<RowView> rows = new ArrayList<>();
        for (FileRecord record :
                file.at(new TreeSet<>(numbers.stream().limit(MAX_ROWS).toList()))) {
            rows.add(new RowView(
                    entry.file(),
                    record.number(),
                    record.place(),
                    RowView.State.COUNTS,
                    Message.NONE,
                    RowHistory.cells(file, record),
                    isForLink ? List.of() : RowHistory.corrections(file, record, "")));
        }
        return new Rows(rows, numbers.size());
    }
}
