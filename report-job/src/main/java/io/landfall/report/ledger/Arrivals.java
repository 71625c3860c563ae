package io.landfall.report.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.schedule.ArrivedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** When files arrived, by the ledger. */
public final class Arrivals {

    private Arrivals() {}

    /** Of the files with rows and their older generations, and of those that later files of a series have displaced. */
    public static List<ArrivedFile> of(Ledger ledger, DatasetFiles dataset) throws IOException {
        List<SourceFile> files = dataset.withRows();
        List<ArrivedFile> arrivals = new ArrayList<>();
        dataset.displaced()
                .forEach(version -> arrivals.add(
                        new ArrivedFile(version.name(), version.stored().sealedAt())));
        Set<String> seen =
                files.stream().map(file -> file.entry().file().key()).collect(Collectors.toCollection(HashSet::new));
        for (SourceFile source : files) {
            arrivals.add(arrival(source.name(), source.entry()));
            FileRef file = source.entry().file();
            for (int older = file.generation() - 1; older > 0 && seen.add(file.fileId() + "-g" + older); older--) {
                List<LedgerEntry> before = ledger.entries(new UnitRef(file.dataset(), file.fileId() + "-g" + older))
                        .orElse(List.of());
                before.stream()
                        .filter(one -> one.status() == LedgerEntry.Status.SEALED)
                        .forEach(one -> arrivals.add(arrival(file.name(), one)));
                if (before.isEmpty()) { // it came with many others; that it came in time does it no harm
                    arrivals.add(new ArrivedFile(file.name(), Instant.EPOCH));
                }
            }
        }
        return arrivals;
    }

    private static ArrivedFile arrival(String name, LedgerEntry entry) {
        return new ArrivedFile(name, entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.sealedAt()));
    }
}
