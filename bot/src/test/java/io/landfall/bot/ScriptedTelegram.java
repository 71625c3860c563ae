package io.landfall.bot;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A Bot API below a path, with groups that move, topics that close, slow uploads, and files on its disk. */
final class ScriptedTelegram implements AutoCloseable {
    static final String TOKEN = "1:secret";
    static final long GROUP = -5;
    static final long SUPERGROUP = -1_000_000_000_005L;
    static final int CLOSED_TOPIC = 13;

    /** Of each text, as {@code chat/topic}. */
    final List<String> places = new CopyOnWriteArrayList<>();

    final List<String> texts = new CopyOnWriteArrayList<>();
    final Set<String> clients = ConcurrentHashMap.newKeySet();
    final AtomicInteger uploads = new AtomicInteger();

    /** Uploads are not read before this. */
    final CompletableFuture<Boolean> flowing = new CompletableFuture<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    /** Not on 127.0.0.1, for which no proxy is used. */
    ScriptedTelegram() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.2", 0), 0);
        server.setExecutor(threads);
        server.createContext("/gate/bot" + TOKEN + "/", exchange -> reply(exchange, answer(exchange)));
        server.createContext("/gate/file/bot" + TOKEN + "/documents/a.csv", exchange -> reply(exchange, "downloaded"));
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.2:" + server.getAddress().getPort() + "/gate/");
    }

    private String answer(HttpExchange exchange) throws IOException {
        String method =
                exchange.getRequestURI().getPath().replaceFirst(".*/", "").toLowerCase(Locale.ROOT);
        if (method.equals("senddocument")) {
            uploads.incrementAndGet();
            flowing.join();
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            return ok("{'message_id':999,'date':1}");
        }
        JsonNode asked = Json.mapper().readTree(exchange.getRequestBody());
        return switch (method) {
            case "getme" -> ok("{'id':1,'is_bot':true,'first_name':'L','username':'l_bot'}");
            case "getupdates" -> ok("[]");
            case "getfile" -> ok("{'file_path':" + asked.get("file_id") + "}");
            default -> message(method, asked);
        };
    }

    private String message(String method, JsonNode asked) {
        long chat = asked.path("chat_id").asLong();
        int topic = asked.path("message_thread_id").asInt();
        String refusal = "{'ok':false,'error_code':400,'description':'Bad Request: ";
        if (chat == GROUP) {
            return refusal + "group chat was upgraded to a supergroup chat','parameters':{'migrate_to_chat_id':"
                    + SUPERGROUP + "}}";
        }
        if (topic == CLOSED_TOPIC) {
            return refusal + "TOPIC_CLOSED'}";
        }
        if (method.equals("sendmessage")) {
            places.add(chat + "/" + topic);
            texts.add(asked.path("text").asText());
        }
        return ok("{'message_id':" + places.size() + ",'date':1}");
    }

    private static String ok(String result) {
        return "{'ok':true,'result':" + result + "}";
    }

    private void reply(HttpExchange exchange, String answer) throws IOException {
        try (exchange) {
            clients.add(exchange.getRemoteAddress().getAddress().getHostAddress());
            byte[] body = answer.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.contains("error_code") ? 400 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        flowing.complete(true);
        server.stop(0);
        threads.shutdownNow();
    }
}
