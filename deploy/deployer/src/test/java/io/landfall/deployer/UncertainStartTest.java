package io.landfall.deployer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.AlreadySubmittedException;
import io.landfall.deployer.flink.FakeFlink;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import io.landfall.deployer.probe.ProbeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies of Flink that leave open whether a job was started, and the second job that can follow from them. */
class UncertainStartTest {
    private static final URI ROOT = URI.create("hdfs://127.0.0.1/landfall");
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
    private static final Deployment STARTING = Deployment.requested(
                    "one",
                    DeploymentVerb.REDEPLOY,
                    "cli:admin",
                    new DeployedRelease("2.0", false, Optional.empty()),
                    new DeployedRelease("1.0", true, Optional.empty()),
                    Optional.empty(),
                    START)
            .withJob("new")
            .to(DeploymentStep.STARTING, START, Message.NONE);

    private final FakeFlink jobManager = new FakeFlink();
    private final FakeWebHdfs hdfs = new FakeWebHdfs();
    private final FlinkRest flink = jobManager.client();
    private final List<String> logged = new ArrayList<>();
    private final JobControl job = new JobControl(flink, hdfs.client(), ROOT, logged::add);

    @TempDir
    Path copies;

    private Instant now = START;
    private DeploymentSteps steps;

    UncertainStartTest() throws IOException {}

    @BeforeEach
    void makeTheSteps() {
        InstantSource time = () -> now;
        steps = new DeploymentSteps(
                flink,
                job,
                new ReleaseStore(hdfs.client(), copies),
                new AcceptanceChecks(flink, new ProbeFile(hdfs.client()), since -> 0),
                ROOT,
                1,
                time.withZone(ZoneOffset.UTC));
    }

    @BeforeEach
    void writeTheRelease() throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(copies.resolve("2.0.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/maven/io.landfall/landfall-flink-job/pom.properties"));
            jar.putNextEntry(new ZipEntry("META-INF/landfall/stateful-operators"));
        }
    }

    @AfterEach
    void close() {
        jobManager.close();
        hdfs.close();
    }

    @Test
    void aFailedDeletionOfTheJarChangesNeitherAStartNorARefusal() throws Exception {
        jobManager.fail(FakeFlink.DELETE, 500, "Failed to delete jar f0_job.jar.");
        assertThat(next(STARTING, 1)).isEmpty();
        assertThat(jobManager.submitted).containsExactly("new");

        jobManager.fail(FakeFlink.RUN, 400, FakeFlink.failedRun("java.lang.IllegalStateException: no graph"));
        assertThat(next(STARTING, 1).flatMap(Deployment::message).orElseThrow())
                .startsWith("going back to 1.0")
                .endsWith("no graph");
    }

    @Test
    void waitsForAJobThatWasSubmittedAlreadyButNotForEver() throws Exception {
        jobManager.fail(FakeFlink.RUN, 400, FakeFlink.DUPLICATE);

        assertThat(next(STARTING, 200)).isEmpty();
        assertThat(next(STARTING, 301).flatMap(Deployment::message).orElseThrow())
                .endsWith("it did not start within 300 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {FakeFlink.UPLOAD, FakeFlink.RUN})
    void anElectionDoesNotCountAgainstARelease(String request) {
        jobManager.fail(request, 503, FakeFlink.ELECTION);

        assertThatThrownBy(() -> next(STARTING, 301))
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining("leader election");
    }

    @Test
    void theFirstCheckpointHasItsWholeTimeAfterAnOutage() throws Exception {
        jobManager.list("new", "landfall", "RUNNING", 1);
        Deployment running = STARTING.to(DeploymentStep.RUNNING, START, Message.NONE);
        now = START.plusSeconds(1000);
        steps.noteOutage();

        assertThat(next(running, 1029)).isEmpty();
        assertThat(next(running, 1031).flatMap(Deployment::message).orElseThrow())
                .endsWith("no checkpoint within 30 s");
    }

    @Test
    void outagesDoNotExcuseAReleaseForEver() throws Exception {
        jobManager.fail(FakeFlink.RUN, 400, FakeFlink.DUPLICATE);
        now = START.plusSeconds(1790);
        steps.noteOutage();

        assertThat(next(STARTING, 1799)).isEmpty();
        assertThat(next(STARTING, 1801).map(Deployment::step)).contains(DeploymentStep.RETURNING);
    }

    @Test
    void aCallThatFlinkLostDoesNotCountAgainstARelease() {
        jobManager.fail(
                FakeFlink.RUN,
                400,
                FakeFlink.failedRun("org.apache.flink.runtime.rpc.exceptions.FencingTokenException: token not set"));

        assertThatThrownBy(() -> next(STARTING, 1)).hasMessage("Flink is unavailable: token not set");
    }

    @Test
    void cancelsTheYoungerOfTwoJobs() throws Exception {
        jobManager.list("a", "landfall", "RUNNING", 20);
        jobManager.list("b", "landfall", "RESTARTING", 10);

        job.cancelSurplus(Optional.of("gone"));

        assertThat(jobManager.cancelled).containsExactly("a");
        assertThat(logged).singleElement().asString().endsWith("cancelling the second job a; b goes on");
    }

    @Test
    void keepsTheJobOfAKeptReleaseEvenIfItIsYounger() throws Exception {
        jobManager.list("late", "landfall", "RUNNING", 10);
        jobManager.list("new", "landfall", "RUNNING", 20);

        job.cancelSurplus(DeploymentSteps.intendedJob(STARTING.to(DeploymentStep.KEPT, START, Message.NONE)));

        assertThat(jobManager.cancelled).containsExactly("late");
    }

    @Test
    void cancelsTheJobOfAReleaseThatWasGivenUp() throws Exception {
        jobManager.list("new", "landfall", "RUNNING", 10);
        jobManager.list(RequestIds.of("one", "return"), "landfall", "RUNNING", 20);

        job.cancelSurplus(DeploymentSteps.intendedJob(STARTING.to(DeploymentStep.RETURNED, START, Message.NONE)));

        assertThat(jobManager.cancelled).containsExactly("new");
    }

    @Test
    void cancelsNeitherTheLastJobNorTheMigrationNorAJobOfOthers() throws Exception {
        jobManager.list("ended", "landfall", "FINISHED", 1);
        jobManager.list("ending", "landfall", "CANCELLING", 2);
        jobManager.list("foreign", "word count", "RUNNING", 3);
        jobManager.list("last", "landfall", "RUNNING", 4);
        jobManager.list("migration", LegacyLayout.JOB, "RUNNING", 5);

        job.cancelSurplus(Optional.of("ending"));

        assertThat(jobManager.cancelled).isEmpty();
        assertThat(job.current().map(FlinkRest.Job::id)).contains("last");
    }

    @Test
    void doesNotTakeAJobOfOthersForItsOwn() throws Exception {
        jobManager.list("foreign", "word count", "RUNNING", 1);

        assertThat(job.current()).isEmpty();
        assertThat(job.stop()).isEmpty();
        assertThat(jobManager.cancelled).isEmpty();
    }

    @Test
    void startsNoJobBesideOneThatHasAppearedMeanwhile() {
        jobManager.list("late", "landfall", "INITIALIZING", 1);

        assertThatThrownBy(() -> job.startFrom(copies.resolve("2.0.jar"), ROOT + "/savepoint"))
                .isInstanceOf(AlreadySubmittedException.class);
        assertThat(jobManager.submitted).isEmpty();
    }

    @Test
    void repeatsTheIdOfAStartThatMetAnElection() {
        Path jar = copies.resolve("2.0.jar");
        jobManager.fail(FakeFlink.RUN, 503, FakeFlink.ELECTION);
        assertThatThrownBy(() -> job.start(jar)).isExactlyInstanceOf(IOException.class);

        jobManager.fail(FakeFlink.RUN, 400, FakeFlink.DUPLICATE);
        assertThatThrownBy(() -> job.start(jar)).isInstanceOf(AlreadySubmittedException.class);
        assertThatThrownBy(() -> job.start(jar)).isInstanceOf(AlreadySubmittedException.class);

        assertThat(jobManager.submitted).hasSize(3).containsOnly(jobManager.submitted.get(0));
    }

    private Optional<Deployment> next(Deployment deployment, int second) throws IOException, InterruptedException {
        now = START.plusSeconds(second);
        return steps.next(deployment);
    }
}
