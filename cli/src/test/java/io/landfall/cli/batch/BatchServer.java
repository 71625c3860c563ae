package io.landfall.cli.batch;

import io.landfall.cli.CommandTree;
import io.landfall.cli.context.LocalContext;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Carries out the commands of {@code testing/batch/client.sh}, one at a time. They pass through a folder that only its owner can
 * open, so other users of the machine can't give commands.
 *
 * <ol>
 *   <li>The caller makes a subfolder with the file {@code words}: its working directory and the arguments, each followed by NUL.
 *   <li>It sends the name of the subfolder to the port in the file {@code port}.
 *   <li>The command writes to {@code out} and {@code err} in the subfolder.
 *   <li>The caller receives the exit code, and closes the connection.
 * </ol>
 */
public final class BatchServer {
    private BatchServer() {}

    /** Serves the folder in the last argument, until the standard input closes. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[arguments.length - 1]);
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            try {
                thread.getThreadGroup().uncaughtException(thread, failure);
            } finally {
                System.exit(1); // the command may have left threads behind
            }
        });
        atEndOf(System.in, () -> System.exit(0));
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try (ServerSocket socket = new ServerSocket(0, 0, loopback)) {
            Path port = Files.writeString(folder.resolve("port"), socket.getLocalPort() + "\n");
            port.toFile().deleteOnExit();
            System.out.println("ready");
            while (true) {
                answer(socket.accept(), folder);
            }
        }
    }

    private static void answer(Socket caller, Path folder) throws IOException {
        InputStream request = caller.getInputStream();
        String name = new BufferedReader(new InputStreamReader(request, StandardCharsets.UTF_8)).readLine();
        if (name == null || !name.matches("\\w+") || !Files.isDirectory(folder.resolve(name))) {
            caller.close();
            return;
        }
        AtomicBoolean isRunning = new AtomicBoolean(true);
        atEndOf(request, () -> {
            if (isRunning.get()) {
                System.exit(1); // the caller was killed, and nothing else stops a command that hangs
            }
        });
        int exitCode = run(folder.resolve(name));
        isRunning.set(false);
        caller.getOutputStream().write((exitCode + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** After an {@link Error} the streams stay in place, so that the caller gets the stack trace. */
    private static int run(Path call) throws IOException {
        String[] words = new String(Files.readAllBytes(call.resolve("words")), StandardCharsets.UTF_8).split("\0", -1);
        PrintStream ownErr = System.err;
        Terminal terminal = new Terminal(appendTo(call.resolve("out")), appendTo(call.resolve("err")), false, false);
        System.setProperty("landfall.caller", words[0]);
        System.setOut(terminal.out());
        System.setErr(terminal.err());
        Home home = new Home(Path.of(System.getProperty("landfall.home", ".")));
        int exitCode = new CommandTree(new LocalContext(home, System.getenv(), terminal))
                .run(Arrays.copyOfRange(words, 1, words.length - 1));
        System.setErr(ownErr);
        terminal.out().close();
        terminal.err().close();
        return exitCode;
    }

    private static PrintStream appendTo(Path file) throws IOException {
        return new PrintStream(new FileOutputStream(file.toFile(), true), true, StandardCharsets.UTF_8);
    }

    /** Closes a stream when the other side has, and then acts. */
    private static void atEndOf(InputStream stream, Runnable action) {
        Runnable awaitEnd = () -> {
            try (stream) {
                stream.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                action.run();
            }
        };
        new Thread(awaitEnd, "await the end of a stream").start();
    }
}
