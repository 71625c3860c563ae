package io.landfall.job.landing.history;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.TableLayout;
import java.util.Optional;

/** A generation whose rows have a {@linkplain TableLayout#rowDigest() digest}. */
public record RowHolder(FileRef file, String sha256, FileFormat format, String digest) {
    public static Optional<RowHolder> of(FileRef file, String sha256, Optional<TableLayout> layout) {
        return layout.filter(found -> !found.rowDigest().isEmpty())
                .map(found -> new RowHolder(file, sha256, found.format(), found.rowDigest()));
    }

    public static Optional<RowHolder> of(LedgerEntry entry) {
        return of(entry.file(), entry.sha256(), entry.layout());
    }
}
