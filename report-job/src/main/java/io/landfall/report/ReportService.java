package io.landfall.report;

import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.liveness.Heartbeat;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.store.ContractStore;
import io.landfall.report.font.Typeface;
import io.landfall.report.job.ReportJob;
import io.landfall.report.ledger.Contracts;
import io.landfall.report.ledger.ContractsInForce;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.outbox.Outbox;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.service.KafkaReportService;
import io.landfall.report.spark.SharedSparkSession;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Entry point of the report service. It creates a report for each sealed file whose contract declares one, and for any
 * period on command. The exit code is 2 if settings are invalid.
 */
public final class ReportService {
    private static final Logger LOG = LoggerFactory.getLogger(ReportService.class);
    private static final int WRONG_SETTINGS = 2;
    private static final int PATIENCE_SECONDS = 20;

    /** Parses its files when it is first used, which takes longer than reading a contract. */
    private static final Configuration HADOOP = new Configuration();

    private ReportService() {}

    /** Runs until the process is asked to end. */
    public static void main(String[] arguments) throws IOException {
        try {
            Settings settings = Settings.of(System.getenv());
            Heartbeat.start(List.of(Thread.currentThread()));
            run(settings);
        } catch (InvalidSettingsException e) {
            System.err.println(e.getMessage());
            System.exit(WRONG_SETTINGS);
        }
    }

    private static void run(Settings settings) throws IOException {
        Typeface.install();
        SharedSparkSession spark = spark(settings);
        Contracts contracts = contracts(settings);
        ReportJob job = job(settings, spark, contracts);
        KafkaReportService service = new KafkaReportService(
                settings.text(Setting.KAFKA),
                job,
                new SaveForms(
                        spark,
                        settings.uri(Setting.HDFS),
                        contracts,
                        settings.path(Setting.REPORTS),
                        Clock.systemUTC()),
                new CommandReceipts(settings.uri(Setting.HDFS), HADOOP),
                contracts,
                Clock.systemUTC());
        CountDownLatch ended = new CountDownLatch(1);
        long start = System.nanoTime();
        try (spark;
                job) {
            WarmUpReport warmUp = new WarmUpReport(spark, settings.uri(Setting.HDFS), settings.path(Setting.REPORTS));
            Optional<RestMarks> marks = RestMarks.ofThisProcess();
            if (marks.filter(RestMarks::isResting).isEmpty()) {
                warmUp.startSpark();
                startUpgradeNotes(settings.uri(Setting.HDFS));
            }
            Runnable wake = () -> {
                if (!spark.isLoaded()) {
                    HeapReserve.make();
                    warmUp.startSpark();
                }
                WarmUpReport.startDocuments(job.printer());
            };
            marks.ifPresent(new SparkAtRest(spark, service, wake, contracts, settings.text(Setting.KAFKA))::start);
            // After Spark's start, so that a stop does not wait for it.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(service, ended), "stop"));
            if (LibreOffice.installed().isEmpty()) {
                LOG.warn("reports have no PDF: {}", LibreOffice.REMEDY);
            }
            LOG.info(
                    "ready after {} ms: Kafka {}, HDFS {}, Spark {}, outbox {}",
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
                    settings.text(Setting.KAFKA),
                    settings.uri(Setting.HDFS),
                    settings.text(Setting.SPARK_MASTER),
                    settings.path(Setting.OUTBOX));
            BetweenReports between = new BetweenReports(spark::uses, warmUp::run, System::gc, Clock.systemUTC());
            CompletableFuture.delayedExecutor(BetweenReports.WARM_UP_DELAY.toSeconds(), TimeUnit.SECONDS)
                    .execute(service::idleAgain);
            service.run(() -> {
                if (spark.isLoaded()) {
                    between.run();
                }
            });
        } finally {
            ended.countDown();
        }
    }

    private static void startUpgradeNotes(URI root) {
        UpgradeNotes.start(
                "report",
                () -> new HadoopFiles(FileSystem.get(root, HADOOP), new Path(root + "/")),
                path -> FileSystem.get(root, HADOOP)
                        .create(new Path(root + "/" + path))
                        .close());
    }

    static SharedSparkSession spark(Settings settings) {
        return new SharedSparkSession(settings.text(Setting.SPARK_MASTER), settings.count(Setting.SPARK_UI_PORT));
    }

    /** HDFS is first asked when a report needs a contract. */
    static Contracts contracts(Settings settings) {
        return dataset -> contractsInForce(settings).of(dataset);
    }

    static ContractsInForce contractsInForce(Settings settings) throws IOException {
        URI root = settings.uri(Setting.HDFS);
        FileSystem files = FileSystem.get(root, HADOOP);
        return new ContractsInForce(new ContractStore(new HadoopFiles(files, new Path(root))));
    }

    static ReportJob job(Settings settings, SharedSparkSession spark, Contracts contracts) {
        return new ReportJob(
                spark,
                settings.uri(Setting.HDFS),
                contracts,
                settings.path(Setting.REPORTS),
                settings.text(Setting.LANGUAGE),
                new Outbox(settings.path(Setting.OUTBOX)),
                LibreOffice::installed,
                settings.duration(Setting.REPORT_TIME),
                Clock.systemUTC());
    }

    private static void stop(KafkaReportService service, CountDownLatch ended) {
        service.close();
        try {
            if (!ended.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("a report is still being made after {} s; it will be made again", PATIENCE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
