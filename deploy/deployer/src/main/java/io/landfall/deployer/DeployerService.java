package io.landfall.deployer;

import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.EventData.RedeployStep;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.event.CommandReplays;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.upgrade.LegacyMigration;
import io.landfall.deployer.upgrade.UpgradeGate;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deployer's loop: accepts commands into the log, one at a time, executes the accepted one step by step, publishes
 * each step, and keeps exactly one job running.
 */
final class DeployerService {
    private static final Logger LOG = LoggerFactory.getLogger(DeployerService.class);
    private static final Duration POLL = Duration.ofMillis(100);

    /** While the job runs; a command ends the wait at once. */
    private static final Duration IDLE_POLL = Duration.ofSeconds(5);

    /** The same when no upgrade waits either. */
    private static final Duration SETTLED_POLL = Duration.ofSeconds(10);

    private static final Duration MIGRATION_POLL = Duration.ofSeconds(1);

    private static final int REPEATED = 50;

    private final DeploymentLog log;
    private final ReleaseStore releases;
    private final Release own;
    private final WantedRelease requests;
    private final DeploymentSteps steps;
    private final JobControl job;
    private final LegacyMigration migration;
    private final UpgradeGate upgrade;
    private final SavepointCleanup savepoints;
    private final DailyCleanup dailyCleanup;
    private final DeployerKafkaClient client;
    private final int parallelism;
    private final Clock clock;
    private long published = -1;
    private Duration wait = POLL;
    private volatile boolean deploying;

    /**
     * Does nothing until {@link #runOnce}.
     *
     * @param own the release that came with the deployer
     * @param parallelism the setting
     */
    DeployerService(
            DeploymentLog log,
            ReleaseStore releases,
            Release own,
            DeploymentSteps steps,
            JobControl job,
            LegacyMigration migration,
            UpgradeGate upgrade,
            SavepointCleanup savepoints,
            DeployerKafkaClient client,
            int parallelism,
            Clock clock) {
        this.log = log;
        this.releases = releases;
        this.own = own;
        this.requests = new WantedRelease(releases, own);
        this.steps = steps;
        this.job = job;
        this.migration = migration;
        this.upgrade = upgrade;
        this.savepoints = savepoints;
        this.dailyCleanup = new DailyCleanup(client);
        this.client = client;
        this.parallelism = parallelism;
        this.clock = clock;
    }

    void runOnce() throws IOException, InterruptedException, StartException {
        try {
            runRound();
        } catch (IOException e) {
            steps.noteOutage();
            throw e;
        }
    }

    private void runRound() throws IOException, InterruptedException, StartException {
        if (migration.isPending(
                log.read().stream().map(step -> step.result().release()).toList())) {
            deploying = true;
            migration.advance(own.jar());
            Thread.sleep(MIGRATION_POLL.toMillis());
            return;
        }
        if (log.last()
                .map(step -> step.result().release())
                .filter(LegacyMigration::isLegacy)
                .isPresent()) {
            chooseOwnRelease(); // also if an admin chose a release of 0.1, or was replacing one
        }
        if (published < 0) {
            steps.noteOutage(); // a deployer that has just started may have been down with the whole host
            published = beforeLastCommand();
        }
        publish();
        client.read(wait, this::take);
        wait = POLL;
        publish();
        Optional<Deployment> last = log.last();
        deploying = last.isPresent() && !last.get().hasEnded();
        job.cancelSurplus(last.flatMap(DeploymentSteps::intendedJob));
        if (deploying) {
            advance(last.orElseThrow());
        } else {
            keepRunning();
            if (log.last().isPresent()) {
                upgrade.advance(log.last().orElseThrow().result().release(), clock.instant());
            }
            dailyCleanup.requestIfDue(clock.instant());
            wait = upgrade.isFinished() ? SETTLED_POLL : IDLE_POLL;
        }
    }

    /** Whether the job is being replaced; any thread may ask. */
    boolean isDeploying() {
        return deploying;
    }

    /** Executes all steps that are possible without waiting. */
    private void advance(Deployment open) throws IOException, InterruptedException {
        Optional<Deployment> next = steps.next(open);
        while (next.isPresent()) {
            Deployment step = log.add(next.get());
            LOG.info("{}", describe(step));
            publish();
            if (step.hasEnded()) {
                savepoints.dispose();
            }
            next = steps.next(step);
        }
    }

    /** Steps that an earlier process may not have published; published again, they have the same ids. */
    private long beforeLastCommand() {
        List<Deployment> all = log.behind(0);
        return all.isEmpty() ? 0 : Math.max(0, all.get(all.size() - 1).number() - REPEATED);
    }

    private void take(StageEvent event) throws IOException, InterruptedException {
        if (!(event.data() instanceof Command command)) {
            client.publish(event); // refused when it was read
            return;
        }
        Optional<DeploymentVerb> verb = DeploymentVerb.of(command.verb());
        if (verb.isEmpty()) {
            return;
        }
        Optional<Deployment> accepted = log.lastOf(event.id());
        if (accepted.isPresent()) {
            // A sender who missed the result repeats the command, and reads only new results.
            if (accepted.get().hasEnded() && !CommandReplays.isExpired(event, clock.instant())) {
                answer(accepted.get());
            }
            return;
        }
        Optional<Message> known = CommandReplays.isExpired(event, clock.instant())
                ? Optional.of(CommandReplays.expiry(event, command))
                : log.refusal(event);
        if (known.isPresent()) {
            answer(event.id(), verb.get(), Outcome.REFUSED, known.get(), event.time());
            return;
        }
        Optional<Deployment> last = log.last();
        if (last.isEmpty()) {
            refuse(event, verb.get(), Message.of("deploy.never-started"));
            return;
        }
        if (!last.get().hasEnded()) {
            refuse(
                    event,
                    verb.get(),
                    Message.of("deploy.busy")
                            .with("verb", last.get().verb().word())
                            .with("user", last.get().requestedBy()));
            return;
        }
        try {
            Deployment step =
                    requests.read(event, verb.get(), command, last.get().result(), log.behind(0), clock.instant());
            Optional<Message> refusal = upgrade.refusal(step.wanted().release());
            if (refusal.isPresent()) {
                throw new RefusedException(refusal.get());
            }
            log.add(step);
            LOG.info("{}", describe(step));
        } catch (RefusedException e) {
            refuse(event, verb.get(), e.coded());
        }
    }

    private void keepRunning() throws IOException, InterruptedException, StartException {
        if (job.current().isPresent()) {
            return;
        }
        DeployedRelease wanted = releaseToRun();
        upgrade.beforeStart();
        if (job.start(releases.fetch(wanted.release()).jar(), wanted.arguments())) {
            LOG.info("the job runs, release {}", wanted.release());
        }
    }

    private DeployedRelease releaseToRun() throws IOException, InterruptedException {
        Optional<DeployedRelease> meant = log.last().map(Deployment::result);
        List<DeployedRelease> history =
                log.behind(0).stream().map(Deployment::result).toList();
        if (meant.isPresent() && meant.get().staysUnder(own.id(), history)) {
            return meant.get();
        }
        return chooseOwnRelease();
    }

    private DeployedRelease chooseOwnRelease() throws IOException, InterruptedException {
        Optional<DeployedRelease> meant = log.last().map(Deployment::result);
        releases.keep(own);
        DeployedRelease wanted = new DeployedRelease(own.id(), true, meant.flatMap(DeployedRelease::rescaled));
        Instant now = clock.instant();
        log.add(Deployment.requested(
                        "deployer-" + own.id() + "-" + now.toEpochMilli(),
                        DeploymentVerb.REDEPLOY,
                        Deployment.DEPLOYER,
                        wanted,
                        meant.orElse(wanted),
                        Optional.empty(),
                        now)
                .to(DeploymentStep.KEPT, now, Message.of("deploy.own-release")));
        return wanted;
    }

    private void publish() throws IOException, InterruptedException {
        for (Deployment step : log.behind(published)) {
            if (!step.isOwnStart() && !LegacyMigration.isLegacy(step.result().release())) {
                publish(step);
            }
            published = step.number();
        }
    }

    private void publish(Deployment step) throws IOException, InterruptedException {
        Instant at = step.at(step.step()).orElse(Instant.EPOCH);
        client.publish(StageEvent.of(
                step.commandId() + "-" + step.step().name().toLowerCase(Locale.ROOT),
                step.commandId(),
                StageEvent.DEPLOYER,
                at,
                new RedeployStep(
                        step.commandId(),
                        step.verb().word(),
                        step.step(),
                        step.wanted().release(),
                        step.wanted().parallelism(parallelism),
                        step.before().release(),
                        step.before().parallelism(parallelism),
                        step.savepoint(),
                        step.coded().ifAny().map(Message::english),
                        step.sinceRequest(at).toMillis(),
                        step.coded())));
        if (step.hasEnded()) {
            answer(step);
        }
    }

    private void refuse(StageEvent event, DeploymentVerb verb, Message reason)
            throws IOException, InterruptedException {
        LOG.info("refused {} for {}: {}", verb.word(), event.id(), reason);
        log.addRefusal(event, reason); // its reason may be gone when Kafka delivers the record again
        answer(event.id(), verb, Outcome.REFUSED, reason, event.time());
    }

    private void answer(Deployment ended) throws IOException, InterruptedException {
        Outcome outcome = switch (ended.step()) {
            case KEPT -> Outcome.DONE;
            case REFUSED -> Outcome.REFUSED;
            default -> Outcome.FAILED;
        };
        answer(
                ended.commandId(),
                ended.verb(),
                outcome,
                ended.coded(),
                ended.at(ended.step()).orElse(Instant.EPOCH));
    }

    private void answer(String commandId, DeploymentVerb verb, Outcome outcome, Message message, Instant at)
            throws IOException, InterruptedException {
        client.publish(StageEvent.of(
                commandId + "-result",
                verb.word(),
                StageEvent.DEPLOYER,
                at,
                new CommandResult(commandId, outcome, message, Optional.of(verb.word()), Optional.empty())));
    }

    private static String describe(Deployment step) {
        return step.verb().word() + " " + step.commandId() + ": "
                + step.step().name().toLowerCase(Locale.ROOT)
                + step.message().map(text -> ", " + text).orElse("");
    }
}
