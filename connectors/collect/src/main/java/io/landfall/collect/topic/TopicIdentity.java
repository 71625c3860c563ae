package io.landfall.collect.topic;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;

/** Distinguishes a topic from a later one with its name, in which the same offsets are other messages. */
final class TopicIdentity {
    private final WebHdfs hdfs;
    private final String path;
    private final Broker broker;
    private final String topic;

    TopicIdentity(WebHdfs hdfs, String dataset, Broker broker, String topic) {
        this.hdfs = hdfs;
        this.path = Layout.TOPIC_IDS + "/" + dataset + "/" + topic + ".id";
        this.broker = broker;
        this.topic = topic;
    }

    /** Accepts whichever topic has the name next. */
    void forget() throws IOException, InterruptedException {
        hdfs.delete(path);
    }

    /** Whether the broker has another topic than at the first call, which stores the topic's id. */
    boolean hasChanged() throws IOException, InterruptedException {
        String id = id();
        Optional<String> known = hdfs.find(path);
        if (known.isEmpty()) {
            hdfs.writeNew(path, id.getBytes(StandardCharsets.UTF_8));
        }
        return !known.orElse(id).equals(id);
    }

    private String id() throws IOException, InterruptedException {
        Admin admin = Admin.create(broker.properties());
        try {
            Map<String, TopicDescription> topics =
                    admin.describeTopics(List.of(topic)).allTopicNames().get();
            return Objects.requireNonNull(topics.get(topic)).topicId().toString();
        } catch (ExecutionException e) {
            throw new IOException("Kafka at " + broker.address() + " does not describe the topic " + topic, e);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
