package io.landfall.deployer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import io.landfall.deployer.probe.ProbeFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a JobManager that takes no jar, and whose job neither fails nor completes a checkpoint. */
class DeploymentStepsTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
    private static final Deployment STARTING = Deployment.requested(
                    "one",
                    DeploymentVerb.REDEPLOY,
                    "cli:admin",
                    new DeployedRelease("2.0", false, Optional.empty()),
                    new DeployedRelease("1.0", true, Optional.empty()),
                    Optional.empty(),
                    START)
            .withJob("4711")
            .to(DeploymentStep.STARTING, START, Message.NONE);

    @TempDir
    Path copies;

    @Test
    void waitsForASlowStartButNotForOneThatHangs() throws Exception {
        assertThat(next(STARTING, 200)).isEmpty();
        assertThat(next(STARTING, 301).flatMap(Deployment::message))
                .contains("going back to 1.0, because release 2.0 failed: it did not start within 300 s");
    }

    @Test
    void givesTheFirstCheckpointMoreTimeAfterASlowStart() throws Exception {
        Deployment quick = STARTING.to(DeploymentStep.RUNNING, START.plusSeconds(2), Message.NONE);
        Deployment slow = STARTING.to(DeploymentStep.RUNNING, START.plusSeconds(200), Message.NONE);

        assertThat(next(quick, 2 + 33).map(Deployment::step)).contains(DeploymentStep.RETURNING);
        assertThat(next(slow, 200 + 229)).isEmpty();
        assertThat(next(slow, 200 + 231).flatMap(Deployment::message).orElseThrow())
                .endsWith("no checkpoint within 230 s");
    }

    @Test
    void endsBeforeTheStopIfTheUploadIsRefused() throws Exception {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(copies.resolve("2.0.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/maven/io.landfall/landfall-flink-job/pom.properties"));
            jar.putNextEntry(new ZipEntry("META-INF/landfall/stateful-operators"));
        }

        Deployment ended = next(STARTING.to(DeploymentStep.CHECKED, START, Message.NONE), 1)
                .orElseThrow();

        assertThat(ended.step()).isEqualTo(DeploymentStep.REFUSED);
        assertThat(ended.message()).contains("release 2.0 can't be started: No space left on device");
    }

    private Optional<Deployment> next(Deployment deployment, int second) throws Exception {
        HttpServer jobManager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        jobManager.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            byte[] body = Json.bytes(
                    switch (path) {
                        case "/jobs/overview" -> Map.of("jobs", List.of(Map.of("jid", "4711")));
                        case "/jobs/4711" ->
                            Map.of("state", "RUNNING", "vertices", List.of(Map.of("status", "INITIALIZING")));
                        case "/jars/upload" -> Map.of("errors", List.of("No space left on device"));
                        default -> Map.of();
                    });
            exchange.sendResponseHeaders(path.equals("/jars/upload") ? 500 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        jobManager.start();
        try (FakeWebHdfs hdfs = new FakeWebHdfs()) {
            URI root = URI.create("hdfs://127.0.0.1/landfall");
            FlinkRest flink = new FlinkRest(
                    new JsonHttpClient(),
                    URI.create("http://127.0.0.1:" + jobManager.getAddress().getPort()));
            return new DeploymentSteps(
                            flink,
                            new JobControl(flink, hdfs.client(), root, line -> {}),
                            new ReleaseStore(hdfs.client(), copies),
                            new AcceptanceChecks(flink, new ProbeFile(hdfs.client()), since -> 0),
                            root,
                            1,
                            Clock.fixed(START.plusSeconds(second), ZoneOffset.UTC))
                    .next(deployment);
        } finally {
            jobManager.stop(0);
        }
    }
}
