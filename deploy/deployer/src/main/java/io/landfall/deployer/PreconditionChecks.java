package io.landfall.deployer;

import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.internal.runtime.Polling;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.FlinkRefusalException;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What must hold before the running job is stopped for another one. */
final class PreconditionChecks {
    private static final Duration CHECKPOINT = Duration.ofSeconds(60);

    private final FlinkRest flink;
    private final ReleaseStore releases;

    PreconditionChecks(FlinkRest flink, ReleaseStore releases) {
        this.flink = flink;
        this.releases = releases;
    }

    /**
     * Everything that can be known before: the job is well and its state can be written, the other release can be planned,
     * takes all state over, and has the slots that it needs.
     *
     * @param job Flink's id of the running job
     * @return what is wrong; empty if nothing is
     */
    Optional<Message> problem(Deployment deployment, String job, int parallelism)
            throws IOException, InterruptedException {
        if (!JobControl.allRun(flink.job(job))) {
            return Optional.of(Message.of("deploy.not-ready"));
        }
        if (deployment.verb() == DeploymentVerb.SAVEPOINT) {
            return Optional.empty(); // nothing is stopped or started
        }
        int slots = flink.slots();
        if (slots < parallelism) {
            return Optional.of(Message.of("deploy.few-slots")
                    .with("parallelism", parallelism)
                    .with("slots", slots));
        }
        Release wanted = releases.fetch(deployment.wanted().release());
        Release before = releases.fetch(deployment.before().release());
        List<String> lost = new ArrayList<>(before.stateful());
        lost.removeAll(wanted.stateful());
        if (!lost.isEmpty()) {
            return Optional.of(Message.of("deploy.state-lost")
                    .with("release", wanted.id())
                    .with("operators", lost)
                    .with("before", before.id()));
        }
        try {
            flink.plan(wanted.jar(), deployment.wanted().arguments());
        } catch (FlinkRefusalException e) {
            return Optional.of(Message.of("deploy.bad-release")
                    .with("release", wanted.id())
                    .with("error", e.getMessage()));
        }
        return checkpointed(job, deployment.commandId())
                ? Optional.empty()
                : Optional.of(Message.of("deploy.no-recent-checkpoint").with("seconds", CHECKPOINT.toSeconds()));
    }

    private boolean checkpointed(String job, String commandId) throws IOException, InterruptedException {
        int before = flink.checkpoints(job);
        flink.triggerCheckpoint(job, RequestIds.of(commandId, "check"));
        return Polling.until(CHECKPOINT, Duration.ofMillis(100), () -> flink.checkpoints(job) > before);
    }
}
