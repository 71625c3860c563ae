package io.landfall.deployer.control;

import io.cloudevents.CloudEvent;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.kafka.BrokerRetry;
import io.landfall.deployer.kafka.EventReader;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.deployer.terminal.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Sends commands and receives their results, from its opening on. Belongs to no consumer group, so that it
 * leaves no trace.
 */
public final class CommandClient implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(250);

    private final String bootstrapServers;
    private final KafkaConsumer<String, byte[]> answers;

    private CommandClient(String bootstrapServers, KafkaConsumer<String, byte[]> answers) {
        this.bootstrapServers = bootstrapServers;
        this.answers = answers;
    }

    /**
     * Connects.
     *
     * @throws Refusal if the broker does not answer
     */
    public static CommandClient open(String bootstrapServers) {
        KafkaConsumer<String, byte[]> consumer = KafkaClients.consumer(bootstrapServers, Map.of());
        BrokerRetry broker = new BrokerRetry(bootstrapServers);
        CommandClient link = new CommandClient(bootstrapServers, consumer);
        try {
            List<TopicPartition> partitions =
                    broker.call(() -> consumer.partitionsFor(EventType.COMMAND_RESULT.topic())).stream()
                            .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                            .toList();
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            // Now, not with the first poll: the answer may come before that.
            partitions.forEach(partition -> broker.call(() -> consumer.position(partition)));
            return link;
        } catch (KafkaException e) {
            link.close();
            throw link.unreachable(e);
        }
    }

    /**
     * Sends a command and waits for its answer.
     *
     * @param waiting called now and then with how long the wait has been
     * @return the answer, or empty if none came in time
     * @throws Refusal if the broker does not take the command
     */
    public Optional<CommandResult> ask(StageEvent command, Duration patience, Consumer<Duration> waiting)
            throws InterruptedException {
        send(command);
        long start = System.nanoTime();
        while (true) {
            for (ConsumerRecord<String, byte[]> record : answers.poll(POLL)) {
                Optional<CommandResult> answer = answer(record, command.id());
                if (answer.isPresent()) {
                    return answer;
                }
            }
            Duration waited = Duration.ofNanos(System.nanoTime() - start);
            if (waited.compareTo(patience) > 0) {
                return Optional.empty();
            }
            waiting.accept(waited);
        }
    }

    private void send(StageEvent command) throws InterruptedException {
        try (KafkaProducer<String, CloudEvent> producer = KafkaClients.producer(bootstrapServers)) {
            KafkaClients.publish(producer, command);
        } catch (ExecutionException | KafkaException e) {
            throw unreachable(e);
        }
    }

    /** What others write to the topic is passed over, readable or not. */
    private Optional<CommandResult> answer(ConsumerRecord<String, byte[]> record, String commandId) {
        return EventReader.decode(record)
                .map(event -> event.data() instanceof CommandResult result ? result : null)
                .filter(result -> result.commandId().equals(commandId));
    }

    private Refusal unreachable(Exception cause) {
        return Refusal.broken("the broker at " + bootstrapServers + " does not answer: " + cause.getMessage()
                + "\n./landfall status shows what runs, ./landfall up starts what does not");
    }

    @Override
    public void close() {
        answers.close(CloseOptions.timeout(Duration.ZERO)); // It would wait for the answer to its last fetch.
    }
}
