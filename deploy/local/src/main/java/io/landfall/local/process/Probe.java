package io.landfall.local.process;

import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.liveness.Heartbeat;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks a process that was ready for a sign of life. The failure of another process must not count against it. */
@FunctionalInterface
public interface Probe {
    /** For a process that is not asked. */
    Probe NONE = () -> true;

    int TIMEOUT_MILLIS = 5_000;

    boolean answers();

    /** Any status counts, and so does the refusal of a port that speaks only HTTPS. */
    static Probe http(String host, ListenPort port) {
        return sending(
                host,
                port,
                "HEAD /favicon.ico HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    }

    static Probe http(ListenPort port) {
        return http("127.0.0.1", port);
    }

    /** Sends an ApiVersions request of version 0. */
    static Probe kafka(ListenPort port) {
        return sending("127.0.0.1", port, HexFormat.of().parseHex("0000000a00120000000000010000"));
    }

    /** Sends an SSLRequest, which needs no login and is not logged. */
    static Probe postgres(ListenPort port) {
        return sending("127.0.0.1", port, HexFormat.of().parseHex("0000000804d2162f"));
    }

    /** Sends an OPTIONS request of version 4. */
    static Probe cassandra(ListenPort port) {
        return sending("127.0.0.1", port, HexFormat.of().parseHex("040000000500000000"));
    }

    /** Reads the time of the file that a {@link Heartbeat} touches. A process of release 1.0 has no such file. */
    static Probe heartbeat(Path file) {
        return () -> {
            long touched = file.toFile().lastModified();
            return touched == 0
                    || Math.abs(System.currentTimeMillis() - touched) < Heartbeat.INTERVAL.toMillis() + TIMEOUT_MILLIS;
        };
    }

    /** Asks the JobManager, which drops a TaskManager whose main thread no longer answers its heartbeats. */
    static Probe taskManager(ListenPort jobManager) {
        return () -> {
            // Without an HTTP client and a JSON parser, which would stay in the supervisor's memory.
            try (Socket socket = new Socket()) {
                socket.connect(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), jobManager.port()), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getOutputStream()
                        .write(("GET /taskmanagers HTTP/1.0\r\nHost: 127.0.0.1:" + jobManager.port() + "\r\n\r\n")
                                .getBytes(StandardCharsets.US_ASCII));
                return !new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .contains("\"taskmanagers\":[]");
            } catch (IOException e) {
                return true; // the JobManager has its own probe
            }
        };
    }

    /** For a question that can block until the process is killed, and is therefore asked in another thread. */
    static Probe blocking(Callable<Boolean> question) {
        return () -> {
            FutureTask<Boolean> answer = new FutureTask<>(question);
            Daemons.start("probe", answer);
            try {
                return answer.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException e) {
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return true;
            }
        };
    }

    /** The kernel accepts connections for a process that hangs, so it must reply or close the connection. */
    private static Probe sending(String host, ListenPort port, byte[] request) {
        return () -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, port.port()), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getOutputStream().write(request);
                new BufferedInputStream(socket.getInputStream()).read();
                return true;
            } catch (IOException e) {
                return !(e instanceof SocketTimeoutException || e instanceof ConnectException);
            }
        };
    }
}
