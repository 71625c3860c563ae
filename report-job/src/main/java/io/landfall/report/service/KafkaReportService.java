package io.landfall.report.service;

import io.landfall.report.job.ReportJob;
import io.landfall.report.ledger.Contracts;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The report service: reads requests and sealed files from Kafka, and publishes the results. */
public final class KafkaReportService implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration ERASURE_INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(KafkaReportService.class);

    private final EventPublisher events;
    private final EventLoop loop;
    private final ReportJob job;
    private final Clock clock;
    private Instant nextErasure = Instant.MIN;

    /** Connects to Kafka. Processing starts with {@link #run}. */
    public KafkaReportService(
            String bootstrapServers,
            ReportJob job,
            FormCommands forms,
            ServedCommands served,
            Contracts contracts,
            Clock clock) {
        this.job = job;
        this.clock = clock;
        this.events = EventPublisher.onKafka(bootstrapServers);
        this.loop = EventLoop.onKafka(
                bootstrapServers,
                new ReportRequestHandler(
                        job::run,
                        job::check,
                        job::remove,
                        job::outdated,
                        forms,
                        served,
                        contracts,
                        events,
                        clock,
                        FIRST_PAUSE));
    }

    /** Processes events until {@link #close}, and runs a task in each pause between them. */
    public void run(Runnable whenIdle) {
        try (events) {
            loop.run(() -> {
                whenIdle.run();
                removeErased();
            });
        }
    }

    /** Whether an event is being processed. */
    public boolean isBusy() {
        return loop.isBusy();
    }

    /** Runs the task for pauses once more. */
    public void idleAgain() {
        loop.idleAgain();
    }

    private void removeErased() {
        if (clock.instant().isAfter(nextErasure)) {
            nextErasure = clock.instant().plus(ERASURE_INTERVAL);
            try {
                job.removeErased();
            } catch (IOException e) {
                LOG.warn("reports of erased files can't be removed; trying again in a minute: {}", e.toString());
            }
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
