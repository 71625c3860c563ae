package io.landfall.job;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ledger as it lies on HDFS, read without the job's code and without remembering anything. */
final class ReadLedger {
    private ReadLedger() {}

    /** The entry of a generation, alone or among others, if there is one. */
    static Optional<LedgerEntry> entry(LedgerFiles files, FileRef file) throws IOException {
        Optional<List<LedgerEntry>> alone = new Ledger(files).entries(UnitRef.of(file));
        return alone.isPresent()
                ? alone.get().stream().findFirst()
                : together(files, file.dataset()).stream()
                        .filter(entry -> entry.file().key().equals(file.key()))
                        .findFirst();
    }

    /** All entries of a dataset. */
    static List<LedgerEntry> all(LedgerFiles files, String dataset) throws IOException {
        List<LedgerEntry> entries = together(files, dataset);
        entries.addAll(entries(files, dataset, Layout.ledger(dataset)));
        return entries;
    }

    /** Entries of units of many files. */
    private static List<LedgerEntry> together(LedgerFiles files, String dataset) throws IOException {
        return entries(files, dataset, Layout.ledgerOfMany(dataset));
    }

    private static List<LedgerEntry> entries(LedgerFiles files, String dataset, String folder) throws IOException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (String name : files.names(folder)) {
            if (name.endsWith(".jsonl") && !name.startsWith(".")) {
                UnitRef unit = new UnitRef(dataset, name.replace(".jsonl", ""));
                entries.addAll(new Ledger(files).entries(unit).orElseThrow());
            }
        }
        return entries;
    }
}
