package io.landfall.cli.operation;

import io.landfall.cli.context.CommandContext;
import io.landfall.cli.job.AnswerOptions;
import io.landfall.contract.event.DeploymentVerb;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.deployer.Release;
import io.landfall.deployer.ReleaseStore;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Puts another release of the streaming job in the place of the one that runs. */
@Command(
        name = "redeploy",
        description = {
            "Stops the streaming job with a savepoint and starts another release from it. The release is kept when it runs,"
                    + " completes checkpoints and closes files; if not, the one before is started again.",
            "Exit code 0 if it is kept, 1 if the one before runs again or no answer came, 2 if it was refused."
        })
public final class RedeployCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "jar|release",
            description =
                    "A jar of the job, or the name of a release that ran before (default: the jar that was built).")
    private @Nullable String meant;

    @Mixin
    private AnswerOptions answer = new AnswerOptions();

    public RedeployCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Installation installation = context.installation();
        AnswerOptions.checkRunning(installation);
        return answer.ask(context, installation, DeploymentVerb.REDEPLOY.word(), arguments(installation));
    }

    private Map<String, String> arguments(Installation installation) throws Exception {
        if (meant == null) {
            Optional<Path> built = installation.builtJob();
            return built.isEmpty() ? Map.of() : Map.of("release", keep(installation, built.get()));
        }
        return Map.of("release", isFile(meant) ? keep(installation, Path.of(meant)) : meant);
    }

    private static boolean isFile(String name) {
        try {
            return name.endsWith(".jar") || Files.isRegularFile(Path.of(name));
        } catch (InvalidPathException e) {
            return false; // the name of a release then
        }
    }

    private String keep(Installation installation, Path jar) throws Exception {
        if (!Files.isRegularFile(jar)) {
            throw Refusal.wrongInput("there is no file " + jar);
        }
        try {
            Release release = Release.of(jar);
            new ReleaseStore(installation.connections().webHdfs(), installation.releases()).keep(release);
            context.terminal().say("release " + release.id());
            return release.id();
        } catch (RefusedException e) {
            throw Refusal.wrongInput(String.valueOf(e.getMessage()));
        }
    }
}
