package io.landfall.deployer;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.probe.ProbeFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What a job that was just started must show before it is kept: that it runs without a failure, completes two
 * checkpoints, and processes files, at least the {@link ProbeFile}; and
 * that for a while, so that files which arrive meanwhile count too.
 */
final class AcceptanceChecks {
    private static final int CHECKPOINTS = 2;
    private static final int FAILED_CHECKPOINTS = 3;

    /** An enumerator that could not read its state leaves a job that runs, and never completes a checkpoint. */
    private static final Duration TO_FIRST_CHECKPOINT = Duration.ofSeconds(30);

    private static final Duration TO_LAST = Duration.ofSeconds(15);
    private static final Duration TO_PASS = Duration.ofMinutes(2);

    private final FlinkRest flink;
    private final ProbeFile probe;
    private final WorkDone workDone;

    AcceptanceChecks(FlinkRest flink, ProbeFile probe, WorkDone workDone) {
        this.flink = flink;
        this.probe = probe;
        this.workDone = workDone;
    }

    /** Queues the probe file for the job that is about to start; no job must run. */
    void prepare() throws IOException, InterruptedException {
        probe.queue();
    }

    /** Counts the files that were sealed, failed or made progress since a time. */
    @FunctionalInterface
    interface WorkDone {
        long since(Instant time) throws IOException, InterruptedException;
    }

    /** The result so far. */
    sealed interface Verdict {
        record Passed(Message message) implements Verdict {}

        record Failed(Message reason) implements Verdict {}

        /** Not all yet. */
        record Open() implements Verdict {}
    }

    /** Why the job has failed, if it has, by Flink's description of it. */
    Optional<Message> failure(String job, JsonNode found) throws IOException, InterruptedException {
        String state = found.path("state").asText();
        long restarts = flink.restarts(job);
        Optional<Message> cause = flink.lastFailure(job).map(Message::text);
        if (state.equals("FAILED") || state.equals("CANCELED") || state.equals("FINISHED") || restarts > 0) {
            return Optional.of(Message.of("deploy.restarted")
                    .with("state", state)
                    .with("restarts", restarts)
                    .with("cause", Phrases.cause(cause)));
        }
        return cause;
    }

    /** Checks a job that has been running since a time. The time limits grow by its startup, which shows how busy the machine is. */
    Verdict look(String job, Duration startup, Instant since, Instant now) throws IOException, InterruptedException {
        Optional<JsonNode> found = flink.find(job);
        if (found.isEmpty()) {
            return new Verdict.Failed(Message.of("deploy.job-unknown"));
        }
        Optional<Message> failure = failure(job, found.get());
        if (failure.isPresent()) {
            return new Verdict.Failed(failure.get());
        }
        if (flink.failedCheckpoints(job, since) >= FAILED_CHECKPOINTS) {
            return new Verdict.Failed(Message.of("deploy.checkpoints-failed")
                    .with("checkpoints", FAILED_CHECKPOINTS)
                    .with("cause", Phrases.cause(flink.checkpointFailure(job).map(Message::text))));
        }
        int checkpoints = flink.checkpoints(job);
        Duration lasted = Duration.between(since, now);
        if (checkpoints == 0 && lasted.compareTo(TO_FIRST_CHECKPOINT.plus(startup)) > 0) {
            return new Verdict.Failed(Message.of("deploy.no-checkpoint")
                    .with("seconds", TO_FIRST_CHECKPOINT.plus(startup).toSeconds()));
        }
        ProbeFile.Outcome probed = probe.look();
        if (probed instanceof ProbeFile.Outcome.Wrong wrong) {
            return new Verdict.Failed(wrong.reason());
        }
        boolean works = probed instanceof ProbeFile.Outcome.Right || workDone.since(since) > 0;
        boolean runs = JobControl.allRun(found.get());
        if (runs && checkpoints >= CHECKPOINTS && works && lasted.compareTo(TO_LAST) >= 0) {
            return new Verdict.Passed(Message.of("deploy.passed")
                    .with("checkpoints", checkpoints)
                    .with(
                            "work",
                            probed instanceof ProbeFile.Outcome.Right
                                    ? Message.of("deploy.probe-passed")
                                    : Message.of("deploy.files-go-on")));
        }
        if (lasted.compareTo(TO_PASS.plus(startup)) > 0) {
            return new Verdict.Failed(Message.of("deploy.not-passed")
                    .with("seconds", TO_PASS.plus(startup).toSeconds())
                    .with("checkpoints", checkpoints)
                    .with("work", works ? Message.of("deploy.files-went-on") : Message.of("deploy.nothing-went-on"))
                    .with("running", runs ? Message.NONE : Message.of("deploy.partly-running")));
        }
        if (runs && checkpoints < CHECKPOINTS) {
            flink.triggerCheckpoint(job, RequestIds.of(job, "checkpoint " + checkpoints));
        }
        return new Verdict.Open();
    }

    /** Whether the job runs and has completed a checkpoint; asks for one if not. */
    boolean hasCheckpoint(JobControl job) throws IOException, InterruptedException {
        Optional<String> id = job.current().map(FlinkRest.Job::id);
        if (id.isEmpty() || !job.runs()) {
            return false;
        }
        if (flink.checkpoints(id.get()) > 0) {
            return true;
        }
        flink.triggerCheckpoint(id.get(), RequestIds.of(id.get(), "upgrade"));
        return false;
    }
}
