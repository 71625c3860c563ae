package io.landfall.deployer.kafka;

import io.landfall.contract.event.EventType;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;

/** The topics of Landfall: one for each type of event, one partition each, on a single broker. Events of files stay 30 days. */
public final class Topics {
    /** Events of files and reports may quote values. The ledger has what must stay. */
    private static final Map<String, String> THIRTY_DAYS = Map.of(
            TopicConfig.RETENTION_MS_CONFIG,
            Long.toString(Duration.ofDays(30).toMillis()),
            TopicConfig.SEGMENT_MS_CONFIG,
            Long.toString(Duration.ofDays(1).toMillis()));

    private Topics() {}

    private static Map<String, String> configuration(String topic) {
        return topic.startsWith("landfall.file.") || topic.startsWith("landfall.report.") ? THIRTY_DAYS : Map.of();
    }

    /**
     * Makes those that are missing, and returns their names.
     *
     * @throws IOException if the broker does not answer
     */
    public static List<String> create(String bootstrapServers) throws IOException, InterruptedException {
        return create(
                bootstrapServers,
                Arrays.stream(EventType.values())
                        .map(EventType::topic)
                        .map(topic -> new NewTopic(topic, 1, (short) 1).configs(configuration(topic)))
                        .toList());
    }

    /**
     * Makes a topic for data unless it is there.
     *
     * @throws IOException if the broker does not answer
     */
    public static void create(String bootstrapServers, String topic, int partitions)
            throws IOException, InterruptedException {
        create(bootstrapServers, List.of(new NewTopic(topic, partitions, (short) 1)));
    }

    private static List<String> create(String bootstrapServers, List<NewTopic> topics)
            throws IOException, InterruptedException {
        try {
            Admin admin = KafkaClients.admin(bootstrapServers);
            try {
                return createMissing(admin, new BrokerRetry(bootstrapServers), topics);
            } finally {
                admin.close(Duration.ZERO);
            }
        } catch (ExecutionException | KafkaException e) {
            throw new IOException("the broker at " + bootstrapServers + " does not answer: " + e.getMessage(), e);
        }
    }

    private static List<String> createMissing(Admin admin, BrokerRetry broker, List<NewTopic> topics)
            throws ExecutionException, InterruptedException {
        Set<String> present = broker.await(admin.listTopics().names());
        List<NewTopic> missing =
                topics.stream().filter(topic -> !present.contains(topic.name())).toList();
        for (Future<Void> creation : admin.createTopics(missing).values().values()) {
            try {
                broker.await(creation);
            } catch (ExecutionException e) {
                // Another process may have created it, or an attempt whose answer came too late.
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e;
                }
            }
        }
        return missing.stream().map(NewTopic::name).toList();
    }
}
