package io.landfall.notebooks;

import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.layout.Layout;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.MarkedRows;
import io.landfall.report.ledger.HadoopFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SparkSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A view of the current rows of each dataset, for all who are connected. It is made anew when the ledger or the key has changed. */
final class DatasetViews {
    private static final Logger LOG = LoggerFactory.getLogger(DatasetViews.class);

    private final SparkSession spark;
    private final Path root;
    private final HadoopFiles files;
    private final Map<String, CurrentRows> shown = new HashMap<>();

    /** Reads below a root, such as {@code hdfs://host:port/landfall}. */
    DatasetViews(SparkSession spark, Path root) throws IOException {
        this.spark = spark;
        this.root = root;
        this.files = new HadoopFiles(root.getFileSystem(spark.sparkContext().hadoopConfiguration()), root);
    }

    /** Brings the views up to date. A dataset that can't be read keeps its view. */
    void refresh() throws IOException {
        for (String dataset : files.names(Layout.LEDGER)) {
            if (!dataset.equals(Layout.NO_DATASET) && !dataset.equals(Layout.PROBE)) {
                refresh(dataset);
            }
        }
    }

    private void refresh(String dataset) throws IOException {
        String view = dataset.replace('-', '_');
        try {
            CurrentRows current = CurrentRows.of(files, dataset);
            if (!current.equals(shown.get(dataset))) {
                MarkedRows.of(CuratedRows.read(spark, root, current.files()), current)
                        .current()
                        .createOrReplaceGlobalTempView(view);
                shown.put(dataset, current);
                LOG.info("{} has the rows of {} files", view, current.files().size());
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
}
