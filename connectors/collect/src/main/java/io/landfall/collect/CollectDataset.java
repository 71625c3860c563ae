package io.landfall.collect;

import io.landfall.collect.api.PollApi;
import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.topic.Brokers;
import io.landfall.collect.topic.ReadTopic;
import io.landfall.collect.topic.SchemaRegistry;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the rows of one dataset until it is interrupted. What is lost, be it HDFS or Kafka, it waits for. */
final class CollectDataset implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CollectDataset.class);

    private static final long FIRST_WAIT_MILLIS = 1_000;
    private static final long LONGEST_WAIT_MILLIS = 30_000;
    private static final int LONGEST_NOTE = 300;

    private final DatasetContract contract;
    private final WebHdfs hdfs;
    private final Means means;
    private final Clock clock;
    private final Instant since;
    private final Obstacle obstacle;
    private boolean failed;

    /**
     * Collects for a contract.
     *
     * @param since when it was certainly in force
     */
    CollectDataset(DatasetContract contract, Instant since, WebHdfs hdfs, Means means, Clock clock) {
        this.contract = contract;
        this.since = since;
        this.obstacle = new Obstacle(hdfs, contract.dataset(), clock);
        this.hdfs = hdfs;
        this.means = means;
        this.clock = clock;
    }

    /**
     * What all datasets are collected with.
     *
     * @param topics how many datasets read topics
     */
    record Means(JobCommands job, ApiClient client, Brokers brokers, AtomicInteger topics) {}

    @Override
    public void run() {
        long wait = FIRST_WAIT_MILLIS;
        try {
            while (true) {
                Instant begin = clock.instant();
                try {
                    collect();
                } catch (IOException | RuntimeException e) {
                    wait = begin.plusMillis(LONGEST_WAIT_MILLIS).isBefore(clock.instant()) ? FIRST_WAIT_MILLIS : wait;
                    LOG.warn("{}: nothing can be fetched now, next try in {} ms", contract.dataset(), wait, e);
                    note(e);
                    Thread.sleep(wait);
                    wait = Math.min(2 * wait, LONGEST_WAIT_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            LOG.info("{}: no more is fetched under version {}", contract.dataset(), contract.version());
        }
    }

    private void note(Exception problem) throws InterruptedException {
        failed = true;
        try {
            obstacle.met(
                    problem instanceof ObstacleException known
                            ? known.coded()
                            : Message.text(UntrustedText.line(String.valueOf(problem.getMessage()), LONGEST_NOTE)));
        } catch (IOException e) {
            LOG.debug("HDFS does not answer", e); // then others report that
        }
    }

    /** Only HDFS says how far it is: begun again, it goes on where it was. */
    private void collect() throws IOException, InterruptedException {
        if (contract.arrival().source().orElseThrow() instanceof TopicSource topic) {
            new ReadTopic(
                            topic,
                            topic.registry().map(address -> new SchemaRegistry(address, means.client(), contract)),
                            means.brokers().of(topic),
                            () -> Math.max(1, means.topics().get()),
                            hdfs,
                            contract.dataset(),
                            means.job(),
                            obstacle,
                            clock)
                    .run();
        } else {
            PollApi api = new PollApi(contract, since, means.client(), hdfs, means.job(), obstacle, clock);
            if (failed) {
                obstacle.passed();
                failed = false;
            }
            api.run();
        }
    }
}
