package io.landfall.rows.storage;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.key.KeyFile;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.key.SplitKeys;
import io.landfall.rows.parsing.UnitSplit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the keys of a split beside its parts. */
public final class StoreKeys {
    private StoreKeys() {}

    /** Writes and releases the keys that a batch hands on. The result must not be used before the queued writes are done. */
    public static Optional<SplitKeys> of(TypedBatch batch, WriteBehind writes) throws IOException {
        if (batch.keys().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                of(batch.keys().get(), batch.context().split(), batch.context().contract(), writes));
    }

    /** The same for keys that were kept. */
    public static SplitKeys of(SeenKeys seen, UnitSplit split, DatasetContract contract, WriteBehind writes)
            throws IOException {
        try (seen) {
            List<KeyFile> files = new ArrayList<>();
            for (int key = 0; key < contract.fileRules().keys().size(); key++) {
                WriteBehind.PendingFile out =
                        writes.create(Layout.keys(split.unit(), split.date(), split.index(), key));
                files.add(seen.write(key, out.path(), out));
                out.publish();
            }
            return seen.written(files);
        }
    }
}
