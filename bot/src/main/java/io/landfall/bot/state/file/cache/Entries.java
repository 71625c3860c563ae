package io.landfall.bot.state.file.cache;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds ledger entries of one dataset during one piece of work. It keeps the last few units of many files. */
final class Entries {
    private static final int MAX_UNITS = 4;

    private final LedgerFiles hdfs;
    private final String dataset;
    private final Map<String, Map<String, LedgerEntry>> units = new LinkedHashMap<>();
    private final Map<String, String> unitOfFirst = new HashMap<>();
    private final Set<String> indexed = new HashSet<>();

    Entries(LedgerFiles hdfs, String dataset) {
        this.hdfs = hdfs;
        this.dataset = dataset;
    }

    Optional<LedgerEntry> find(FileRef file, String unit) throws IOException {
        return Optional.ofNullable(read(unit).get(file.key()));
    }

    /** The entry of a generation whose unit is not known. Only a first generation can share its unit. */
    Optional<LedgerEntry> search(FileRef file) throws IOException {
        Optional<LedgerEntry> alone = find(file, file.key());
        if (alone.isPresent() || file.generation() > 1) {
            return alone;
        }
        if (!unitOfFirst.containsKey(file.key())) {
            for (String name : hdfs.names(Layout.ledgerOfMany(dataset))) {
                String unit = name.replace(".jsonl", "");
                if (UnitRef.isOfMany(unit) && !indexed.contains(unit)) {
                    read(unit).keySet().forEach(key -> unitOfFirst.put(key, unit));
                    indexed.add(unit);
                }
            }
        }
        String unit = unitOfFirst.get(file.key());
        return unit == null ? Optional.empty() : find(file, unit);
    }

    private Map<String, LedgerEntry> read(String unit) throws IOException {
        Map<String, LedgerEntry> entries = units.remove(unit);
        if (entries == null) {
            entries = new Ledger(hdfs)
                    .entries(new UnitRef(dataset, unit)).orElse(List.of()).stream()
                            .collect(Collectors.toMap(
                                    entry -> entry.file().key(), Function.identity(), (one, other) -> other));
        }
        if (entries.size() > 1) {
            units.put(unit, entries);
        }
        if (units.size() > MAX_UNITS) {
            units.remove(units.keySet().iterator().next());
        }
        return entries;
    }
}
