package io.landfall.rows.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.parsing.UnitSplit;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;

/** Stores the rows of a file outside of HDFS, with the same result as the only split of a landed one. */
public final class LocalSplit implements AutoCloseable {
    private final WriteBehind writes;
    private final StoredSplit split;

    public LocalSplit(Hdfs files, FileRef file) {
        this.writes = WriteBehind.start(files, () -> {});
        this.split = new StoredSplit(
                writes,
                new RowGroupPool(),
                new UnitSplit(UnitRef.of(file), LocalDate.EPOCH, 0, 1, false, true),
                QuarantinePart.Writers.PLAIN);
    }

    public void write(TypedBatch batch) throws IOException {
        split.write(batch);
    }

    /** Publishes the parts. */
    public FileResult finish() throws IOException {
        List<FileResult> done = split.finish();
        writes.await();
        return done.get(0);
    }

    @Override
    public void close() {
        writes.close();
    }
}
