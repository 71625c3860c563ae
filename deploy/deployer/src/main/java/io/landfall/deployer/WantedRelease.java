package io.landfall.deployer;

import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out which release a command asks for: a new one, or for a rollback one that ran before. */
final class WantedRelease {
    private final ReleaseStore releases;
    private final Release own;

    /**
     * A reader.
     *
     * @param own the release that came with the deployer
     */
    WantedRelease(ReleaseStore releases, Release own) {
        this.releases = releases;
        this.own = own;
    }

    /**
     * The first step of what a command asks for.
     *
     * @param history all steps so far
     * @throws ImpossibleRequestException naming what can't be meant
     */
    Deployment read(
            StageEvent event,
            DeploymentVerb verb,
            Command command,
            DeployedRelease now,
            List<Deployment> history,
            Instant time)
            throws IOException, InterruptedException, RefusedException {
        Map<String, String> arguments = command.arguments();
        DeployedRelease wanted = switch (verb) {
            case REDEPLOY -> redeployed(arguments, now);
            case ROLLBACK -> rolledBack(arguments, now, history);
            case RESCALE ->
                new DeployedRelease(
                        now.release(),
                        now.own(),
                        Optional.of(Integer.valueOf(arguments.getOrDefault("parallelism", ""))));
            case SAVEPOINT -> now;
        };
        Optional<String> from = Optional.empty();
        if (arguments.containsKey("savepoint")) {
            from = Optional.of(savepoint(arguments.getOrDefault("savepoint", ""), history));
        }
        return Deployment.requested(event.id(), verb, command.requestedBy(), wanted, now, from, time);
    }

    private DeployedRelease redeployed(Map<String, String> arguments, DeployedRelease now)
            throws IOException, InterruptedException, RefusedException {
        String meant = arguments.get("release");
        if (meant == null) {
            releases.keep(own);
            return new DeployedRelease(own.id(), true, now.rescaled());
        }
        String id = releases.find(meant);
        return new DeployedRelease(id, id.equals(own.id()), now.rescaled());
    }

    private DeployedRelease rolledBack(Map<String, String> arguments, DeployedRelease now, List<Deployment> history)
            throws IOException, InterruptedException, RefusedException {
        String meant = arguments.get("release");
        if (meant != null) {
            return new DeployedRelease(releases.find(meant), false, now.rescaled());
        }
        for (int i = history.size() - 1; i >= 0; i--) {
            Deployment step = history.get(i);
            if (step.hasEnded() && !step.before().release().equals(now.release())) {
                return new DeployedRelease(step.before().release(), false, now.rescaled());
            }
        }
        if (arguments.containsKey("savepoint")) {
            return now;
        }
        throw new RefusedException(Message.of("deploy.no-earlier-release").with("release", now.release()));
    }

    /** One that the deployer has written, by its path or the last name of it. */
    private static String savepoint(String meant, List<Deployment> history) throws RefusedException {
        return history.stream()
                .flatMap(step -> step.savepoint().stream())
                .filter(path -> path.equals(meant) || path.endsWith("/" + meant))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        Message.of("deploy.unknown-savepoint").with("savepoint", meant)));
    }
}
