package io.landfall.local.command;

import io.landfall.deployer.command.CommandContext;
import io.landfall.deployer.command.LandfallCommand;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine;

/**
 * What the commands of the local run work with.
 *
 * @param home the built tree
 * @param environment the environment of the process
 * @param terminal where it writes
 */
public record LocalContext(Home home, Map<String, String> environment, Terminal terminal) {

    /** Copies the map. */
    public LocalContext {
        environment = Map.copyOf(environment);
    }

    /** Carries out one command of {@code ./landfall}. Returns its exit code. */
    public int run(String... arguments) {
        return line().execute(arguments);
    }

    /** The launcher's verbs with their options. */
    public CommandLine line() {
        return LandfallCommand.line(new CommandContext(terminal, () -> new LocalInstallation(system())))
                .addSubcommand(new DemoCommand(this))
                .addSubcommand(new UpCommand(this))
                .addSubcommand(new DownCommand(this))
                .addSubcommand(new LogsCommand(this))
                .addSubcommand(new CleanCommand(this))
                .addSubcommand(new RestoreLocallyCommand(this));
    }

    /** The system that the settings describe, which are read now. */
    public LandfallSystem system() throws IOException {
        LocalSettings settings = LocalSettings.load(home, environment);
        settings.warnings().forEach(terminal::complain);
        return new LandfallSystem(settings);
    }
}
