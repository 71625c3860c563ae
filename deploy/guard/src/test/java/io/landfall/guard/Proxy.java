package io.landfall.guard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The swarm's proxy with its own configuration, on free ports, before a server that answers 200, or nothing at a path named "broken". */
final class Proxy implements AutoCloseable {
    static final Path NGINX = Path.of("/usr/sbin/nginx");

    private static final Path CONFIGURATION = Path.of("../swarm/config");
    private static final Pattern LISTENS = Pattern.compile("listen (\\d+);");
    private static final String PASSWORD = "secret";
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(60);

    private final HttpServer behind;
    private final Process nginx;
    private final Map<Integer, Integer> ports;

    private Proxy(HttpServer behind, Process nginx, Map<Integer, Integer> ports) {
        this.behind = behind;
        this.nginx = nginx;
        this.ports = ports;
    }

    static Proxy start(Path folder) throws IOException {
        HttpServer behind = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        behind.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        for (String path : List.of("/broken", "/send/broken", "/login/broken")) {
            behind.createContext(path, HttpExchange::close);
        }
        behind.createContext("/api/datasets", exchange -> {
            exchange.sendResponseHeaders(exchange.getRequestHeaders().containsKey("Authorization") ? 200 : 401, -1);
            exchange.close();
        });
        behind.start();
        Map<Integer, Integer> ports = new HashMap<>();
        StringBuilder configuration = new StringBuilder();
        Matcher listens = LISTENS.matcher(moved("nginx.conf", folder)
                .replaceAll(
                        "\\$interface [a-z-]+:\\d+",
                        "\\$interface 127.0.0.1:" + behind.getAddress().getPort()));
        while (listens.find()) {
            int port = ServerProcess.freePort();
            ports.put(Integer.valueOf(listens.group(1)), port);
            listens.appendReplacement(configuration, "listen 127.0.0.1:" + port + ";");
        }
        listens.appendTail(configuration);
        Files.writeString(folder.resolve("nginx.conf"), configuration);
        Files.writeString(folder.resolve("landfall.conf"), moved("nginx-server.conf", folder));
        Files.writeString(folder.resolve("web-users"), "landfall:{PLAIN}" + PASSWORD + "\n");
        Path output = folder.resolve("nginx.log");
        Process nginx = new ProcessBuilder(
                        NGINX.toString(),
                        "-e",
                        "stderr",
                        "-c",
                        folder.resolve("nginx.conf").toString(),
                        "-g",
                        "daemon off; user root;")
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Proxy proxy = new Proxy(behind, nginx, ports);
        proxy.awaitAnswer(output);
        return proxy;
    }

    /** A file of the swarm's configuration, with its paths in the test's folder. */
    private static String moved(String file, Path folder) throws IOException {
        return Files.readString(CONFIGURATION.resolve(file))
                .replaceAll("(/tmp|/etc/nginx|/run/secrets)/", Matcher.quoteReplacement(folder + "/"));
    }

    private void awaitAnswer(Path output) throws IOException {
        long deadline = System.nanoTime() + PATIENCE;
        while (true) {
            try {
                RawHttp.status(ports.values().iterator().next(), "GET", "/");
                return;
            } catch (IOException e) {
                if (!nginx.isAlive() || System.nanoTime() > deadline) {
                    close();
                    throw new IOException("nginx does not answer: " + Files.readString(output), e);
                }
                LockSupport.parkNanos(20_000_000);
            }
        }
    }

    private int port(int published) {
        return Objects.requireNonNull(ports.get(published));
    }

    /** The status that somebody with the password gets. */
    int status(int published, String method, String target) throws IOException {
        String login = Base64.getEncoder().encodeToString(("landfall:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return RawHttp.status(port(published), method, target, "Authorization: Basic " + login);
    }

    /** The status that somebody without it gets. */
    int statusWithoutPassword(int published, String target) throws IOException {
        return RawHttp.status(port(published), "GET", target);
    }

    @Override
    public void close() {
        nginx.destroy();
        behind.stop(0);
    }
}
