package io.landfall.deployer;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.AlreadySubmittedException;
import io.landfall.deployer.flink.FlinkRefusalException;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.flink.StartException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Takes a command from one step to the next. All that it does to Flink bears ids that are made of the command's, so that a
 * step that was half done when the deployer died is the same step when it is done again. An infrastructure failure is
 * thrown and the step repeated; it never counts against a release.
 */
final class DeploymentSteps {
    private static final Duration TO_STOP = Duration.ofSeconds(90);

    /** Only for a start that hangs: one that fails is noticed at once, and on a busy machine the way back is as slow. */
    private static final Duration TO_RUN = Duration.ofMinutes(5);

    /** A release that crashes the JobManager looks like an outage. So after this time in one step, outages excuse nothing. */
    private static final Duration MAX_EXCUSED = Duration.ofMinutes(30);

    private final FlinkRest flink;
    private final JobControl job;
    private final ReleaseStore releases;
    private final PreconditionChecks checks;
    private final AcceptanceChecks acceptance;
    private final String savepoints;
    private final int parallelism;
    private final Clock clock;

    private Instant lastOutage = Instant.EPOCH;

    /**
     * A deployer.
     *
     * @param root Landfall's root on HDFS
     * @param parallelism the setting
     */
    DeploymentSteps(
            FlinkRest flink,
            JobControl job,
            ReleaseStore releases,
            AcceptanceChecks acceptance,
            URI root,
            int parallelism,
            Clock clock) {
        this.flink = flink;
        this.job = job;
        this.releases = releases;
        this.checks = new PreconditionChecks(flink, releases);
        this.acceptance = acceptance;
        this.savepoints = root + "/" + JobControl.SAVEPOINTS;
        this.parallelism = parallelism;
        this.clock = clock;
    }

    /** Notes that HDFS, Kafka, Flink or the deployer itself was down until now. The time limits of a release begin again. */
    void noteOutage() {
        lastOutage = clock.instant();
    }

    /** The next step, done; empty while it is not. */
    Optional<Deployment> next(Deployment deployment) throws IOException, InterruptedException {
        return switch (deployment.step()) {
            case REQUESTED -> Optional.of(check(deployment));
            case CHECKED ->
                deployment.verb() == DeploymentVerb.SAVEPOINT ? write(deployment) : Optional.of(preload(deployment));
            case STOPPING -> stop(deployment);
            case STOPPED -> {
                acceptance.prepare();
                yield Optional.of(to(
                        deployment.withJob(id(deployment, "start")),
                        DeploymentStep.STARTING,
                        Message.of("deploy.starting")
                                .with("release", deployment.wanted().release())));
            }
            case STARTING -> start(deployment);
            case RUNNING -> prove(deployment);
            case RETURNING -> goBack(deployment);
            case KEPT, RETURNED, REFUSED -> Optional.empty();
        };
    }

    /** The id of the job that should run at this step, if the command has chosen one. */
    static Optional<String> intendedJob(Deployment deployment) {
        boolean returns = deployment.step() == DeploymentStep.RETURNING || deployment.step() == DeploymentStep.RETURNED;
        return returns ? Optional.of(id(deployment, "return")) : deployment.job();
    }

    private Deployment check(Deployment deployment) throws IOException, InterruptedException {
        Optional<FlinkRest.Job> running = job.current();
        if (running.isEmpty()) {
            return to(deployment, DeploymentStep.REFUSED, Message.of("deploy.no-job"));
        }
        String id = running.get().id();
        Optional<Message> problem =
                checks.problem(deployment, id, deployment.wanted().parallelism(parallelism));
        return problem.isPresent()
                ? to(deployment, DeploymentStep.REFUSED, problem.get())
                : to(deployment.withJob(id), DeploymentStep.CHECKED, Message.of("deploy.checked"));
    }

    /** Uploads the release while the job still works. If the JobManager loses it, the start uploads it again. */
    private Deployment preload(Deployment deployment) throws IOException, InterruptedException {
        String release = deployment.wanted().release();
        try {
            flink.preload(releases.fetch(release).jar());
        } catch (FlinkRefusalException e) {
            return to(
                    deployment,
                    DeploymentStep.REFUSED,
                    Message.of("deploy.bad-release").with("release", release).with("error", e.getMessage()));
        }
        return to(deployment, DeploymentStep.STOPPING, Message.of("deploy.stopping"));
    }

    /** A savepoint of a job that goes on. */
    private Optional<Deployment> write(Deployment deployment) throws IOException, InterruptedException {
        String running = deployment.job().orElseThrow();
        try {
            String request = id(deployment, "savepoint");
            flink.triggerSavepoint(running, savepoints, request);
            Optional<FlinkRest.Savepoint> written = flink.savepoint(running, request);
            if (written.isPresent()) {
                String path = written.get().savepoint();
                return Optional.of(to(
                        deployment.withSavepoint(path),
                        DeploymentStep.KEPT,
                        Message.of("deploy.savepoint").with("path", path)));
            }
        } catch (FlinkRefusalException e) {
            return Optional.of(to(
                    deployment,
                    DeploymentStep.REFUSED,
                    Message.of("deploy.no-savepoint").with("error", e.getMessage())));
        }
        return isOver(deployment, TO_STOP)
                ? Optional.of(to(
                        deployment,
                        DeploymentStep.REFUSED,
                        Message.of("deploy.savepoint-timeout").with("seconds", TO_STOP.toSeconds())))
                : Optional.empty();
    }

    private Optional<Deployment> stop(Deployment deployment) throws IOException, InterruptedException {
        String running = deployment.job().orElseThrow();
        Optional<JsonNode> found = flink.find(running);
        String state = found.map(known -> known.path("state").asText()).orElse("unknown to Flink");
        if (found.isEmpty() || state.equals("FINISHED") || state.equals("FAILED") || state.equals("CANCELED")) {
            // Flink's reply may have been lost; the newest state on HDFS is the savepoint.
            Optional<String> path = job.newestState();
            if (path.isEmpty()) {
                throw new IOException("the job is " + state + " and has left neither savepoint nor checkpoint");
            }
            return Optional.of(to(
                    deployment.withSavepoint(path.get()),
                    DeploymentStep.STOPPED,
                    state.equals("FINISHED")
                            ? Message.of("deploy.stopped")
                            : Message.of("deploy.ended-otherwise").with("state", state)));
        }
        String problem = "";
        try {
            String request = id(deployment, "stop");
            flink.stop(running, savepoints, request);
            Optional<FlinkRest.Savepoint> written = flink.savepoint(running, request);
            if (written.isPresent()
                    && flink.find(running).map(DeploymentSteps::hasFinished).orElse(true)) {
                return Optional.of(to(
                        deployment.withSavepoint(written.get().savepoint()),
                        DeploymentStep.STOPPED,
                        Message.of("deploy.stopped")));
            }
        } catch (FlinkRefusalException e) {
            problem = String.valueOf(e.getMessage());
        }
        if (!problem.isEmpty() && flink.find(running).filter(JobControl::allRun).isPresent()) {
            flink.discard(releases.fetch(deployment.wanted().release()).jar());
            return Optional.of(to(
                    deployment,
                    DeploymentStep.REFUSED,
                    Message.of("deploy.not-stopped").with("error", problem)));
        }
        if (isOver(deployment, TO_STOP)) {
            job.cancelCurrent(); // its last checkpoint is the state then, which the next look finds
        }
        return Optional.empty();
    }

    private static boolean hasFinished(JsonNode job) {
        return job.path("state").asText().equals("FINISHED");
    }

    private Optional<Deployment> start(Deployment deployment) throws IOException, InterruptedException {
        String id = deployment.job().orElseThrow();
        Optional<JsonNode> found = flink.find(id);
        if (found.isEmpty()) {
            try {
                submit(deployment.wanted(), id, deployment.from().or(deployment::savepoint));
            } catch (AlreadySubmittedException e) {
                return giveUpIfLate(deployment); // an earlier attempt is still at work
            } catch (FlinkRefusalException e) {
                if (flink.find(id).isEmpty()) {
                    return Optional.of(
                            giveUp(deployment, Message.of("deploy.not-started").with("error", e.getMessage())));
                }
            }
            return Optional.empty();
        }
        Optional<Message> failure = acceptance.failure(id, found.get());
        if (failure.isPresent()) {
            return Optional.of(giveUp(deployment, failure.get()));
        }
        if (JobControl.allRun(found.get())) {
            return Optional.of(to(deployment, DeploymentStep.RUNNING, Message.of("deploy.running")));
        }
        return giveUpIfLate(deployment);
    }

    private Optional<Deployment> giveUpIfLate(Deployment deployment) {
        return clock.instant().isAfter(observedSince(deployment).plus(TO_RUN))
                ? Optional.of(
                        giveUp(deployment, Message.of("deploy.start-timeout").with("seconds", TO_RUN.toSeconds())))
                : Optional.empty();
    }

    /** The beginning of the current step, or the end of an outage during it. */
    private Instant observedSince(Deployment deployment) {
        Instant begun = deployment.at(deployment.step()).orElseThrow();
        return lastOutage.isAfter(begun) && !isOver(deployment, MAX_EXCUSED) ? lastOutage : begun;
    }

    private Optional<Deployment> prove(Deployment deployment) throws IOException, InterruptedException {
        Instant since = deployment.at(DeploymentStep.RUNNING).orElseThrow();
        Duration startup =
                Duration.between(deployment.at(DeploymentStep.STARTING).orElse(since), since);
        AcceptanceChecks.Verdict verdict =
                acceptance.look(deployment.job().orElseThrow(), startup, observedSince(deployment), clock.instant());
        if (verdict instanceof AcceptanceChecks.Verdict.Passed passed) {
            return Optional.of(to(deployment, DeploymentStep.KEPT, kept(deployment, passed.message())));
        }
        return verdict instanceof AcceptanceChecks.Verdict.Failed failed
                ? Optional.of(giveUp(deployment, failed.reason()))
                : Optional.empty();
    }

    private Deployment giveUp(Deployment deployment, Message reason) {
        return to(
                deployment,
                DeploymentStep.RETURNING,
                Message.of("deploy.returning")
                        .with("before", deployment.before().release())
                        .with("release", deployment.wanted().release())
                        .with("reason", reason.mapTexts(DeploymentSteps::shortened)));
    }

    /** The job before, from the savepoint with which it stopped; if not even that can be, from whatever state there is. */
    private Optional<Deployment> goBack(Deployment deployment) throws IOException, InterruptedException {
        String failed = deployment.job().orElseThrow();
        String id = id(deployment, "return");
        Optional<JsonNode> left = flink.find(failed);
        if (left.isPresent() && !hasEnded(left.get())) {
            flink.cancel(failed);
            return Optional.empty();
        }
        Optional<JsonNode> found = flink.find(id);
        if (found.isEmpty() && job.current().isEmpty()) {
            submit(deployment.before(), id, deployment.savepoint());
            return Optional.empty();
        }
        if (found.isPresent() && hasEnded(found.get()) && job.current().isEmpty()) {
            Release before = releases.fetch(deployment.before().release());
            try {
                job.start(before.jar(), deployment.before().arguments());
            } catch (StartException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return job.runs()
                ? Optional.of(to(deployment, DeploymentStep.RETURNED, returned(deployment)))
                : Optional.empty();
    }

    private void submit(DeployedRelease wanted, String id, Optional<String> state)
            throws IOException, InterruptedException {
        Path jar = releases.fetch(wanted.release()).jar();
        flink.run(new FlinkRest.Start(jar, wanted.arguments(), id, state, false, false));
    }

    /** What runs and how long none did, for people. */
    private Message kept(Deployment deployment, Message checks) {
        return Message.of("deploy.kept")
                .with("release", deployment.wanted().release())
                .with("parallelism", deployment.wanted().parallelism(parallelism))
                .with(
                        "seconds",
                        pauseSeconds(
                                deployment,
                                deployment.at(DeploymentStep.RUNNING).orElseThrow()))
                .with("checks", checks);
    }

    private Message returned(Deployment deployment) {
        return Message.of("deploy.returned")
                .with("release", deployment.before().release())
                .with("parallelism", deployment.before().parallelism(parallelism))
                .with("seconds", pauseSeconds(deployment, clock.instant()))
                .with("reason", deployment.coded());
    }

    private static String pauseSeconds(Deployment deployment, Instant back) {
        Duration pause = Duration.between(deployment.at(DeploymentStep.STOPPING).orElse(back), back);
        return String.format(Locale.ROOT, "%.1f", pause.toMillis() / 1e3);
    }

    private static boolean hasEnded(JsonNode job) {
        return List.of("FINISHED", "FAILED", "CANCELED")
                .contains(job.path("state").asText());
    }

    private boolean isOver(Deployment deployment, Duration limit) {
        return deployment.sinceStep(clock.instant()).compareTo(limit) > 0;
    }

    private Deployment to(Deployment deployment, DeploymentStep step, Message message) {
        return deployment.to(step, clock.instant(), message);
    }

    private static String shortened(String text) {
        String line = text.lines().findFirst().orElse("");
        return line.length() <= 300 ? line : line.substring(0, 300) + "…";
    }

    private static String id(Deployment deployment, String purpose) {
        return RequestIds.of(deployment.commandId(), purpose);
    }
}
