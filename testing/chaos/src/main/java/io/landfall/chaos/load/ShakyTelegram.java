package io.landfall.chaos.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Stands between the bot and the local chat, and does what Telegram does now and then: it begins again with smaller numbers of
 * updates, and sends an unreadable update.
 */
final class ShakyTelegram implements AutoCloseable {
    private static final int FIRST_SHIFT = 1_000_000_000;
    private static final int FALL = 10_000_000;
    private static final String UPDATE_ID = "update_id";

    private final URI chat;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client = HttpClient.newHttpClient();
    private int shift = FIRST_SHIFT;
    private boolean falls;
    private boolean spoils;
    private int fallen;
    private int spoiled;

    /** Passes on what it is asked at a port to this chat. */
    ShakyTelegram(int port, URI chat) throws IOException {
        this.chat = chat;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/", this::pass);
        server.start();
    }

    /** Begins with smaller numbers as soon as no update waits, as Telegram does after a week without any. */
    synchronized void fall() {
        falls = true;
    }

    /** Puts an unreadable update before the next ones. */
    synchronized void spoil() {
        spoils = true;
    }

    /** How often the numbers fell, and how many updates were unreadable. */
    synchronized String inWords() {
        return "smaller-ids=%d unreadable=%d".formatted(fallen, spoiled);
    }

    private void pass(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString();
            boolean isPoll = path.toLowerCase(Locale.ROOT).endsWith("/getupdates");
            byte[] asked = exchange.getRequestBody().readAllBytes();
            String type = exchange.getRequestHeaders().getFirst("Content-Type");
            HttpRequest request = HttpRequest.newBuilder(chat.resolve(path))
                    .header("Content-Type", type == null ? "application/json" : type)
                    .method(
                            exchange.getRequestMethod(),
                            HttpRequest.BodyPublishers.ofByteArray(isPoll ? question(asked) : asked))
                    .build();
            HttpResponse<byte[]> response = client.send(request, HttpResponse.BodyHandlers.ofByteArray());
            byte[] answer = isPoll && response.statusCode() == 200 ? answer(response.body()) : response.body();
            exchange.getResponseHeaders()
                    .set(
                            "Content-Type",
                            response.headers().firstValue("Content-Type").orElse("application/json"));
            exchange.sendResponseHeaders(response.statusCode(), answer.length == 0 ? -1 : answer.length);
            exchange.getResponseBody().write(answer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte[] question(byte[] asked) throws IOException {
        ObjectNode poll = (ObjectNode) Json.mapper().readTree(asked);
        int offset = poll.path("offset").asInt();
        poll.put("offset", offset == 0 ? 0 : offset - shift);
        poll.put("timeout", Math.min(1, poll.path("timeout").asInt()));
        return Json.bytes(poll);
    }

    private synchronized byte[] answer(byte[] body) throws IOException {
        JsonNode answer = Json.mapper().readTree(body);
        ArrayNode updates = (ArrayNode) answer.path("result");
        for (JsonNode update : updates) {
            ((ObjectNode) update).put(UPDATE_ID, update.path(UPDATE_ID).asInt() + shift);
        }
        if (updates.isEmpty() && falls) {
            shift -= FALL;
            falls = false;
            fallen++;
        } else if (!updates.isEmpty() && spoils) {
            ObjectNode unreadable = Json.mapper().createObjectNode();
            unreadable.put(UPDATE_ID, updates.get(0).path(UPDATE_ID).asInt() - 1);
            unreadable.putObject("message").put("message_id", "none").put("date", "never");
            updates.insert(0, unreadable);
            spoils = false;
            spoiled++;
        }
        return Json.bytes(answer);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
