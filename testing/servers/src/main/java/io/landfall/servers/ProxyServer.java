package io.landfall.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Starts real proxies with a login. They connect from {@link #CLIENT}, by which a server recognises their requests. */
public final class ProxyServer {
    public static final String USER = "landfall";
    public static final String PASSWORD = "s3cret";
    public static final String CLIENT = "127.0.0.3";

    private ProxyServer() {}

    /** Starts tinyproxy for the scheme {@code http}, and microsocks for {@code socks5}. */
    public static ServerProcess start(String scheme, Path folder) throws IOException, InterruptedException {
        int port = ServerProcess.freePort();
        if (scheme.equals("socks5")) {
            return ServerProcess.start(
                    folder,
                    port,
                    "microsocks",
                    "-i",
                    "127.0.0.1",
                    "-p",
                    "" + port,
                    "-b",
                    CLIENT,
                    "-u",
                    USER,
                    "-P",
                    PASSWORD);
        }
        Files.write(
                folder.resolve("tinyproxy.conf"),
                List.of(
                        "Listen 127.0.0.1",
                        "Port " + port,
                        "Bind " + CLIENT,
                        "Timeout 60",
                        "BasicAuth " + USER + " " + PASSWORD));
        return ServerProcess.start(folder, port, "tinyproxy", "-d", "-c", "tinyproxy.conf");
    }
}
