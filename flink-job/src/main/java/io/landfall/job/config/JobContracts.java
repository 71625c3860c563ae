package io.landfall.job.config;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.Serializable;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contracts that are in force now. Each operator has a copy, which looks for newer contracts on HDFS at most once a
 * second, and only when it is asked.
 */
public final class JobContracts implements Serializable {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(JobContracts.class);
    private static final long LOOK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FilesOpener files;
    private transient @Nullable LedgerFiles opened;
    private transient @Nullable ContractSet newest;
    private transient @Nullable Set<String> full;
    private transient @Nullable InForce known;
    private transient long looked;

    public JobContracts(FilesOpener files) {
        this.files = files;
    }

    /** Connects to HDFS where an operator runs. */
    @FunctionalInterface
    public interface FilesOpener extends Serializable {
        /** The files below Landfall's root. */
        LedgerFiles open() throws IOException;
    }

    /**
     * The contracts of one moment.
     *
     * @param number of their {@link ContractSet}; 0 before the first
     * @param full datasets that take all space that their contracts allow
     */
    public record InForce(int number, Map<String, DatasetContract> byDataset, Set<String> full) {
        public InForce {
            byDataset = Collections.unmodifiableMap(new TreeMap<>(byDataset));
            full = Set.copyOf(full);
        }
    }

    /** All contracts that are in force; the same object as long as nothing changes. */
    public synchronized InForce now() throws IOException {
        ContractStore store = look();
        InForce now = known == null ? new InForce(0, Map.of(), Set.of()) : known;
        if (newest != null && newest.number() != now.number()) {
            now = read(store, newest, now);
        }
        known = full == null || now.full().equals(full) ? now : new InForce(now.number(), now.byDataset(), full);
        return known;
    }

    /** Like {@link #now}, but always asks HDFS, so that the answer is not older than what another operator has acted on. */
    public synchronized InForce latest() throws IOException {
        full = null;
        return now();
    }

    /** Looks which contracts are in force, without parsing them: most operators need only their names to start. */
    private ContractStore look() throws IOException {
        if (opened == null) {
            opened = files.open();
        }
        ContractStore store = new ContractStore(opened);
        if (full == null || System.nanoTime() - looked > LOOK_AGAIN_NANOS) {
            newest = store.newerThan(newest == null ? 0 : newest.number()).orElse(newest);
            full = Set.copyOf(opened.names(Layout.FULL));
            looked = System.nanoTime();
        }
        return store;
    }

    private static InForce read(ContractStore store, ContractSet set, InForce before) throws IOException {
        Map<String, DatasetContract> contracts = new TreeMap<>();
        for (Map.Entry<String, String> each : set.contracts().entrySet()) {
            DatasetContract old = before.byDataset().get(each.getKey());
            if (old != null && old.sha256().equals(each.getValue())) {
                contracts.put(each.getKey(), old);
                continue;
            }
            try {
                contracts.put(each.getKey(), store.contract(each.getKey(), each.getValue()));
            } catch (InvalidContractException | FileNotFoundException e) {
                LOG.error(
                        "the contract of {} can't be read, so its files wait; apply a correct one: {}",
                        each.getKey(),
                        e.getMessage());
            }
        }
        return new InForce(set.number(), contracts, before.full());
    }

    /** Names of all datasets that have a contract; the last ones known while HDFS is away. */
    public synchronized Set<String> datasets() {
        try {
            look();
        } catch (IOException e) {
            LOG.warn("can't look for new contracts: {}", e.toString());
        }
        return newest == null ? Set.of() : newest.contracts().keySet();
    }

    public synchronized Map<String, Deletion> deleted() throws IOException {
        look();
        return newest == null ? Map.of() : newest.deleted();
    }

    /** The name of a dataset's folder in the inbox, by its newest contract. */
    public String folderOf(String dataset) throws IOException {
        DatasetContract contract = now().byDataset().get(dataset);
        contract = contract == null ? latest().byDataset().get(dataset) : contract;
        return contract == null ? dataset : contract.folder();
    }

    public Optional<DatasetContract> of(String dataset) throws IOException {
        return Optional.ofNullable(now().byDataset().get(dataset));
    }
}
