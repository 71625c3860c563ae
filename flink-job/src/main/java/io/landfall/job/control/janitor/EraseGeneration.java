package io.landfall.job.control.janitor;

import io.landfall.contract.internal.upgrade.audit.AuditLayout;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.job.landing.unit.EraseCopies;
import io.landfall.job.unusual.ComparisonLog;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.EraseRows;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Removes all that was kept of one generation. Done again, it does nothing new. */
final class EraseGeneration {
    /** Held while a tar, part or ledger file is written anew, or one erasure could bring back what another has removed. */
    static final Object REWRITING = new Object();

    private final Hdfs hdfs;

    EraseGeneration(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    void erase(LedgerEntry entry) throws IOException {
        synchronized (REWRITING) {
            remove(entry);
        }
    }

    /** The ledger comes last: as long as it names something, that is removed again. */
    private void remove(LedgerEntry erased) throws IOException {
        FileRef file = erased.file();
        UnitRef unit = new UnitRef(file.dataset(), erased.unit());
        Map<String, Long> lengths = new EraseRows(hdfs).erase(erased);
        new EraseCopies(hdfs).erase(erased);
        new ComparisonLog(hdfs).erase(erased);
        hdfs.delete(Layout.rejects(file.dataset(), file.fileId()));
        hdfs.delete(Layout.rejectsWorkbook(file.dataset(), file.fileId()));
        for (String language : WorkbookRequest.LANGUAGES) {
            hdfs.delete(WorkbookRequest.path(file, language));
        }
        hdfs.delete(Layout.sample(file));
        hdfs.delete(AuditLayout.path(file.dataset(), AuditLayout.finding(file)));
        hdfs.delete(AuditLayout.path(file.dataset(), AuditLayout.failure(file)));
        List<LedgerEntry> entries = hdfs.ledger().entries(unit).orElse(List.of()).stream()
                .map(entry -> entry.file().key().equals(file.key()) ? entry.erased() : entry)
                .map(entry -> entry.withLengths(lengths))
                .toList();
        hdfs.write(Layout.ledger(unit), Ledger.lines(entries));
    }
}
