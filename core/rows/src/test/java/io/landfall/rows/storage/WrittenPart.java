package io.landfall.rows.storage;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.rows.batch.TypedBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** A curated part in memory, for tests of other packages. */
public final class WrittenPart {
    private static final ThreadLocal<RowGroupPool> GROUPS = ThreadLocal.withInitial(RowGroupPool::new);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CuratedPart part;

    public WrittenPart(DatasetContract contract) throws IOException {
        part = new CuratedPart(bytes, GROUPS.get(), contract);
    }

    public void write(TypedBatch batch, FileRef file) throws IOException {
        if (batch.selected() > 0) {
            part.write(batch, file);
        }
    }

    public byte[] finish() throws IOException {
        part.finish();
        return bytes.toByteArray();
    }
}
