package io.landfall.job.direct;

import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.SplitHandOver.StoredAtLanding;
import io.landfall.job.parsing.LandedFiles;
import io.landfall.job.parsing.LandedFiles.QueuedUnit;
import io.landfall.job.storage.SplitDone;
import io.landfall.job.storage.StoreSplits;
import io.landfall.rows.export.RowLines;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.parsing.BatchReader;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.QuarantinePart;
import io.landfall.rows.storage.WriteBehind;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Parses, validates, preprocesses and stores splits, as one task of the job does. One for each thread. */
final class StoreSplit implements AutoCloseable {
    private final LandedFiles landed;
    private final Validation validation = new Validation();
    private final WriteBehind writes;
    private final StoreSplits splits;

    /** A stored split, with the lines of its rows by the keys of their files. */
    record Stored(SplitDone done, Map<String, RowLines> lines) {}

    StoreSplit(JobSettings settings, Hdfs hdfs) throws IOException {
        this.landed = new LandedFiles(settings);
        this.writes = WriteBehind.start(hdfs, () -> {});
        this.splits = new StoreSplits(writes, QuarantinePart.Writers.PLAIN);
    }

    /** Returns when its parts are written. */
    Stored store(QueuedUnit unit, int index) throws IOException {
        Map<String, RowLines> lines = new HashMap<>();
        Optional<SplitDone> done = Optional.empty();
        try (BatchReader batches = landed.open(unit.unit(), unit.manifest(), index, SplitHandOver.IN_ONE_RUN)) {
            while (done.isEmpty()) {
                SliceBatch batch = LandedFiles.next(unit.unit(), batches);
                if (batch.context().stored().orElse(null) instanceof StoredAtLanding stored) {
                    lines.putAll(stored.lines());
                } else {
                    lines.computeIfAbsent(batch.context().file().file().key(), any -> new RowLines())
                            .add(batch);
                }
                done = splits.write(new Preprocessing().apply(validation.validate(batch)));
                landed.pool().giveBack(batch);
            }
        }
        writes.await();
        return new Stored(done.get(), lines);
    }

    @Override
    public void close() {
        writes.close();
    }
}
