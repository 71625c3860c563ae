package io.landfall.report.service;

import io.landfall.report.job.Contracts;
import io.landfall.report.job.ReportJob;
import java.time.Clock;
import java.time.Duration;

/** The report service: reads requests and sealed files from Kafka, and publishes the results. */
public final class KafkaReportService implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private final EventPublisher events;
    private final EventLoop loop;

    /** Connects to Kafka. Processing starts with {@link #run}. */
    public KafkaReportService(
            String bootstrapServers, ReportJob job, FormCommands forms, Contracts contracts, Clock clock) {
        this.events = EventPublisher.onKafka(bootstrapServers);
        this.loop = EventLoop.onKafka(
                bootstrapServers,
                new ReportRequestHandler(
                        job::run,
                        job::check,
                        job::remove,
                        job::outdated,
                        forms,
                        contracts,
                        events,
                        clock,
                        FIRST_PAUSE));
    }

    /** Processes events until {@link #close}, and runs a task in each pause between them. */
    public void run(Runnable whenIdle) {
        try (events) {
            loop.run(whenIdle);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
