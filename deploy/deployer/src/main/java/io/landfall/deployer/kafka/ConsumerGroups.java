package io.landfall.deployer.kafka;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Asks the broker who reads events, and how far. */
public final class ConsumerGroups implements AutoCloseable {
    private final Admin admin;
    private final BrokerRetry broker;

    public ConsumerGroups(String bootstrapServers) {
        this.admin = KafkaClients.admin(bootstrapServers);
        this.broker = new BrokerRetry(bootstrapServers);
    }

    /**
     * How far a group is.
     *
     * @param reads whether it has a member to which topics are assigned
     * @param done events that it has confirmed, of all its topics together
     * @param left events that it has not
     */
    public record Progress(boolean reads, long done, long left) {}

    /**
     * Returns if a group has a member to which topics are assigned.
     *
     * @throws IOException if not
     */
    public static void checkReading(String bootstrapServers, String group) throws IOException, InterruptedException {
        try (ConsumerGroups groups = new ConsumerGroups(bootstrapServers)) {
            if (groups.assigned(group).isEmpty()) {
                throw new IOException("no one reads events as " + group);
            }
        }
    }

    /**
     * How far a group is; empty if nothing has ever read as it.
     *
     * @throws IOException if the broker does not answer
     */
    public Optional<Progress> progress(String group) throws IOException, InterruptedException {
        Set<TopicPartition> assigned = assigned(group);
        Map<TopicPartition, OffsetAndMetadata> committed =
                answer(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        Set<TopicPartition> all = new HashSet<>(assigned);
        all.addAll(committed.keySet());
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long end = answer(admin.listOffsets(
                                all.stream().collect(Collectors.toMap(one -> one, one -> OffsetSpec.latest())))
                        .all())
                .values()
                .stream()
                .mapToLong(latest -> latest.offset())
                .sum();
        long done =
                committed.values().stream().mapToLong(OffsetAndMetadata::offset).sum();
        return Optional.of(new Progress(!assigned.isEmpty(), done, end - done));
    }

    private Set<TopicPartition> assigned(String group) throws IOException, InterruptedException {
        try {
            Collection<ConsumerGroupDescription> groups =
                    answer(admin.describeConsumerGroups(List.of(group)).all()).values();
            return groups.stream()
                    .flatMap(description -> description.members().stream())
                    .flatMap(member -> member.assignment().topicPartitions().stream())
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            if (e.getCause() instanceof ExecutionException failure
                    && failure.getCause() instanceof GroupIdNotFoundException) {
                return Set.of();
            }
            throw e;
        }
    }

    private <T> T answer(KafkaFuture<T> asked) throws IOException, InterruptedException {
        try {
            return broker.await(asked);
        } catch (ExecutionException | KafkaException e) {
            throw new IOException("the broker does not answer: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
