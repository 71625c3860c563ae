package io.landfall.servers;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** An installed program that listens on loopback. If it is missing, the test is skipped with the reason; in CI it fails. */
public final class ServerProcess implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

    private final Process process;
    private final int port;
    private final Path log;

    private ServerProcess(Process process, int port, Path log) {
        this.process = process;
        this.port = port;
        this.log = log;
    }

    /** A port that is free now, and that no earlier call returned. */
    public static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return GIVEN.add(socket.getLocalPort()) ? socket.getLocalPort() : freePort();
        }
    }

    /** Starts a program with a folder as its home, and waits until it listens. */
    public static ServerProcess start(Path folder, int port, String... command)
            throws IOException, InterruptedException {
        Path log = folder.resolve(port + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("HOME", folder.toString());
        ServerProcess server;
        try {
            server = new ServerProcess(builder.start(), port, log);
        } catch (IOException e) {
            Assumptions.assumeTrue("true".equals(System.getenv("CI")), command[0] + " is missing; .ci/run installs it");
            throw e;
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!server.listens()) {
            if (server.process.waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() > deadline) {
                server.close();
                throw new IOException(command[0] + " does not listen: " + server.log());
            }
        }
        return server;
    }

    private boolean listens() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (ConnectException e) {
            return false;
        }
    }

    /** As {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** Its output so far. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
