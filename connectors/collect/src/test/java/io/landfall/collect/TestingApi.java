package io.landfall.collect;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An HTTP server on loopback. It replies to {@code /a} with {@code ["/a"]}, unless a test sets other replies. */
public final class TestingApi implements AutoCloseable {
    private final HttpServer server;
    private final Map<String, List<String>> replies = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();
    private final List<String> requests = new ArrayList<>();

    TestingApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    public String host() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** Sets the next replies, each as status, blank and body. The last one is repeated. */
    public synchronized void reply(String path, String... next) {
        replies.put(path, new ArrayList<>(List.of(next)));
    }

    /** Sets the {@code Link} header of a path. */
    public synchronized void link(String path, String header) {
        links.put(path, header);
    }

    /** The requests since the last call. */
    public synchronized List<String> takeRequests() {
        List<String> taken = List.copyOf(requests);
        requests.clear();
        return taken;
    }

    private synchronized void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString();
        requests.add(path);
        List<String> next = replies.getOrDefault(path, List.of("200 [\"" + path + "\"]"));
        String[] reply = (next.size() > 1 ? next.remove(0) : next.get(0)).split(" ", 2);
        byte[] body = reply[1].getBytes(StandardCharsets.UTF_8);
        if (links.containsKey(path)) {
            exchange.getResponseHeaders().set("Link", links.get(path));
        }
        exchange.sendResponseHeaders(Integer.parseInt(reply[0]), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
