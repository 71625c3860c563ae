package io.landfall.report;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.ledger.Contracts;
import io.landfall.report.ledger.ContractsInForce;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All contracts of a folder are in force, as they are now. */
public final class ContractFolder implements Contracts {
    private static final String ENDING = ".odcs.yaml";

    private final Path folder;

    /** Uses files named {@code <dataset>.odcs.yaml}. */
    public ContractFolder(Path folder) {
        this.folder = folder;
    }

    @Override
    public DatasetContract of(String dataset) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        Map<String, String> contracts = new HashMap<>();
        try (Stream<Path> found = Files.list(folder)) {
            for (Path file :
                    found.filter(path -> path.toString().endsWith(ENDING)).toList()) {
                String name = String.valueOf(file.getFileName()).replace(ENDING, "");
                contracts.put(name, "sha");
                files.put(Layout.contract(name, "sha"), ContractReader.complete(file));
            }
        }
        ContractSet set = new ContractSet(1, Instant.EPOCH, "test", List.of(), contracts, Optional.empty());
        files.put(Layout.contractSet(1), Json.bytes(set));
        return new ContractsInForce(new ContractStore(new InMemory(files))).of(dataset);
    }

    private record InMemory(Map<String, byte[]> files) implements LedgerFiles {
        @Override
        public List<String> names(String below) {
            return files.keySet().stream()
                    .filter(path -> path.startsWith(below + "/"))
                    .map(path -> path.substring(below.length() + 1))
                    .toList();
        }

        @Override
        public Optional<byte[]> read(String path) {
            return Optional.ofNullable(files.get(path));
        }
    }
}
