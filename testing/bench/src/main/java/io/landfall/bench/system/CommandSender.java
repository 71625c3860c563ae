package io.landfall.bench.system;

import io.cloudevents.CloudEvent;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.kafka.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Sends commands with a producer that stays open, so that its start is not measured. */
final class CommandSender implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofSeconds(60);

    private final KafkaProducer<String, CloudEvent> producer;
    private final EventCollector answers;

    CommandSender(String bootstrapServers, EventCollector answers) {
        this.producer = KafkaClients.producer(bootstrapServers);
        this.answers = answers;
    }

    /** Sends a command about a dataset; returns its id when the broker has it. */
    String send(String verb, String dataset) throws IOException, InterruptedException {
        return send(verb, dataset, Map.of("dataset", dataset));
    }

    /** Sends a command with these arguments. */
    String send(String verb, String dataset, Map<String, String> arguments) throws IOException, InterruptedException {
        StageEvent command = StageEvent.of(
                "bench-" + UUID.randomUUID(),
                dataset,
                "/landfall/cli",
                Instant.now(),
                new EventData.Command(verb, arguments, "cli:bench"));
        try {
            KafkaClients.publish(producer, command);
        } catch (ExecutionException e) {
            throw new IOException("the broker did not take the command: " + e.getCause(), e);
        }
        return command.id();
    }

    /** Waits until a command was done. */
    void awaitDone(String commandId) throws IOException, InterruptedException {
        EventData.CommandResult result = answers.awaitAnswer(commandId, ANSWER);
        if (result.outcome() != EventData.Outcome.DONE) {
            throw new IOException(result.verb() + " " + result.outcome() + ": " + result.message());
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
