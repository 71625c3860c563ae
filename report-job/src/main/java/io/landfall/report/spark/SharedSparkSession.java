package io.landfall.report.spark;

import io.landfall.contract.internal.runtime.Daemons;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.SparkSession;
import org.jspecify.annotations.Nullable;

/** The Spark session of the process, which all reports share. If it has stopped, the next call starts a new one. */
public final class SharedSparkSession implements AutoCloseable {
    private static final String FEW_PARTITIONS = "2";

    private final String master;
    private final int uiPort;
    private @Nullable SparkConf started;
    private long uses;

    /**
     * Describes the session; it starts with the first call.
     *
     * @param master {@code local[n]} or {@code spark://host:port}; a master from spark-submit takes precedence
     * @param uiPort port of the web UI; 0 for none
     */
    public SharedSparkSession(String master, int uiPort) {
        this.master = master;
        this.uiPort = uiPort;
    }

    private SparkConf configuration() {
        SparkConf given = new SparkConf();
        String effective = given.get("spark.master", master);
        SparkConf configuration = effective.startsWith("local") ? new LoopbackSparkConf(given) : given;
        configuration.setMaster(effective);
        configuration.setIfMissing("spark.app.name", "Landfall report");
        configuration.setIfMissing("spark.ui.enabled", Boolean.toString(uiPort > 0));
        configuration.setIfMissing("spark.ui.port", Integer.toString(uiPort));
        // Its page ends jobs with GET, which any other page in the same browser can send.
        configuration.setIfMissing("spark.ui.killEnabled", "false");
        configuration.setIfMissing("spark.ui.showConsoleProgress", "false");
        // Spark's temporary files contain rows. They are removed when their report is garbage-collected.
        configuration.setIfMissing("spark.cleaner.periodicGC.interval", "10min");
        configuration.setIfMissing("spark.ui.retainedJobs", "100");
        configuration.setIfMissing("spark.ui.retainedStages", "100");
        configuration.setIfMissing("spark.sql.ui.retainedExecutions", "50");
        // One report has more generated classes than the 100 that Spark keeps.
        configuration.setIfMissing("spark.sql.codegen.cache.maxEntries", "1000");
        configuration.setIfMissing("spark.sql.shuffle.partitions", FEW_PARTITIONS);
        // It takes a stack trace for each column expression, only to name our line in an error.
        configuration.setIfMissing("spark.sql.dataFrameQueryContext.enabled", "false");
        // Each sort, join and aggregation clears a page of its own, by default of 16 MB. A task may have 8,192 pages.
        if (effective.startsWith("local")) {
            configuration.setIfMissing("spark.buffer.pageSize", "1m");
        }
        // Otherwise Spark makes this folder wherever a person calls it.
        configuration.setIfMissing(
                "spark.sql.warehouse.dir",
                Path.of(System.getProperty("java.io.tmpdir"), "spark-warehouse")
                        .toUri()
                        .toString());
        configuration.set("spark.sql.session.timeZone", "UTC");
        configuration.set("spark.sql.datetime.java8API.enabled", "true");
        configuration.set("spark.sql.timeType.enabled", "true"); // without it, Spark refuses every part that has one
        return configuration;
    }

    /**
     * Returns the session. The context is created first, because the builder would copy {@link LoopbackSparkConf} into
     * a plain SparkConf.
     */
    public synchronized SparkSession session() {
        uses++;
        return start();
    }

    /** Returns the session without counting a use. */
    public synchronized SparkSession start() {
        SparkConf configuration = started == null ? configuration() : started;
        started = configuration;
        if (!isRunning()) {
            // The session needs Scala's reflection, whose start takes as long as that of the context.
            Daemons.start("reflection", () -> scala.reflect.runtime.package$.MODULE$.universe());
            SparkContext.getOrCreate(configuration);
        }
        SparkSession session = SparkSession.builder().config(configuration).getOrCreate();
        // Another thread may have started it. Without an active session, this one would get Spark's defaults for dates
        // and the zone.
        SparkSession.setActiveSession(session);
        return session;
    }

    /** Whether Spark's classes are in memory, where they stay until the process ends. */
    public synchronized boolean isLoaded() {
        return started != null;
    }

    /** A file system, for which Spark need not start. */
    public synchronized FileSystem files(URI root) throws IOException {
        return FileSystem.get(root, isLoaded() ? start().sparkContext().hadoopConfiguration() : new Configuration());
    }

    /** How often the session was asked for. */
    public synchronized long uses() {
        return uses;
    }

    /** Whether a session is running. */
    public synchronized boolean isRunning() {
        return SparkSession.getDefaultSession()
                .exists(session -> !session.sparkContext().isStopped());
    }

    @Override
    public synchronized void close() {
        if (isRunning()) {
            SparkSession.getDefaultSession().get().stop();
        }
    }
}
