package io.landfall.rows.manifest;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the SQL of a contract works with, beside the rows of a file. It is written down when the file lands, so that doing the
 * work again gives the same.
 *
 * @param engine version of the SQL engine
 * @param others files of other datasets whose rows the SQL reads, by {@link FileOrder}
 * @param sameKeys the rules of those datasets that have one row for each key and no history yet; missing in manifests of 1.0
 * @param contracts hashes of the contracts that name the columns of the datasets in which formulas look values up
 * @param standstills how the channels of a recording with limits stood still in its last runs
 */
public record SqlInputs(
        String engine,
        List<OtherFile> others,
        Optional<Map<String, SameKey>> sameKeys,
        Optional<Map<String, String>> contracts,
        Optional<Map<String, UsualStandstill>> standstills) {
    /** The engine of this version of Landfall. */
    public static final String ENGINE = "DuckDB v2.0.1";

    private static final Logger LOG = LoggerFactory.getLogger(SqlInputs.class);

    public SqlInputs {
        others = List.copyOf(others);
        sameKeys = sameKeys.map(Map::copyOf);
        contracts = contracts.map(Map::copyOf);
        standstills = standstills.map(Map::copyOf);
    }

    /**
     * A file whose rows counted at that time.
     *
     * @param key file id and generation
     * @param parts paths of the parts that hold its rows
     * @param ended those of its rows that did not count, if there were any
     */
    public record OtherFile(String dataset, String key, List<String> parts, Optional<RowSet> ended) {
        public OtherFile {
            parts = List.copyOf(parts);
        }
    }

    /** What it would work with now. */
    public static SqlInputs now(ContractSql sql, Hdfs hdfs) throws IOException {
        List<OtherFile> others = new ArrayList<>();
        Map<String, SameKey> sameKeys = new HashMap<>();
        for (String dataset : sql.datasets()) {
            try {
                History history = History.read(hdfs, dataset);
                if (history.state().number() == 0) {
                    sameKey(dataset, hdfs).ifPresent(rule -> sameKeys.put(dataset, rule));
                }
                others.addAll(counting(dataset, history));
            } catch (InvalidContractException e) {
                // Its current rows are unknown. That fails the file, and not the job.
                LOG.warn("the contract of {} is not supported, so SQL can't read its rows", dataset, e);
            }
        }
        Map<String, String> contracts = new HashMap<>();
        if (!sql.evaluation().datasets().isEmpty()) {
            new ContractStore(hdfs).current().ifPresent(set -> contracts.putAll(set.contracts()));
            contracts.keySet().retainAll(others.stream().map(OtherFile::dataset).toList());
        }
        return new SqlInputs(
                ENGINE,
                others,
                Optional.of(sameKeys),
                Optional.of(contracts).filter(any -> !any.isEmpty()),
                Optional.empty());
    }

    public SqlInputs withStandstills(Map<String, UsualStandstill> usual) {
        return new SqlInputs(engine, others, sameKeys, contracts, Optional.of(usual));
    }

    public Map<String, DatasetContract> lookedUp(Hdfs hdfs) throws IOException {
        Map<String, DatasetContract> read = new HashMap<>();
        for (Map.Entry<String, String> pinned : contracts.orElse(Map.of()).entrySet()) {
            read.put(pinned.getKey(), new ContractStore(hdfs).contract(pinned.getKey(), pinned.getValue()));
        }
        return read;
    }

    private static List<OtherFile> counting(String dataset, History history) throws IOException {
        List<Version> versions = history.state().counting();
        Map<String, ? extends FileParts> entries = history.entries(versions);
        return versions.stream()
                .sorted(Comparator.comparing(version -> new FileOrder(version.modified(), version.name())))
                .map(version -> new OtherFile(
                        dataset,
                        version.stored().file().key(),
                        Objects.requireNonNull(entries.get(version.id())).parts(Part.Kind.CURATED).stream()
                                .map(Part::path)
                                .toList(),
                        Optional.of(history.state().ended(version.id())).filter(rows -> !rows.isEmpty())))
                .toList();
    }

    private static Optional<SameKey> sameKey(String dataset, Hdfs hdfs) throws IOException {
        ContractStore contracts = new ContractStore(hdfs);
        Optional<String> sha256 = contracts.inForce(dataset);
        return sha256.isPresent()
                ? contracts.contract(dataset, sha256.get()).arrival().publish().sameKey()
                : Optional.empty();
    }
}
