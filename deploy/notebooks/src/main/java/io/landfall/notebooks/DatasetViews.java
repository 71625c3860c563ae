package io.landfall.notebooks;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.MarkedRows;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.FollowedDataset;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.ledger.SourceFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A view of the current rows of each dataset, for all who are connected. It is made anew when its history or contract has changed. */
final class DatasetViews {
    private static final Logger LOG = LoggerFactory.getLogger(DatasetViews.class);

    private final SparkSession spark;
    private final Path root;
    private final HadoopFiles files;
    private final Map<String, FollowedDataset> followed = new HashMap<>();

    /** The hash of the contract, for each dataset whose view is up to date. */
    private final Map<String, String> shown = new HashMap<>();

    /** Reads below a root, such as {@code hdfs://host:port/landfall}. */
    DatasetViews(SparkSession spark, Path root) throws IOException {
        this.spark = spark;
        this.root = root;
        this.files = new HadoopFiles(root.getFileSystem(spark.sparkContext().hadoopConfiguration()), root);
    }

    /** Brings the views up to date. A dataset that can't be read keeps its view. */
    void refresh() throws IOException {
        Set<String> deleted = new ContractStore(files).deleted().keySet();
        for (String dataset : deleted) {
            shown.remove(dataset);
            if (followed.remove(dataset) != null) {
                spark.catalog().dropGlobalTempView(dataset.replace('-', '_'));
            }
        }
        for (String dataset : files.names(Layout.LEDGER)) {
            if (deleted.contains(dataset)) {
                continue;
            }
            if (!dataset.equals(Layout.NO_DATASET) && !dataset.equals(Layout.PROBE)) {
                refresh(dataset);
            }
        }
    }

    private void refresh(String dataset) throws IOException {
        String view = dataset.replace('-', '_');
        try {
            FollowedDataset history = followed.computeIfAbsent(dataset, name -> new FollowedDataset(files, name));
            if (history.hasNews()) {
                shown.remove(dataset);
            }
            ContractStore store = new ContractStore(files);
            Optional<String> sha256 = contractOf(dataset, store);
            if (sha256.isPresent() && !sha256.get().equals(shown.get(dataset))) {
                DatasetContract contract = store.contract(dataset, sha256.get());
                DatasetFiles current = history.all(contract);
                MarkedRows.of(CuratedRows.read(spark, root, SourceFile.entries(current.withRows())), current, contract)
                        .current()
                        .createOrReplaceGlobalTempView(view);
                shown.put(dataset, sha256.get());
                LOG.info("{} has the rows of {} files", view, current.withRows().size());
            }
        } catch (RuntimeException e) { // Spark throws many kinds
            LOG.warn(
                    "{} stays as it is: {}; if the type of a column has changed, ./landfall reprocess {} --older-contracts"
                            + " helps",
                    view,
                    e.getMessage(),
                    dataset);
        }
    }

    /** The one in force; of a dataset that was removed, its last one. */
    private static Optional<String> contractOf(String dataset, ContractStore store) throws IOException {
        Optional<String> inForce = store.inForce(dataset);
        return inForce.isPresent()
                ? inForce
                : store.history().stream()
                        .flatMap(set -> Stream.ofNullable(set.contracts().get(dataset)))
                        .findFirst();
    }
}
