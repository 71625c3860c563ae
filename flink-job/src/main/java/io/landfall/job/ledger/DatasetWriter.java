package io.landfall.job.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.form.CheckedForms;
import io.landfall.job.ledger.log.ChangeLog;
import io.landfall.job.ledger.log.Unadopted;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a process keeps of one dataset between commits: its state with all ledger entries adopted, and its contract. */
final class DatasetWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DatasetWriter.class);

    private final Hdfs hdfs;
    private final String dataset;
    private final PinnedContracts contracts;
    private final Set<String> unreadable = new HashSet<>();
    private Optional<ContractSet> applied = Optional.empty();
    private String lastPinned = "";
    private @Nullable ChangeLog log;
    private @Nullable Comparing comparing;
    private @Nullable CheckedForms forms;
    private volatile boolean mayHaveUnadopted = true;
    private volatile boolean hasChecks;

    DatasetWriter(Hdfs hdfs, String dataset) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.contracts = new PinnedContracts(hdfs);
    }

    void expectUnadopted() {
        mayHaveUnadopted = true;
    }

    void release() {
        log = null;
        comparing = null;
        forms = null;
        mayHaveUnadopted = true;
    }

    /** Names the contract of a file, which decides if the dataset has no other. */
    void pinned(String contract) {
        lastPinned = contract.isEmpty() ? lastPinned : contract;
    }

    ChangeLog log() throws IOException {
        if (log == null) {
            log = new ChangeLog(hdfs, dataset, change -> {
                if (comparing != null) {
                    comparing.rows().know(change.versions());
                }
            });
        }
        return log;
    }

    DatasetState refresh() throws IOException {
        log().refresh();
        while (mayHaveUnadopted) {
            if (!new Recovery(hdfs, dataset, this).run()) {
                continue;
            }
            Unadopted found = Unadopted.find(hdfs, dataset, log());
            found.entries().forEach(entry -> pinned(entry.contractSha256()));
            if (found.isEmpty() || adopt(found, Map.of())) {
                log().sealedOtherwise().clear();
                log().removeUnused();
                mayHaveUnadopted = false;
            }
        }
        return log().state();
    }

    /** Commits entries with the meaning that earlier releases gave them; see {@link ChangeLog#append}. */
    boolean adopt(Unadopted entries, Map<String, List<LedgerEntry>> units) throws IOException {
        return amend(under -> entries.foldInto(log().state(), under, List.copyOf(units.keySet())), units);
    }

    /** Makes the change of an {@code Amendment}. */
    interface Amending {
        Change under(Comparing comparing) throws IOException;
    }

    /** Commits a change that alters the state while it is made. */
    boolean amend(Amending amending, Map<String, List<LedgerEntry>> units) throws IOException {
        Comparing under = comparing();
        boolean isCommitted = false;
        try {
            isCommitted = log().append(amending.under(under).withUnits(List.copyOf(units.keySet())), units);
            return isCommitted;
        } finally {
            if (!isCommitted) { // the state has entries that no change has
                log = null;
                comparing = null;
            }
        }
    }

    /** Under the contract in force, or else the last one. Call it after a refresh, so that it is not older than the state's. */
    Comparing comparing() throws IOException {
        Optional<ContractSet> known = applied;
        applied = new ContractStore(hdfs)
                .newerThan(known.map(ContractSet::number).orElse(0))
                .or(() -> known);
        for (String hash : List.of(
                applied.map(set -> set.contracts().get(dataset)).orElse(""),
                log().state().contract(),
                lastPinned)) {
            Optional<DatasetContract> contract = contract(hash);
            if (contract.isPresent()) {
                if (comparing == null || !comparing.contract().sha256().equals(hash)) {
                    comparing = Comparing.under(contract.get(), hdfs, log().state());
                    forms = new CheckedForms(hdfs, contract.get(), comparing.rows());
                    hasChecks = forms.hasChecks();
                }
                return comparing;
            }
        }
        throw new FileNotFoundException("a readable contract of " + dataset);
    }

    /** Under the contract that {@link #comparing} has just found. */
    CheckedForms forms() {
        return Objects.requireNonNull(forms);
    }

    /** What {@link #comparing} found last. */
    Comparing lastComparing() throws IOException {
        return comparing == null ? comparing() : comparing;
    }

    /** Whether the contract that {@link #comparing} found has a fixed form or a year to date. Needs no lock. */
    boolean hasChecks() {
        return hasChecks;
    }

    /** Who applied the contract that {@link #comparing} found. */
    String appliedBy() {
        return applied.map(ContractSet::by).orElse("");
    }

    /** The steps that bring the state under a contract; none if that compares as the state's does. */
    List<Step> stepsTo(Comparing under) throws IOException {
        DatasetState state = log().state();
        return under.stepsFrom(contract(state.contract()), hdfs, state);
    }

    private Optional<DatasetContract> contract(String hash) throws IOException {
        try {
            return hash.isEmpty() ? Optional.empty() : Optional.of(contracts.of(dataset, hash));
        } catch (InvalidContractException | FileNotFoundException e) {
            if (unreadable.add(hash)) {
                LOG.warn(
                        "a contract of {} can't be read, so its files are compared under another: {}",
                        dataset,
                        e.getMessage());
            }
            return Optional.empty();
        }
    }
}
