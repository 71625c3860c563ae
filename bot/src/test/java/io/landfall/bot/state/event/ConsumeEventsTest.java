package io.landfall.bot.state.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.TestClock;
import io.landfall.bot.TestDatabase;
import io.landfall.bot.TestEvents;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own stand-in for a broker plays the broker. */
class ConsumeEventsTest {
    private static final StageEvent FIRST = TestEvents.arrived(TestEvents.file("a.csv"));
    private static final StageEvent SECOND = TestEvents.arrived(TestEvents.file("b.csv"));
    private static final TopicPartition PARTITION =
            new TopicPartition(FIRST.type().topic(), 0);

    @TempDir
    private Path folder;

    private final List<String> taken = new ArrayList<>();

    @Test
    void confirmsABatchAfterAllOfItWasTaken() {
        try (Database database = TestDatabase.connect(folder);
                MockConsumer<byte[], byte[]> broker = broker()) {
            ConsumeEvents consume = consuming(broker, database, 0);
            broker.addRecord(record(0, FIRST));
            broker.addRecord(record(1, SECOND));
            consume.takeNext();

            assertThat(taken).containsExactly(FIRST.id(), SECOND.id());
            assertThat(confirmed(broker)).isEqualTo(2);
            assertThat(consume.isAssigned()).isTrue();
        }
    }

    @Test
    void datesACommandByItsRecord() {
        TestClock clock = new TestClock();
        TopicPartition commands = new TopicPartition(EventType.COMMAND.topic(), 0);
        List<Instant> times = new ArrayList<>();
        EventReaction reaction = (transaction, event) -> times.add(event.time());
        try (Database database = TestDatabase.connect(folder);
                MockConsumer<byte[], byte[]> broker = broker()) {
            ConsumeEvents consume = new ConsumeEvents(
                    broker, new TakeEvents(database, new LastSeen(), List.of(reaction), clock), clock);
            broker.updateBeginningOffsets(Map.of(commands, 0L));
            broker.rebalance(List.of(commands));
            Command unlink = new Command("unlink", Map.of("dataset", "sales", "sender", "North"), "script");
            broker.addRecord(
                    TestRecords.of(0, StageEvent.of("c", "c", "/own", Instant.EPOCH, unlink), clock.instant()));
            consume.takeNext();

            assertThat(times).containsExactly(clock.instant());
        }
    }

    @Test
    void readsABatchAgainThatTheDatabaseDidNotTake() {
        try (Database database = TestDatabase.connect(folder);
                MockConsumer<byte[], byte[]> broker = broker()) {
            ConsumeEvents consume = consuming(broker, database, 1);
            broker.addRecord(record(0, FIRST));
            broker.addRecord(record(1, SECOND));

            assertThat(consume.takeNext()).isGreaterThan(Duration.ZERO);
            assertThat(taken).isEmpty();
            assertThat(broker.position(PARTITION)).isZero();
            assertThat(confirmed(broker)).isZero();

            broker.addRecord(record(0, FIRST));
            broker.addRecord(record(1, SECOND));
            consume.takeNext();
            assertThat(taken).containsExactly(FIRST.id(), SECOND.id());
            assertThat(confirmed(broker)).isEqualTo(2);
        }
    }

    @Test
    void passesOverWhatIsNoEventOfOurs() {
        try (Database database = TestDatabase.connect(folder);
                MockConsumer<byte[], byte[]> broker = broker()) {
            ConsumeEvents consume = consuming(broker, database, 0);
            broker.addRecord(new ConsumerRecord<>(
                    PARTITION.topic(), 0, 0, new byte[0], "<garbage>".getBytes(StandardCharsets.UTF_8)));
            broker.addRecord(record(1, FIRST));
            consume.takeNext();

            assertThat(taken).containsExactly(FIRST.id());
            assertThat(confirmed(broker)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"COMMAND", "COMMAND_RESULT", "DATASETS"})
    void anEventOvertakesABacklogOfFilesWhichIsConfirmedOnlyAsItIsTaken(EventType type) {
        StageEvent urgent = TestEvents.ofEveryType("c-1", "c-2").stream()
                .filter(event -> event.type() == type)
                .findFirst()
                .orElseThrow();
        TopicPartition other = new TopicPartition(type.topic(), 0);
        List<String> files = new ArrayList<>();
        try (Database database = TestDatabase.connect(folder);
                MockConsumer<byte[], byte[]> broker = broker()) {
            ConsumeEvents consume = consuming(broker, database, 0);
            broker.updateBeginningOffsets(Map.of(other, 0L));
            broker.rebalance(List.of(PARTITION, other));
            for (int offset = 0; offset < 300; offset++) {
                StageEvent event = TestEvents.arrived(TestEvents.file(offset + ".csv"));
                files.add(event.id());
                broker.addRecord(record(offset, event));
            }
            consume.takeNext();
            broker.addRecord(record(0, urgent));
            consume.takeNext();

            assertThat(taken).hasSizeLessThan(50).endsWith(urgent.id());
            assertThat(confirmed(broker)).isEqualTo(taken.size() - 1);
            assertThat(broker.paused()).containsExactly(PARTITION);

            files.forEach(any -> consume.takeNext());
            assertThat(taken).filteredOn(files::contains).isEqualTo(files);
            assertThat(confirmed(broker)).isEqualTo(300);
            assertThat(broker.paused()).isEmpty();
        }
    }

    private static MockConsumer<byte[], byte[]> broker() {
        return new MockConsumer<>("earliest");
    }

    private ConsumeEvents consuming(MockConsumer<byte[], byte[]> broker, Database database, int failures) {
        int[] left = {failures};
        EventReaction reaction = (transaction, event) -> {
            if (left[0]-- > 0) {
                transaction.update("update nothing set x = 1");
            }
            taken.add(event.id());
        };
        ConsumeEvents consume = new ConsumeEvents(
                broker, new TakeEvents(database, new LastSeen(), List.of(reaction), new TestClock()), new TestClock());
        broker.updateBeginningOffsets(Map.of(PARTITION, 0L));
        broker.rebalance(List.of(PARTITION));
        return consume;
    }

    private static long confirmed(MockConsumer<byte[], byte[]> broker) {
        return Optional.ofNullable(broker.committed(Set.of(PARTITION)).get(PARTITION))
                .map(offset -> offset.offset())
                .orElse(0L);
    }

    private static ConsumerRecord<byte[], byte[]> record(long offset, StageEvent event) {
        return TestRecords.of(offset, event);
    }
}
