package io.landfall.local.process;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Asks a process that was ready for a sign of life. The answer must not depend on any other process. */
@FunctionalInterface
public interface Probe {
    /** For a process without a port to ask. */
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
