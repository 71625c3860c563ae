package io.landfall.system.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.health.ServiceMonitor;
import io.landfall.deployer.kafka.EventReader;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Launcher;
import io.landfall.system.LocalCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The watch beside a real broker, with a report service that comes and goes and no Flink; its clock is the test's. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("heavy")
class ServiceMonitorIT {
    @TempDir
    Path folder;

    private Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private String kafka = "";

    @Test
    void publishesEachChangeOnceEvenWhenItStartsAgain() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of())) {
            new Launcher(cluster.system(), new Terminal(System.out, System.out, false, false)).up(List.of("kafka"));
            kafka = cluster.setting(Setting.KAFKA);
            try (KafkaProducer<String, CloudEvent> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", kafka), new StringSerializer(), new CloudEventSerializer())) {
                readAsReportService(producer);
                try (ServiceMonitor watch = watch(producer)) {
                    look(watch, 180);
                    assertThat(published())
                            .containsExactly(
                                    Map.entry("job", ServiceState.DOWN), Map.entry("report", ServiceState.DOWN));
                    look(watch, 60);
                }
                try (ServiceMonitor again = watch(producer)) {
                    look(again, 300);
                    assertThat(published()).hasSize(2);
                    try (KafkaConsumer<byte[], byte[]> report = reportService()) {
                        readAndConfirm(report);
                        look(again, 10);
                    }
                }
            }
            assertThat(published()).hasSize(3).endsWith(Map.entry("report", ServiceState.RUNNING));
        }
    }

    /** Looks every ten seconds of the test's clock. */
    private void look(ServiceMonitor watch, int seconds) throws IOException, InterruptedException {
        for (int passed = 0; passed < seconds; passed += 10) {
            now = now.plusSeconds(10);
            watch.look();
        }
    }

    /** Leaves a group behind that has read and confirmed one event. */
    private void readAsReportService(KafkaProducer<String, CloudEvent> producer) throws Exception {
        publish(
                producer,
                new StageEvent("any", "any", "/test", now, 0, new ServiceChanged("any", ServiceState.RUNNING, "")));
        try (KafkaConsumer<byte[], byte[]> consumer = reportService()) {
            readAndConfirm(consumer);
        }
    }

    private static void readAndConfirm(KafkaConsumer<byte[], byte[]> consumer) {
        while (consumer.poll(Duration.ofMillis(100)).isEmpty()) {
            Thread.onSpinWait(); // the group is still being formed
        }
        consumer.commitSync();
    }

    private KafkaConsumer<byte[], byte[]> reportService() {
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka, "group.id", "landfall-report", "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        consumer.subscribe(List.of(EventType.SERVICE.topic()));
        return consumer;
    }

    private ServiceMonitor watch(KafkaProducer<String, CloudEvent> producer) {
        FlinkRest nowhere = new FlinkRest(new JsonHttpClient(), URI.create("http://127.0.0.1:1"));
        WebHdfs unknown = new WebHdfs(new JsonHttpClient(), URI.create("http://127.0.0.1:1"), "/landfall");
        return new ServiceMonitor(
                nowhere, kafka, unknown, Optional.empty(), () -> false, event -> publish(producer, event), () -> now);
    }

    private static void publish(KafkaProducer<String, CloudEvent> producer, StageEvent event)
            throws IOException, InterruptedException {
        try {
            producer.send(new ProducerRecord<>(event.type().topic(), event.key(), CloudEventCodec.encode(event)))
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(e);
        }
    }

    /** What is on the topic of the services that there are. */
    private List<Map.Entry<String, ServiceState>> published() throws IOException {
        try (EventReader events = new EventReader(kafka, List.of(EventType.SERVICE))) {
            List<StageEvent> all = new ArrayList<>();
            events.rest(all::add);
            return all.stream()
                    .map(event -> (ServiceChanged) event.data())
                    .filter(changed -> !changed.service().equals("any"))
                    .map(changed -> Map.entry(changed.service(), changed.state()))
                    .toList();
        }
    }
}
