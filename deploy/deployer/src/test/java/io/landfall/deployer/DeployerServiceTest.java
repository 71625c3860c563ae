package io.landfall.deployer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.FakeFlink;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import io.landfall.deployer.probe.ProbeFile;
import io.landfall.deployer.upgrade.LegacyMigration;
import io.landfall.deployer.upgrade.UpgradeGate;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The deployer's rounds with Kafka's own fakes of its clients, an HDFS in memory and no Flink. */
class DeployerServiceTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final TopicPartition COMMANDS = new TopicPartition(EventType.COMMAND.topic(), 0);
    private static final DeployedRelease RUNNING = new DeployedRelease("1.0-abc", true, Optional.empty());

    private final MockConsumer<String, byte[]> consumer = new MockConsumer<>("earliest");
    private final MockProducer<String, CloudEvent> producer =
            new MockProducer<>(true, null, new StringSerializer(), new CloudEventSerializer());
    private Instant now = NOW;
    private FakeWebHdfs hdfs;
    private DeployerKafkaClient client;
    private DeployerService service;

    @BeforeEach
    void startsBesideAJobThatIsKept() throws IOException {
        hdfs = new FakeWebHdfs();
        Deployment first = Deployment.requested(
                        "first", DeploymentVerb.REDEPLOY, Deployment.DEPLOYER, RUNNING, RUNNING, Optional.empty(), NOW)
                .to(DeploymentStep.KEPT, NOW, Message.NONE);
        hdfs.put(Layout.DEPLOYMENTS + "/0000000001.json", Json.pretty(first));
        client = new DeployerKafkaClient(consumer, producer, Admin.create(Map.of("bootstrap.servers", "127.0.0.1:1")));
        consumer.updateBeginningOffsets(Map.of(COMMANDS, 0L));
        service = service(hdfs.client(), client, new FlinkRest(new JsonHttpClient(), URI.create("http://127.0.0.1:1")));
    }

    @AfterEach
    void endsTheServer() {
        client.close();
        hdfs.close();
    }

    @Test
    void takesACommandThatCameInSafeModeOnceHdfsTakesChangesAgain() throws Exception {
        StageEvent command = command("in-safe-mode");
        hdfs.setSafeMode(true);

        assertThatThrownBy(() -> roundWith(command)).hasMessageContaining("SafeModeException");
        assertThatThrownBy(() -> roundWith(command)).hasMessageContaining("SafeModeException");
        assertThat(consumer.committed(Set.of(COMMANDS))).isEmpty();
        hdfs.setSafeMode(false);
        assertThatThrownBy(() -> roundWith(command)).as("there is no Flink").isInstanceOf(IOException.class);

        assertThat(new DeploymentLog(hdfs.client()).read())
                .extracting(Deployment::commandId)
                .containsExactly("first", "in-safe-mode");
        assertThat(consumer.committed(Set.of(COMMANDS)))
                .hasEntrySatisfying(COMMANDS, done -> assertThat(done.offset()).isEqualTo(1));
    }

    @Test
    void refusesAReleaseWithoutHistoriesOnceTheUpgradeIsFinished() throws Exception {
        hdfs.put(Upgrade.marker(), "1.0-abc");
        hdfs.put(Layout.RELEASES + "/0.9-old/landfall-flink-job.jar", "jar");
        StageEvent rollback = new StageEvent(
                "back",
                "back",
                "/landfall/cli",
                NOW,
                0,
                new Command("rollback", Map.of("release", "0.9-old"), "cli:ann"));

        assertThatThrownBy(() -> roundWith(rollback)).as("there is no Flink").isInstanceOf(IOException.class);

        assertThat(new DeploymentLog(hdfs.client()).read()).hasSize(1);
        assertThat(producer.history())
                .singleElement()
                .satisfies(sent -> assertThat(
                                Objects.requireNonNull(sent.value().getData()).toBytes())
                        .asString(StandardCharsets.UTF_8)
                        .contains("REFUSED", "0.9-old is older than 1.2"));
    }

    @Test
    void refusesARecordAgainAfterTheReasonIsGone() throws Exception {
        Command old = new Command("rollback", Map.of("release", "0.9-old"), "cli:ann");
        StageEvent rollback = StageEvent.of("back", "back", "/landfall/cli", NOW, old);
        assertThatThrownBy(() -> roundWith(rollback)).as("there is no Flink").isInstanceOf(IOException.class);
        hdfs.put(Layout.RELEASES + "/0.9-old/landfall-flink-job.jar", "jar");

        consumer.seek(COMMANDS, 0);
        assertThatThrownBy(() -> roundWith(rollback)).as("there is no Flink").isInstanceOf(IOException.class);

        assertThat(new DeploymentLog(hdfs.client()).read()).hasSize(1);
        assertThat(replies()).hasSize(2).containsOnly(replies().get(0)).allMatch(reply -> reply.contains("REFUSED"));
    }

    @Test
    void refusesACommandThatIsAMonthOld() throws Exception {
        Command savepoint = new Command("savepoint", Map.of(), "cli:ann");
        StageEvent old = StageEvent.of("old", "old", "/landfall/cli", NOW.minus(Duration.ofDays(30)), savepoint);

        assertThatThrownBy(() -> roundWith(old)).as("there is no Flink").isInstanceOf(IOException.class);

        assertThat(new DeploymentLog(hdfs.client()).read()).hasSize(1);
        assertThat(replies()).singleElement().asString().contains("REFUSED", "older than 29 days");
    }

    @Test
    void cancelsASecondJobInItsNextRound() throws Exception {
        hdfs.put(Upgrade.marker(), "1.0-abc");
        try (FakeFlink jobManager = new FakeFlink()) {
            jobManager.list("first", "landfall", "RUNNING", 10);
            jobManager.list("second", "landfall", "RUNNING", 20);

            service(hdfs.client(), client, jobManager.client()).runOnce();

            assertThat(jobManager.cancelled).containsExactly("second");
        }
    }

    @Test
    void repliesAgainToACommandThatHasEnded() throws Exception {
        assertThatThrownBy(() -> roundWith(command("first")))
                .as("there is no Flink")
                .isInstanceOf(IOException.class);

        assertThat(new DeploymentLog(hdfs.client()).read()).hasSize(1);
        assertThat(replies()).singleElement().asString().contains("\"commandId\":\"first\"", "DONE");
    }

    @Test
    void givesAReleaseItsWholeTimeAfterItsOwnStartAndAfterAnOutage() throws Exception {
        DeploymentLog log = new DeploymentLog(hdfs.client());
        log.read();
        log.add(Deployment.requested(
                        "next", DeploymentVerb.REDEPLOY, "cli:ann", RUNNING, RUNNING, Optional.empty(), NOW)
                .withJob("new")
                .to(DeploymentStep.STARTING, NOW, Message.NONE));
        try (FakeFlink jobManager = new FakeFlink()) {
            jobManager.list("new", "landfall", "INITIALIZING", 10);
            service = service(hdfs.client(), client, jobManager.client());

            assertThat(stepAfter(400)).isEqualTo(DeploymentStep.STARTING);
            jobManager.fail(FakeFlink.JOBS, 503, FakeFlink.ELECTION);
            assertThatThrownBy(() -> stepAfter(800)).hasMessageContaining("status 503");
            jobManager.recover();

            assertThat(stepAfter(1099)).isEqualTo(DeploymentStep.STARTING);
            assertThat(stepAfter(1101)).isEqualTo(DeploymentStep.RETURNING);
        }
    }

    private DeploymentStep stepAfter(int seconds) throws Exception {
        now = NOW.plusSeconds(seconds);
        service.runOnce();
        return new DeploymentLog(hdfs.client()).read().getLast().step();
    }

    private List<String> replies() {
        return producer.history().stream()
                .map(sent -> Objects.requireNonNull(sent.value().getData()).toBytes())
                .map(json -> new String(json, StandardCharsets.UTF_8))
                .toList();
    }

    private static StageEvent command(String id) {
        return new StageEvent(id, id, "/landfall/cli", NOW, 0, new Command("savepoint", Map.of(), "cli:ann"));
    }

    /** A round while the topic holds one command, which Kafka's fake forgets once it was polled. */
    private void roundWith(StageEvent event) throws Exception {
        if (consumer.position(COMMANDS) == 0) {
            send(event);
        }
        service.runOnce();
    }

    private void send(StageEvent event) {
        RecordHeaders headers = new RecordHeaders();
        byte[] value = new CloudEventSerializer().serialize(COMMANDS.topic(), headers, CloudEventCodec.encode(event));
        consumer.addRecord(new ConsumerRecord<>(
                COMMANDS.topic(),
                COMMANDS.partition(),
                0,
                event.time().toEpochMilli(),
                TimestampType.CREATE_TIME,
                0,
                value.length,
                event.key(),
                value,
                headers,
                Optional.empty()));
    }

    private DeployerService service(WebHdfs files, DeployerKafkaClient client, FlinkRest flink) {
        InstantSource time = () -> now;
        Clock clock = time.withZone(ZoneOffset.UTC);
        URI root = URI.create("hdfs://127.0.0.1:1/landfall");
        JobControl job = new JobControl(flink, files, root, line -> {});
        ReleaseStore releases = new ReleaseStore(files, Path.of("unused"));
        AcceptanceChecks gates = new AcceptanceChecks(flink, new ProbeFile(files), since -> 0);
        return new DeployerService(
                new DeploymentLog(files),
                releases,
                new Release("1.0-abc", Path.of("unused"), List.of()),
                new DeploymentSteps(flink, job, releases, gates, root, 1, clock),
                job,
                new LegacyMigration(flink, files),
                new UpgradeGate(files, release -> release.equals(RUNNING.release()), () -> false, List.of()),
                new SavepointCleanup(files),
                client,
                1,
                clock);
    }
}
