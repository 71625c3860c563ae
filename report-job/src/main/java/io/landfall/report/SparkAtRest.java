package io.landfall.report;

import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.Contracts;
import io.landfall.report.service.ArrivingFiles;
import io.landfall.report.service.KafkaReportService;
import io.landfall.report.spark.SharedSparkSession;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Java can't unload Spark. So after a quiet time the service asks its supervisor for a new process, which starts Spark when a file
 * arrives. No report depends on this: each starts Spark if it must, and an interrupted one is made again.
 */
final class SparkAtRest {
    private static final Logger LOG = LoggerFactory.getLogger(SparkAtRest.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final SharedSparkSession spark;
    private final KafkaReportService service;
    private final Runnable wake;
    private final Contracts contracts;
    private final String kafka;

    SparkAtRest(
            SharedSparkSession spark, KafkaReportService service, Runnable wake, Contracts contracts, String kafka) {
        this.spark = spark;
        this.service = service;
        this.wake = wake;
        this.contracts = contracts;
        this.kafka = kafka;
    }

    void start(RestMarks marks) {
        Daemons.start("rest", () -> {
            try {
                run(marks);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void run(RestMarks marks) throws InterruptedException {
        QuietTime quiet = new QuietTime(RestMarks.QUIET);
        while (true) {
            try {
                if (!spark.isLoaded()) {
                    awaitWork(marks);
                }
                if (!quiet.isOver(spark.uses(), service.isBusy(), SteadyTime.now()) || UpgradeNotes.areNeeded()) {
                    marks.clear();
                } else if (!marks.isIdle()) {
                    marks.markIdle();
                }
                Thread.sleep(INTERVAL.toMillis());
            } catch (IOException | RuntimeException e) {
                LOG.warn("can't find out whether Spark is needed; trying again in a minute: {}", e.toString());
                Thread.sleep(RETRY.toMillis());
            }
        }
    }

    private void awaitWork(RestMarks marks) throws IOException {
        LOG.info("Spark rests until a file arrives or a report is asked for");
        try (ArrivingFiles files = new ArrivingFiles(kafka)) {
            while (!spark.isLoaded()) {
                if (files.datasets(INTERVAL).stream().anyMatch(this::hasReports)) {
                    LOG.info("a file has arrived; starting Spark");
                    break;
                }
            }
            wake.run();
            service.idleAgain();
            marks.clear(); // closing the consumer takes a while
        }
    }

    private boolean hasReports(String dataset) {
        try {
            return contracts.of(dataset).report().isPresent();
        } catch (ReportRefusedException | IOException e) {
            LOG.debug("Spark does not start ahead for {}", dataset, e);
            return false;
        }
    }
}
