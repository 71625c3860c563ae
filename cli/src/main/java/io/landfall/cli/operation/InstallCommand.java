package io.landfall.cli.operation;

import io.landfall.cli.context.LocalContext;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.supervision.SystemdUnit;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes the unit for the systemd of the calling user. */
@Command(
        name = "install",
        description = {
            "Writes ~/.config/systemd/user/landfall.service, which runs ./landfall serve as this user, and prints the commands that start it now and at each boot.",
            "The service takes its settings from .env."
        })
public final class InstallCommand implements Callable<Integer> {
    private final LocalContext context;

    @Option(names = "--print", description = "Print the unit instead of writing it.")
    private boolean print;

    public InstallCommand(LocalContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Terminal terminal = context.terminal();
        LocalSettings.load(context.home(), Map.of()); // refuses now what the service would refuse
        context.environment().keySet().stream()
                .filter(name -> name.startsWith("LANDFALL_"))
                .sorted()
                .forEach(name -> terminal.complain(
                        name + " is set in this shell, which the service does not see; put it into .env"));
        String unit = new SystemdUnit(
                        context.home().root(), variable("JAVA_HOME", ""), variable("PATH", "/usr/bin:/bin"))
                .text();
        if (print) {
            terminal.out().print(unit);
            return 0;
        }
        Path folder = Path.of(
                variable("XDG_CONFIG_HOME", variable("HOME", System.getProperty("user.home")) + "/.config"),
                "systemd/user");
        Path file = Files.writeString(Files.createDirectories(folder).resolve("landfall.service"), unit);
        String user = System.getProperty("user.name");
        if (user.equals("root")) {
            terminal.complain("this unit runs Landfall as root; an ordinary user is safer (docs/server/install.md)");
        }
        terminal.say("Wrote " + file + ". This starts Landfall now and at each boot:");
        terminal.say("  sudo loginctl enable-linger " + user);
        terminal.say("  systemctl --user daemon-reload");
        terminal.say("  systemctl --user enable --now landfall");
        return 0;
    }

    private String variable(String name, String fallback) {
        String value = context.environment().getOrDefault(name, "");
        return value.isEmpty() ? fallback : value;
    }
}
