package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.BrokerFixture;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.login.Logins;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class ReadTopicTest extends BrokerFixture {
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

        start(new RunWindow(
                contract,
                new Brokers(broker.address(), Set.of(), Logins.of("")),
                new Obstacle(hdfs, dataset, Clock.systemUTC())));

        assertThat(awaitNote()).contains("can't make figures", "landfall.windowJob");
    }

    private void deleteBefore(long offset) throws Exception {
        try (Admin admin = admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(dataset, 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    private KafkaProducer<String, String> transactional() {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address(), "transactional.id", dataset),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    @Test
    void warnsOfMessagesThatExpiredUnreadAndOfDeletedKeys() throws Exception {
        create(1);
        send(0, "[0]");
        deleteBefore(1); // before the contract, so it is not missing
        read(true);
        awaitStart();
        stop();
        send(0, "[1]", "[2]", "[3]", "", "");
        deleteBefore(3);
        read(true);

        assertThat(land(1)).containsExactly("topic:/0/3-5=[3]\n\n\n");
        assertThat(warnings())
                .satisfiesExactlyInAnyOrder(
                        gap -> assertThat(gap).contains("deleted the offsets 1 to 2 of " + dataset + ", partition 0"),
                        deletions -> assertThat(deletions).contains("does not apply deletions"));
    }

    @Test
    void goesOnBehindMessagesThatExpireWhileItReads() throws Exception {
        create(1);
        read(true);
        awaitStart();
        try (KafkaProducer<String, String> producer = transactional()) {
            producer.send(new ProducerRecord<>(dataset, "[0]")).get(); // not readable before its commit
            deleteBefore(1);
            producer.send(new ProducerRecord<>(dataset, "[1]")).get();
            producer.commitTransaction();
        }

        assertThat(land(1)).containsExactly("topic:/0/1-1=[1]\n");
        assertThat(warnings()).singleElement().asString().contains("offsets 0 to 0");

        await(() -> hasPosition(3));
        stop();
        deleteBefore(3);
        send(0, "[3]");
        read(true);
        assertThat(land(1)).containsExactly("topic:/0/3-3=[3]\n");
        assertThat(warnings()).as("after the marker of the commit has expired").hasSize(1);
    }

    private boolean hasPosition(long offset) throws Exception {
        for (String list : names(Layout.collectedLists(dataset))) {
            if (hdfs.read(Layout.collectedLists(dataset) + "/" + list).contains("/0/" + offset + "-")) {
                return true;
            }
        }
        return false;
    }
}
