package io.landfall.contract.hdfs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client of the HTTP interfaces of Landfall's services: JSON in and out. */
public final class JsonHttpClient {
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SERVICE_CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration COMMAND_CONNECT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration DOWNLOAD = Duration.ofSeconds(60);

    private static final int NOT_FOUND = 404;

    private final Duration connectTimeout;
    private final Duration timeout;
    private @Nullable HttpClient client;

    /** A client with short timeouts, for a service that tries again by itself. */
    public JsonHttpClient() {
        this(SERVICE_CONNECT_TIMEOUT, SERVICE_TIMEOUT);
    }

    private JsonHttpClient(Duration connectTimeout, Duration timeout) {
        this.connectTimeout = connectTimeout;
        this.timeout = timeout;
    }

    /** Built at the first request: its TLS set-up and its thread delay the start and the end of a short command. */
    private synchronized HttpClient client() {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(connectTimeout)
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .build();
        }
        return client;
    }

    /** A client that waits for a busy server, for a command that has one attempt. An ended server fails at once. */
    public static JsonHttpClient forCommands() {
        return new JsonHttpClient(COMMAND_CONNECT_TIMEOUT, COMMAND_TIMEOUT);
    }

    /**
     * What a server answered.
     *
     * @param status HTTP status
     * @param body the text
     */
    public record Answer(int status, String body) {
        /** Whether the request was carried out. */
        public boolean isOk() {
            return status >= 200 && status < 300;
        }

        public JsonNode json() throws IOException {
            try {
                return Json.mapper().readTree(body);
            } catch (JsonProcessingException e) {
                throw new IOException("the answer is not JSON: " + e.getOriginalMessage(), e);
            }
        }
    }

    public Answer get(URI uri) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri).GET());
    }

    /** The bytes of a resource; empty if there is none. */
    Optional<byte[]> bytes(URI uri) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri).timeout(timeout).GET().build();
        HttpResponse<byte[]> response = client().send(request, HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() == NOT_FOUND) {
            return Optional.empty();
        }
        if (!new Answer(response.statusCode(), "").isOk()) {
            throw new IOException(uri + " answers with status " + response.statusCode());
        }
        return Optional.of(response.body());
    }

    /** Gets JSON; any status but success is an error. */
    public JsonNode getJson(URI uri) throws IOException, InterruptedException {
        Answer answer = get(uri);
        if (!answer.isOk()) {
            throw new IOException(uri + " answers with status " + answer.status());
        }
        return answer.json();
    }

    /** Copies a resource to a file; any status but success is an error. */
    public void download(URI uri, Path file) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri).timeout(DOWNLOAD).GET().build();
        int status =
                client().send(request, HttpResponse.BodyHandlers.ofFile(file)).statusCode();
        if (status < 200 || status >= 300) {
            throw new IOException(uri + " answers with status " + status);
        }
    }

    /** Sends a request with any method. */
    public Answer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return send(request, timeout);
    }

    /** Sends a request with any method, and waits this long for the answer. */
    public Answer send(HttpRequest.Builder request, Duration patience) throws IOException, InterruptedException {
        HttpResponse<String> response = client().send(
                        request.timeout(patience).build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
        return new Answer(response.statusCode(), response.body());
    }
}
