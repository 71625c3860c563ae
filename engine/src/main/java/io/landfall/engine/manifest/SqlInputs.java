package io.landfall.engine.manifest;

import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.engine.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the SQL of a contract works with, beside the rows of a file. It is written down when the file lands, so that doing the
 * work again gives the same.
 *
 * @param engine version of the SQL engine
 * @param others files of other datasets whose rows the SQL reads, in the order of {@link CurrentRows#files()}
 * @param sameKeys the rules of those datasets that have one row for each key; missing in manifests of 1.0
 */
public record SqlInputs(String engine, List<OtherFile> others, Optional<Map<String, SameKey>> sameKeys) {
    /** The engine of this version of Landfall. */
    public static final String ENGINE = "DuckDB v2.0.0";

    private static final Logger LOG = LoggerFactory.getLogger(SqlInputs.class);

    /** Copies the collections. */
    public SqlInputs {
        others = List.copyOf(others);
        sameKeys = sameKeys.map(Map::copyOf);
    }

    /**
     * A file whose rows counted at that time.
     *
     * @param key file id and generation
     * @param parts paths of the parts that hold its rows
     */
    public record OtherFile(String dataset, String key, List<String> parts) {
        /** Copies the list. */
        public OtherFile {
            parts = List.copyOf(parts);
        }
    }

    /** What it would work with now. */
    public static SqlInputs now(ContractSql sql, Hdfs hdfs) throws IOException {
        List<OtherFile> others = new ArrayList<>();
        Map<String, SameKey> sameKeys = new HashMap<>();
        for (String dataset : sql.datasets()) {
            CurrentRows current = current(dataset, hdfs);
            current.sameKey().ifPresent(rule -> sameKeys.put(dataset, rule));
            for (LedgerEntry entry : current.files()) {
                List<String> parts =
                        entry.parts(Part.Kind.CURATED).stream().map(Part::path).toList();
                others.add(new OtherFile(dataset, entry.file().key(), parts));
            }
        }
        return new SqlInputs(ENGINE, others, Optional.of(sameKeys));
    }

    /** Without its contract, the current rows of a dataset are unknown. That fails the file, and not the job. */
    private static CurrentRows current(String dataset, Hdfs hdfs) throws IOException {
        try {
            return CurrentRows.of(hdfs, dataset);
        } catch (InvalidContractException e) {
            LOG.warn("the contract of {} is not supported, so SQL can't read its rows", dataset, e);
            return new CurrentRows(List.of(), Optional.empty());
        }
    }
}
