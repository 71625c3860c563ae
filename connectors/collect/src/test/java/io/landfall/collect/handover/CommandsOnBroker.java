package io.landfall.collect.handover;

import io.landfall.contract.event.EventType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The topic of commands on a real broker. */
public final class CommandsOnBroker implements CommandTopic {
    private final String address;
    private final KafkaConsumer<String, byte[]> consumer;

    public CommandsOnBroker(String address) {
        this.address = address;
        consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", address, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 20),
                new StringDeserializer(),
                new ByteArrayDeserializer());
        consumer.assign(List.of(new TopicPartition(EventType.COMMAND.topic(), 0)));
    }

    @Override
    public JobCommands sender() {
        return JobCommands.on(address);
    }

    @Override
    public List<byte[]> poll(String key, Duration timeout) {
        return StreamSupport.stream(consumer.poll(timeout).spliterator(), false)
                .filter(command -> command.key().equals(key))
                .map(ConsumerRecord::value)
                .toList();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
