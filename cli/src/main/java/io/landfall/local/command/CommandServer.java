package io.landfall.local.command;

import io.landfall.cli.CommandTree;
import io.landfall.cli.context.CommandContext;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.deployer.DeployerMain;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.LocalSettings;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out commands that only read, in the deployer's process, because the start of a new process takes longer than they do.
 * {@code ./landfall} asks it first. Without an answer it carries out the command itself.
 */
public final class CommandServer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandServer.class);
    private static final Set<String> READING = Set.of("status", "deployments");
    private static final int PATIENCE_MILLIS = 1_000;
    private static final int WORDS = 3;

    private final ServerSocket socket;
    private final Home home;
    private final Installation installation;

    private CommandServer(ServerSocket socket, Home home, Installation installation) {
        this.socket = socket;
        this.home = home;
        this.installation = installation;
    }

    /** Runs the deployer with these arguments, and answers commands beside it. */
    public static void main(String[] arguments) throws IOException {
        Home home = new Home(Path.of(System.getProperty("landfall.home", ".")));
        LocalSettings settings = LocalSettings.load(home, System.getenv());
        Installation installation = new LocalInstallation(new LandfallSystem(settings));
        ServerSocket socket = new ServerSocket(settings.commandPort().port(), 0, InetAddress.getLoopbackAddress());
        Daemons.start("commands", new CommandServer(socket, home, installation));
        DeployerMain.main(arguments);
    }

    @Override
    public void run() {
        try (socket) { // After an error nothing listens, so that callers do not wait.
            while (true) {
                try (Socket caller = socket.accept()) {
                    caller.setSoTimeout(PATIENCE_MILLIS);
                    answer(caller);
                } catch (IOException e) {
                    LOG.debug("a command was not answered", e);
                }
            }
        } catch (IOException e) {
            LOG.warn("the port for commands can't be closed", e);
        }
    }

    /** The first line names the tree of the caller, whether colours may be used, and the command. Nothing else is answered. */
    private void answer(Socket caller) throws IOException {
        BufferedReader request =
                new BufferedReader(new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8));
        String line = request.readLine();
        List<String> words = line == null ? List.of() : List.of(line.split("\t", -1));
        if (words.size() <= WORDS
                || !words.get(0).equals("landfall")
                || !home.root().toString().equals(words.get(1))
                || !READING.contains(words.get(WORDS))) {
            return;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal =
                new Terminal(stream(out), stream(err), false, words.get(2).equals("true"));
        int exitCode = new CommandTree(new CommandContext(terminal, () -> installation))
                .run(words.subList(WORDS, words.size()).toArray(String[]::new));
        if (err.size() == 0) { // The caller shows what is wrong when it carries out the command itself.
            OutputStream answer = caller.getOutputStream();
            answer.write((exitCode + "\n").getBytes(StandardCharsets.UTF_8));
            out.writeTo(answer);
            answer.flush();
        }
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, false, StandardCharsets.UTF_8);
    }
}
