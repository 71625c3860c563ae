package io.landfall.contract.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ledger files in memory, by their paths. */
public record LedgerInMemory(Map<String, byte[]> files) implements LedgerFiles {
    @Override
    public List<String> names(String folder) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1))
                .filter(name -> !name.contains("/"))
                .toList();
    }

    @Override
    public Optional<byte[]> read(String path) {
        return Optional.ofNullable(files.get(path));
    }
}
