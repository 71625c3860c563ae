package io.landfall.local;

import io.landfall.cli.CommandTree;
import io.landfall.cli.context.LocalContext;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.nio.file.Path;

/** The command line behind {@code ./landfall}. {@code -Dlandfall.home} names the built tree. */
public final class LandfallMain {
    private LandfallMain() {}

    /** Carries out one command and exits with its code. */
    public static void main(String[] arguments) {
        Home home = new Home(Path.of(System.getProperty("landfall.home", ".")));
        Terminal terminal = Terminal.ofThisProcess(System.getenv());
        System.exit(new CommandTree(new LocalContext(home, System.getenv(), terminal)).run(arguments));
    }
}
