package io.landfall.contract.store;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads which contracts are in force, and which were before. */
public final class ContractStore {
    private static final Pattern SET = Pattern.compile("(\\d{8})\\.json");

    private static final int MAX_PARSED = 32;

    /** By their documents. Many parts of a process ask for the same contract, and parsing a wide one costs more than reading it. */
    private static final Map<ByteBuffer, DatasetContract> PARSED = new ConcurrentHashMap<>();

    private final LedgerFiles files;

    public ContractStore(LedgerFiles files) {
        this.files = files;
    }

    /** The set that is in force, if contracts were ever applied. */
    public Optional<ContractSet> current() throws IOException {
        int newest = newest();
        return newest == 0 ? Optional.empty() : Optional.of(set(newest));
    }

    /** Whether contracts were never applied. It loads no JSON library, which would prolong the pause of a redeploy. */
    public boolean isEmpty() throws IOException {
        return newest() == 0;
    }

    private int newest() throws IOException {
        int newest = 0;
        for (String name : files.names(Layout.CONTRACT_SETS)) {
            Matcher set = SET.matcher(name);
            newest = set.matches() ? Math.max(newest, Integer.parseInt(set.group(1))) : newest;
        }
        return newest;
    }

    /** The set that is in force, if it is newer than one that is known. Costs one look if it is not. */
    public Optional<ContractSet> newerThan(int known) throws IOException {
        return files.read(Layout.contractSet(known + 1)).isEmpty() ? Optional.empty() : current();
    }

    /** SHA-256 of each contract in force, by dataset. */
    public Map<String, String> inForce() throws IOException {
        return current().map(ContractSet::contracts).orElse(Map.of());
    }

    /** SHA-256 of a dataset's contract in force, if it has one. */
    public Optional<String> inForce(String dataset) throws IOException {
        return Optional.ofNullable(inForce().get(dataset));
    }

    public Map<String, Deletion> deleted() throws IOException {
        return current().map(ContractSet::deleted).orElse(Map.of());
    }

    /** All sets, the newest first. */
    public List<ContractSet> history() throws IOException {
        List<ContractSet> sets = new ArrayList<>();
        for (int number = current().map(ContractSet::number).orElse(0); number > 0; number--) {
            sets.add(set(number));
        }
        return sets;
    }

    public ContractSet set(int number) throws IOException {
        return Json.read(existing(Layout.contractSet(number)), ContractSet.class);
    }

    public byte[] document(String dataset, String sha256) throws IOException {
        return existing(Layout.contract(dataset, sha256));
    }

    /**
     * A contract that was applied. Its version has a suffix if other rules had the same version before.
     *
     * @throws InvalidContractException if this version of Landfall does not support it
     */
    public DatasetContract contract(String dataset, String sha256) throws IOException {
        DatasetContract declared = parse(dataset, document(dataset, sha256));
        return files.read(Layout.contractVersion(dataset, sha256))
                .map(name -> declared.withVersion(new String(name, StandardCharsets.UTF_8)))
                .orElse(declared);
    }

    private static DatasetContract parse(String dataset, byte[] document) {
        if (PARSED.size() > MAX_PARSED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(
                ByteBuffer.wrap(document.clone()),
                any -> ContractReader.read(dataset + ContractReader.SUFFIX, document));
    }

    /** The same; empty if it was written for another release, which must not prevent its replacement or deletion. */
    public Optional<DatasetContract> readable(String dataset, String sha256) throws IOException {
        try {
            return Optional.of(contract(dataset, sha256));
        } catch (InvalidContractException e) {
            return Optional.empty();
        }
    }

    private byte[] existing(String path) throws IOException {
        return files.read(path).orElseThrow(() -> new FileNotFoundException(path));
    }
}
