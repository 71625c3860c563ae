package io.landfall.collect.handover;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** A queue in place of the topic, for rules that do not depend on a broker. */
public final class CommandsInMemory implements CommandTopic {
    private final BlockingQueue<ProducerRecord<String, CloudEvent>> sent = new LinkedBlockingQueue<>();
    private final CloudEventSerializer serializer = new CloudEventSerializer();

    @Override
    public JobCommands sender() {
        return new JobCommands(new MockProducer<String, CloudEvent>(true, null, new StringSerializer(), serializer) {
            @Override
            public synchronized Future<RecordMetadata> send(ProducerRecord<String, CloudEvent> command) {
                sent.add(command);
                return super.send(command);
            }
        });
    }

    @Override
    public List<byte[]> poll(String key, Duration timeout) throws InterruptedException {
        return Stream.ofNullable(sent.poll(timeout.toMillis(), TimeUnit.MILLISECONDS))
                .filter(command -> command.key().equals(key))
                .map(command -> serializer.serialize(command.topic(), command.headers(), command.value()))
                .toList();
    }

    @Override
    public void close() {
        serializer.close();
    }
}
