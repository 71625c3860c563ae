package io.landfall.deployer.hdfs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A server that answers as WebHDFS does, with files from memory. */
public final class FakeWebHdfs implements AutoCloseable {
    private static final String ROOT = "/webhdfs/v1/landfall/";

    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, String> modified = new TreeMap<>();
    private final HttpServer server;
    private volatile boolean safeMode;

    /** Starts a server without files on a port of its own. */
    public FakeWebHdfs() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(ROOT, this::answer);
        server.start();
    }

    /** Adds a file by its path below the root. */
    public void put(String path, String content) {
        files.put(path, content);
    }

    /** In safe mode the NameNode answers reads and refuses changes. */
    public void setSafeMode(boolean on) {
        safeMode = on;
    }

    /** A client of this server. */
    public WebHdfs client() {
        return new WebHdfs(
                new JsonHttpClient(),
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                "/landfall");
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(ROOT.length());
        String query = exchange.getRequestURI().getQuery();
        boolean reads = exchange.getRequestMethod().equals("GET");
        String body = reads
                ? query.equals("op=LISTSTATUS") ? listing(path) : files.getOrDefault(path, "")
                : safeMode
                        ? "{\"RemoteException\":{\"exception\":\"SafeModeException\"}}"
                        : change(exchange, path, query);
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        int status = body.isEmpty() ? 404 : !reads && safeMode ? 403 : 200;
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private String change(HttpExchange exchange, String path, String query) throws IOException {
        if (query.startsWith("op=CREATE")) {
            String dataNode = "http://127.0.0.1:" + server.getAddress().getPort() + ROOT + path + "?op=WRITE";
            return "{\"Location\":\"" + dataNode + "\"}";
        }
        if (query.startsWith("op=WRITE")) {
            files.put(path, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            return "{}";
        }
        if (query.startsWith("op=SETTIMES")) {
            modified.put(path, query.replaceFirst(".*modificationtime=(\\d+).*", "$1"));
            return "{}";
        }
        if (query.startsWith("op=RENAME")) {
            String name = query.replaceFirst(".*destination=/landfall/", "").replaceFirst("&.*", "");
            boolean renamed = files.containsKey(path) && !files.containsKey(name);
            if (renamed) {
                files.put(name, files.remove(path));
            }
            return "{\"boolean\":" + renamed + "}";
        }
        return "{\"boolean\":" + (files.remove(path) != null) + "}";
    }

    private String listing(String folder) {
        Map<String, String> children = new TreeMap<>();
        for (String file : files.keySet()) {
            if (file.startsWith(folder + "/")) {
                String rest = file.substring(folder.length() + 1);
                int slash = rest.indexOf('/');
                children.put(slash < 0 ? rest : rest.substring(0, slash), slash < 0 ? "FILE" : "DIRECTORY");
            }
        }
        String entries = children.entrySet().stream()
                .map(child -> "{\"pathSuffix\":\"" + child.getKey() + "\",\"type\":\"" + child.getValue()
                        + "\",\"length\":1,\"modificationTime\":"
                        + modified.getOrDefault(folder + "/" + child.getKey(), "1") + "}")
                .collect(Collectors.joining(","));
        return entries.isEmpty() ? "" : "{\"FileStatuses\":{\"FileStatus\":[" + entries + "]}}";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
