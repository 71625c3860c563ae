package io.landfall.bot.notice.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.TestDatabase;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.message.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InheritedAlarmsTest {
    @Test
    void keepsOnlyTheAlarmsOfTheRunningSystemAndItsOwn(@TempDir Path folder) {
        String topic = EventType.SERVICE.topic();
        TopicPartition partition = new TopicPartition(topic, 0);
        MockConsumer<byte[], byte[]> kafka = new MockConsumer<>("earliest");
        kafka.updatePartitions(topic, List.of(new PartitionInfo(topic, 0, Node.noNode(), new Node[0], new Node[0])));
        kafka.updateBeginningOffsets(Map.of(partition, 0L));
        kafka.updateEndOffsets(Map.of(partition, 1L));
        kafka.schedulePollTask(() -> kafka.addRecord(
                new ConsumerRecord<>(topic, 0, 0, "disk".getBytes(StandardCharsets.UTF_8), new byte[0])));
        Services services = new Services();
        try (Database database = TestDatabase.connect(folder)) {
            for (String name : List.of("job", "disk", "files:sales:2026-02-01")) {
                database.change(transaction -> services.keep(
                        transaction,
                        new Services.Service(name, EventData.ServiceState.FAILING, Message.NONE, Instant.EPOCH)));
            }

            new InheritedAlarms(database, () -> kafka).check();

            List<Services.Service> left = database.inTransaction(services::troubled);
            assertThat(left).extracting(Services.Service::name).containsExactly("disk", "files:sales:2026-02-01");
        }
    }
}
