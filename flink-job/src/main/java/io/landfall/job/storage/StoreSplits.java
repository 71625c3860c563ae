package io.landfall.job.storage;

import io.landfall.job.landing.SplitHandOver.StoredAtLanding;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.storage.QuarantinePart;
import io.landfall.rows.storage.RowGroupPool;
import io.landfall.rows.storage.StoreKeys;
import io.landfall.rows.storage.StoredSplit;
import io.landfall.rows.storage.WriteBehind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the batches of one split after the other to their parts. Not safe for several threads. */
public final class StoreSplits {
    private final WriteBehind writes;
    private final QuarantinePart.Writers rejects;
    private final RowGroupPool groups = new RowGroupPool();
    private @Nullable StoredSplit open;

    public StoreSplits(WriteBehind writes, QuarantinePart.Writers rejects) {
        this.writes = writes;
        this.rejects = rejects;
    }

    /** Adds a batch. The last one of a split gives its result, which must not be used before the queued writes are done. */
    public Optional<SplitDone> write(TypedBatch batch) throws IOException {
        RangeContext range = batch.context();
        if (open != null && !open.isOf(range)) {
            open.discard(); // its reader was lost before the split's end: another reader has it now
            open = null;
        }
        if (range.stored().orElse(null) instanceof StoredAtLanding stored) {
            return Optional.of(done(range, stored.files()).with(stored.files(), stored.keys()));
        }
        if (range.empty()) {
            return Optional.of(done(range, List.of()));
        }
        if (open == null) {
            open = new StoredSplit(writes, groups, range.split(), rejects);
        }
        open.write(batch);
        if (!batch.isLast() || !range.lastOfSplit()) {
            return Optional.empty();
        }
        List<FileResult> files = open.finish();
        open = null;
        return Optional.of(done(range, files).with(files, StoreKeys.of(batch, writes)));
    }

    private static SplitDone done(RangeContext range, List<FileResult> files) {
        UnitSplit split = range.split();
        return new SplitDone(
                split.unit(), split.date(), split.index(), split.count(), files, range.failure(), Optional.empty());
    }
}
