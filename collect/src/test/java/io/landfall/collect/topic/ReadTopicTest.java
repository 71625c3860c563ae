package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.CollectorFixture;
import io.landfall.collect.handover.Obstacle;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class ReadTopicTest extends CollectorFixture {
    private void read(boolean fromStart) {
        collect(contract("type: kafka, host: landfall", "topic: " + dataset, "closes: 1s", "fromStart: " + fromStart));
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", broker.address()));
    }

    private void create(int partitions) throws Exception {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(dataset, partitions, (short) 1)))
                    .all()
                    .get();
        }
    }

    private void send(int partition, String... messages) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address()), new StringSerializer(), new StringSerializer())) {
            for (String message : messages) {
                producer.send(new ProducerRecord<>(dataset, partition, "key", message.isEmpty() ? null : message))
                        .get();
            }
        }
    }

    private void awaitStart() throws Exception {
        await(() -> !names(Layout.collectedLists(dataset)).isEmpty());
    }

    @Test
    void handsEachMessageOverOnceInTheLineOfItsOffset() throws Exception {
        create(2);
        send(0, "{\r\n}", "", "[2]");
        send(1, "[3]");
        read(true);
        assertThat(land(2)).containsExactlyInAnyOrder("topic:/0/0-2={  }\n\n[2]\n", "topic:/1/0-0=[3]\n");
        stop();

        send(1, "[4]");
        hdfs.write(Layout.collected(dataset, "0123456789abcdef", Instant.now()), new byte[] {'?'}); // as after a crash
        read(true);

        assertThat(land(1)).containsExactly("topic:/1/1-1=[4]\n");
        assertThat(names(Layout.collected(dataset))).isEmpty();
    }

    @Test
    void skipsOnlyTheMessagesFromBeforeTheContract() throws Exception {
        create(1);
        send(0, "[1]");
        read(false);
        awaitStart();
        stop();

        try (Admin admin = admin()) {
            admin.createPartitions(Map.of(dataset, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        send(0, "[2]");
        send(1, "[3]");
        read(false);

        assertThat(land(2)).containsExactlyInAnyOrder("topic:/0/1-1=[2]\n", "topic:/1/0-0=[3]\n");
    }

    @Test
    void skipsNoMessageOfATopicThatIsMadeAfterTheContract() throws Exception {
        read(false);
        awaitStart();
        stop();

        create(2);
        send(0, "[1]");
        send(1, "[2]");
        read(false);

        assertThat(land(2)).containsExactlyInAnyOrder("topic:/0/0-0=[1]\n", "topic:/1/0-0=[2]\n");
    }

    @Test
    void reportsATopicThatWasMadeAnew() throws Exception {
        create(1);
        send(0, "[1]");
        read(true);
        land(1);
        stop();

        try (Admin admin = admin()) {
            admin.deleteTopics(List.of(dataset)).all().get();
        }
        create(1);
        send(0, "[2]", "[3]");
        read(true);

        assertThat(awaitNote()).contains("was made anew since it was read");
        assertThat(names(Layout.collected(dataset))).isEmpty();
    }

    @Test
    void readsNoBrokerThatTheAdminHasNotListed() throws Exception {
        collect(contract("type: kafka, host: '" + broker.address() + "'", "topic: " + dataset));

        assertThat(awaitNote()).contains("is not allowed", "LANDFALL_API_HOSTS");
    }

    @Test
    void reportsAWindowWhoseProcessDoesNotStart() throws Exception {
        DatasetContract contract = contract("type: kafka, host: landfall", "topic: " + dataset);

        start(new RunWindow(contract, broker::address, new Obstacle(hdfs, dataset, Clock.systemUTC())));

        assertThat(awaitNote()).contains("can't make figures", "landfall.windowJob");
    }
}
