package io.landfall.report.query;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.spark.FastDays;
import java.util.List;
import java.util.Map;
import org.apache.spark.sql.SparkSession;

/** The Spark session of one report, with settings that suit the size of its input. */
final class QuerySession {
    private static final int BATCH_ROWS = 16_384;
    private static final long FEW_ROWS = 500_000;

    /** Up to here, compiling even single expressions and starting a second task take longer than the rows do. */
    private static final long FEW_VALUES = 100_000;

    /** Few rows are much work if they are wide, since a report reads those of a recording once for each channel. */
    private static final long MANY_VALUES = 5_000_000;

    private static final Map<String, String> FOR_FEW_VALUES = Map.of(
            "spark.sql.codegen.factoryMode", "NO_CODEGEN",
            "spark.sql.subexpressionElimination.enabled", "false",
            "spark.sql.leafNodeDefaultParallelism", "1");

    private QuerySession() {}

    /** A session for a report of these files. It expects few values, until {@link #willRead} finds more. */
    static SparkSession open(SparkSession shared, List<SourceFile> files) {
        SparkSession spark = shared.newSession();
        // With a class loader of its own, each session would compile all generated code again.
        spark.conf().set("spark.sql.artifact.isolation.enabled", false);
        spark.conf().set("spark.sql.ui.explainMode", "simple");
        if (files.stream().mapToLong(file -> file.entry().rows().stored()).sum() < FEW_ROWS) {
            // Compiling the plans of few rows takes longer than running them.
            spark.conf().set("spark.sql.codegen.wholeStage", false);
            spark.conf().set("spark.sql.adaptive.enabled", false);
            spark.conf().set("spark.sql.shuffle.partitions", 1);
        }
        FOR_FEW_VALUES.forEach(spark.conf()::set);
        // The ledger names each file; a job that looks for them would take longer than most queries.
        spark.conf().set("spark.sql.sources.parallelPartitionDiscovery.threshold", Integer.MAX_VALUE);
        // Thousands of small files are no reason for thousands of tasks.
        spark.conf().set("spark.sql.files.openCostInBytes", 0);
        // One task for each core: with three tasks on two cores, one core is idle at the end.
        spark.conf().set("spark.sql.files.maxPartitionBytes", "1g");
        spark.conf().set("spark.sql.parquet.columnarReaderBatchSize", BATCH_ROWS);
        FastDays.in(spark);
        return spark;
    }

    /** Call it for each dataset, since a small report may have a figure of a large one. */
    static void willRead(SparkSession session, DatasetContract contract, List<SourceFile> files) {
        long rows = files.stream()
                .map(file -> file.entry().rows())
                .mapToLong(counts -> counts.stored() + counts.quarantined())
                .sum();
        long values = rows * contract.columns().size();
        if (values > FEW_VALUES) {
            FOR_FEW_VALUES.keySet().forEach(session.conf()::unset);
        }
        if (values > MANY_VALUES) {
            session.conf().unset("spark.sql.codegen.wholeStage");
        }
    }
}
