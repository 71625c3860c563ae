package io.landfall.notebooks;

import io.landfall.report.spark.SharedSparkSession;
import java.io.IOException;
import java.time.Duration;
import org.apache.hadoop.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code ./landfall notebooks}: Spark for notebooks, until Ctrl-C. */
public final class NotebooksMain {
    /** The schema of the views, as in PostgreSQL. */
    static final String SCHEMA = "landfall";

    private static final Logger LOG = LoggerFactory.getLogger(NotebooksMain.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(15);

    private NotebooksMain() {}

    /** Takes the HDFS root and the port to listen at. */
    @SuppressWarnings("SystemOut") // the one clear line for the person who started it
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path root = new Path(arguments[0]);
        try (SharedSparkSession spark = start(arguments[1])) {
            DatasetViews rows = new DatasetViews(spark.session(), root);
            rows.refresh();
            System.out.println("Spark answers at sc://127.0.0.1:" + arguments[1] + "; Ctrl-C ends it");
            while (true) {
                Thread.sleep(BETWEEN_LOOKS.toMillis());
                try {
                    rows.refresh();
                } catch (IOException e) {
                    LOG.warn("HDFS does not answer: {}", e.toString());
                }
            }
        }
    }

    /** Starts Spark with its server, on loopback only, since those who reach it can run programs here. */
    static SharedSparkSession start(String port) {
        System.setProperty("spark.app.name", "Landfall notebooks");
        System.setProperty("spark.plugins", "org.apache.spark.sql.connect.SparkConnectPlugin");
        System.setProperty("spark.connect.grpc.binding.address", "127.0.0.1");
        System.setProperty("spark.connect.grpc.binding.port", port);
        System.setProperty("spark.sql.globalTempDatabase", SCHEMA);
        return new SharedSparkSession("local[*]", 0);
    }
}
