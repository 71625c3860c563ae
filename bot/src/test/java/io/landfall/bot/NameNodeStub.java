package io.landfall.bot;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** Answers what the pages ask of HDFS, from memory. The tests of the whole system ask a real one. */
final class NameNodeStub implements AutoCloseable {
    private static final String ROOT = "/webhdfs/v1/landfall/";
    private static final Map<Path, Map<String, byte[]>> BY_FOLDER = new ConcurrentSkipListMap<>();
    private static final Map<URI, NameNodeStub> RUNNING = new ConcurrentSkipListMap<>();

    private final Map<String, byte[]> files;
    private final HttpServer server;

    NameNodeStub() throws IOException {
        this(new ConcurrentSkipListMap<>());
    }

    /** One that has the files of earlier ones for the same folder, as after a restart. */
    static NameNodeStub of(Path folder) {
        try {
            return new NameNodeStub(BY_FOLDER.computeIfAbsent(folder, any -> new ConcurrentSkipListMap<>()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The one that runs at an address. */
    static Optional<NameNodeStub> at(URI address) {
        return Optional.ofNullable(RUNNING.get(address));
    }

    private NameNodeStub(Map<String, byte[]> files) throws IOException {
        this.files = files;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(ROOT, this::answer);
        server.start();
        RUNNING.put(address(), this);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    void write(String path, Object json) {
        files.put(path, Json.bytes(json));
    }

    void write(String path, String text) {
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    void writeBytes(String path, byte[] bytes) {
        files.put(path, bytes);
    }

    Optional<byte[]> read(String path) {
        return Optional.ofNullable(files.get(path));
    }

    private void change(String path, HttpExchange exchange) throws IOException {
        String query = exchange.getRequestURI().getQuery();
        if (query.equals("content")) {
            files.put(path, exchange.getRequestBody().readAllBytes());
        } else if (query.startsWith("op=RENAME")) {
            files.put(
                    query.replaceFirst(".*destination=/landfall/([^&]*).*", "$1"),
                    Objects.requireNonNull(files.remove(path)));
        } else if (query.startsWith("op=DELETE")) {
            files.remove(path);
        }
        byte[] reply = Json.bytes(Map.of("boolean", true, "Location", address() + ROOT + path + "?content"));
        exchange.sendResponseHeaders(200, reply.length);
        exchange.getResponseBody().write(reply);
        exchange.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(ROOT.length());
        if (!exchange.getRequestMethod().equals("GET")) {
            change(path, exchange);
            return;
        }
        byte[] content = files.getOrDefault(path, new byte[0]);
        String[] range = exchange.getRequestURI().getQuery().split("&offset=|&length=", -1);
        if (range.length == 3) {
            int from = Integer.parseInt(range[1]);
            content = Arrays.copyOfRange(content, from, Math.min(content.length, from + Integer.parseInt(range[2])));
        }
        boolean lists = exchange.getRequestURI().getQuery().contains("LISTSTATUS");
        if (lists) {
            List<Map<String, String>> names = files.keySet().stream()
                    .filter(file -> file.startsWith(path + "/"))
                    .map(file -> Map.of("pathSuffix", file.substring(path.length() + 1)))
                    .toList();
            content = Json.bytes(Map.of("FileStatuses", Map.of("FileStatus", names)));
        }
        exchange.sendResponseHeaders(
                lists || files.containsKey(path) ? 200 : 404, content.length == 0 ? -1 : content.length);
        exchange.getResponseBody().write(content);
        exchange.close();
    }

    @Override
    public void close() {
        RUNNING.remove(address());
        server.stop(0);
    }
}
