package io.landfall.job.window;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Asks a broker where the partitions of a topic end, without waiting for the answer. */
final class TopicEnds implements AutoCloseable {
    private final Admin admin;
    private final String topic;
    private final AtomicReference<Map<Integer, Long>> answer = new AtomicReference<>(Map.of());

    TopicEnds(SourceBroker broker, String topic) {
        this.admin = Admin.create(broker.properties());
        this.topic = topic;
    }

    /** Asks; an error is no answer. */
    @SuppressWarnings("FutureReturnValueIgnored")
    void ask() {
        admin.describeTopics(List.of(topic)).allTopicNames().whenComplete((topics, problem) -> {
            if (topics != null) {
                topics.values().forEach(this::ask);
            }
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an error is no answer
    private void ask(TopicDescription description) {
        Map<TopicPartition, OffsetSpec> partitions = description.partitions().stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .collect(Collectors.toMap(Function.identity(), partition -> OffsetSpec.latest()));
        admin.listOffsets(partitions, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .whenComplete((ends, problem) -> {
                    if (ends != null) {
                        answer.set(ends.entrySet().stream()
                                .collect(Collectors.toMap(
                                        end -> end.getKey().partition(),
                                        end -> end.getValue().offset())));
                    }
                });
    }

    /** The newest answer, once; empty if there is no new one. */
    Map<Integer, Long> take() {
        return answer.getAndSet(Map.of());
    }

    @Override
    public void close() {
        admin.close();
    }
}
