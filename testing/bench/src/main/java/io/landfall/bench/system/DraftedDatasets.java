package io.landfall.bench.system;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * Gives each pass a new dataset whose files are read and compared as under a drafted contract. In a used one, the files of a pass would
 * be recognised as copies, and not be read.
 */
final class DraftedDatasets {
    private static final String UNCOMPARED = "{property: landfall.duplicates, value: store}";
    private static final String SERIES = "{property: landfall.series, value: additions}";
    private static final String PROPERTIES = "\ncustomProperties:\n";

    private final Path declared;
    private final ApplyContracts contracts;
    private int count;

    /** Takes columns, rules and SQL from the contracts in a folder. */
    DraftedDatasets(Path declared, ContractFiles hdfs) {
        this.declared = declared;
        this.contracts = new ApplyContracts(hdfs, Clock.systemUTC());
    }

    /** Puts a copy of a dataset's contract into force, and returns its id. */
    String copyOf(String dataset) throws IOException {
        String id = dataset + "-" + ++count;
        byte[] original = ContractReader.documents(declared).stream()
                .filter(document -> document.name().endsWith(dataset + ContractReader.SUFFIX))
                .filter(document -> ContractReader.read(document.name(), document.content())
                        .dataset()
                        .equals(dataset))
                .findFirst()
                .orElseThrow()
                .content();
        byte[] copy = drafted(new String(original, StandardCharsets.UTF_8), id).getBytes(StandardCharsets.UTF_8);
        contracts.apply(List.of(new ContractReader.Document(id + ContractReader.SUFFIX, copy)), "bench");
        return id;
    }

    static String drafted(String contract, String id) {
        String text = contract.replaceFirst("(?m)^id: .*", "id: " + id).replace(UNCOMPARED, SERIES);
        return text.contains("landfall.reading")
                ? text
                : text.replace(PROPERTIES, PROPERTIES + "  - {property: landfall.reading, value: ask}\n");
    }
}
