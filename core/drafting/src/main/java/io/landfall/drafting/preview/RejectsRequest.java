package io.landfall.drafting.preview;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.correction.RejectListing;
import io.landfall.rows.correction.RejectedRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A page of the rejected rows of a file: those that a filter selects, without the first ones. */
public record RejectsRequest(
        String dataset, String fileId, Optional<Long> generation, Filter filter, long skip, boolean isRussian)
        implements WorkerRequest<RejectedRows> {
    /** The whole file is read, which may have many gigabytes. */
    static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    /** Takes the arguments of the command {@code rejects}, and whether valid cells are shown in Russian notation. */
    public static RejectsRequest of(Map<String, String> arguments, boolean isRussian) {
        return new RejectsRequest(
                Argument.DATASET.in(arguments).orElseThrow(),
                Argument.FILE_ID.in(arguments).orElseThrow(),
                Argument.GENERATION.in(arguments),
                Filter.of(arguments),
                Argument.SKIP.in(arguments).orElse(0L),
                isRussian);
    }

    @Override
    public Duration timeLimit() {
        return TIME_LIMIT;
    }

    @Override
    public RejectedRows carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        StoredFiles files = new StoredFiles(hdfs);
        DatasetContract inForce = files.contract(dataset);
        LedgerEntry entry = files.correctable(dataset, fileId, generation).orElseThrow(StoredFiles::notSealed);
        return new RejectListing(RejectedRecords.of(hdfs, new PinnedContracts(hdfs), entry), filter, skip, isRussian)
                .read(entry.file(), inForce);
    }
}
