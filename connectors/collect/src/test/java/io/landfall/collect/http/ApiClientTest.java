package io.landfall.collect.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Later;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.login.Logins;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.ApiRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiClientTest {
    private final List<String> seen = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;
    private String host;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        host = "127.0.0.1:" + server.getAddress().getPort();
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ApiClient client() {
        return new ApiClient(
                List.of(host),
                ApiSecrets.of("key@127.0.0.1=a b&c"),
                Logins.of(""),
                Optional.empty(),
                Duration.ofSeconds(20));
    }

    private void path(String path, int status, Map<String, String> headers, String body) {
        server.createContext(path, exchange -> {
            seen.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("X-Key"));
            headers.forEach((name, value) -> exchange.getResponseHeaders().set(name, value));
            send(exchange, status, body, 0);
        });
    }

    private static void send(HttpExchange exchange, int status, String body, int cut) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes, 0, bytes.length - cut);
        exchange.close();
    }

    private static ApiRequest request(String address, Map<String, String> headers) {
        return new ApiRequest("api:x", LocalDate.EPOCH, true, address, headers);
    }

    private ApiAnswer get(String path) throws IOException {
        try (ApiClient client = client()) {
            return client.get(request("http://" + host + path, Map.of()), true);
        }
    }

    @Test
    void givesTheBytesOfAnAnswer() throws IOException {
        path("/", 200, Map.of(), "{\"a\": [1, 2]}");
        assertThat(get("/x?y=1"))
                .isInstanceOfSatisfying(
                        Content.class,
                        answer -> assertThat(answer.bytes()).asString().isEqualTo("{\"a\": [1, 2]}"));
    }

    @Test
    void saysWhatTheApiSays() throws IOException {
        path("/a", 400, Map.of(), "{\"error\":true,\"reason\":\"Parameter 'place' is missing.\"}");
        path("/b", 403, Map.of(), "<html><body><h1>No</h1> entry</body></html>");
        path("/c", 404, Map.of(), "{\"error\":{\"code\":7,\"message\":\"no such thing\"}}");
        path("/d", 422, Map.of(), "{\"detail\":[{\"loc\":[\"q\"],\"msg\":\"field required\"}]}");
        assertAnswer(get("/a"), new Refused(400, Message.text("status 400: Parameter 'place' is missing")));
        assertAnswer(get("/b"), new Refused(403, Message.text("status 403: No entry")));
        assertAnswer(get("/c"), new Refused(404, Message.text("status 404: no such thing")));
        assertThat(get("/d")).isInstanceOf(Refused.class);
    }

    @Test
    void waitsAsLongAsTheApiWants() throws IOException {
        path("/a", 429, Map.of("Retry-After", "7"), "slow down");
        path("/b", 503, Map.of("Retry-After", "Fri, 31 Dec 9999 23:59:59 GMT"), "");
        path("/c", 500, Map.of("Retry-After", "soon"), "");
        assertAnswer(get("/a"), new Later(Duration.ofSeconds(7), Message.text("status 429: slow down")));
        assertAnswer(get("/b"), new Later(Duration.ofHours(1), Message.text("status 503")));
        assertAnswer(get("/c"), new Later(Duration.ZERO, Message.text("status 500")));
    }

    @Test
    void asksAgainForAnswersThatWereCut() throws IOException {
        server.createContext("/cut", exchange -> send(exchange, 200, "{\"a\": [1, 2, 3]}", 5));
        path("/half", 200, Map.of(), "{\"a\": [1, 2");
        path("/comma", 200, Map.of(), "{\"a\": [1,");
        path("/html", 200, Map.of(), "<html>Welcome</html>");
        assertThat(get("/cut")).isInstanceOf(Later.class);
        assertAnswer(get("/half"), new Later(Duration.ZERO, Message.text("the answer ends too early")));
        assertAnswer(get("/comma"), new Later(Duration.ZERO, Message.text("the answer ends too early")));
        assertAnswer(get("/html"), new Refused(Message.text("the answer is not JSON: Welcome")));
    }

    @Test
    void readsNoMoreThanItNeedsOfAnEndlessAnswer() throws IOException {
        AtomicLong sent = new AtomicLong();
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] block = new byte[1 << 20];
            while (sent.get() < 1_000) {
                exchange.getResponseBody().write(block);
                sent.incrementAndGet();
            }
        });
        assertThat(get("/"))
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> assertThat(refused.why().english()).contains("longer than 16 MB"));
        assertThat(sent.get()).as("MB that were sent").isLessThan(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "[::1]", "2130706433", "0.0.0.0"})
    void reachesNoPrivateHostThatTheAdminHasNotAllowed(String name) throws IOException {
        path("/", 200, Map.of(), "{}");
        int port = server.getAddress().getPort();
        try (ApiClient client = new ApiClient(
                List.of("127.0.0.1:1"), ApiSecrets.of(""), Logins.of(""), Optional.empty(), Duration.ofSeconds(20))) {
            assertThat(client.get(request("http://" + name + ":" + port + "/", Map.of()), true))
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.why().english()).contains("private network"));
        }
        assertThat(seen).isEmpty();
    }

    @Test
    void checksEveryStepOfARedirection() throws IOException {
        path(
                "/out",
                302,
                Map.of("Location", "http://localhost:" + server.getAddress().getPort() + "/secret"),
                "");
        path("/file", 302, Map.of("Location", "file:///etc/passwd"), "");
        path("/round", 302, Map.of("Location", "/round"), "");
        path("/in", 301, Map.of("Location", "/there"), "");
        path("/there", 200, Map.of(), "[]");
        assertThat(get("/out")).isInstanceOf(Refused.class);
        assertThat(get("/file")).isInstanceOf(Refused.class);
        assertAnswer(get("/round"), new Refused(Message.text("it redirects again and again")));
        assertThat(get("/in")).isInstanceOf(Content.class);
        assertThat(seen).noneMatch(request -> request.startsWith("/secret"));
    }

    @Test
    void sendsSecretsToTheirHostOnly() throws IOException {
        path("/", 200, Map.of(), "[]");
        try (ApiClient client = client()) {
            assertThat(client.get(
                            request("http://" + host + "/?k={secret.key}", Map.of("X-Key", "Bearer {secret.key}")),
                            true))
                    .isInstanceOf(Content.class);
            assertThat(client.get(request("http://localhost:1/?k={secret.key}", Map.of()), true))
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.why().english())
                                    .contains("no secret 'key' for localhost")
                                    .doesNotContain("a b"));
        }
        assertThat(seen).containsExactly("/?k=a+b%26c Bearer a b&c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"93.184.216.34", "172.32.0.1", "2a00:1450:4010:c05::8a"})
    void knowsPublicAddresses(String address) throws UnknownHostException {
        assertThat(PublicAddresses.isPublic(InetAddress.getByName(address))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.8.8.8", "10.0.0.1", "172.16.0.1", "192.168.1.1", "100.64.0.1", "169.254.169.254", "0.1.2.3",
                        "224.0.0.1",
                "255.255.255.255", "198.18.0.1", "::1", "::", "fe80::1", "fc00::1", "fd12::1", "::ffff:10.0.0.1",
                "64:ff9b::a00:1", "2002:a00:1::", "2001:0:1::", "ff02::1"
            })
    void knowsOtherAddresses(String address) throws UnknownHostException {
        assertThat(PublicAddresses.isPublic(InetAddress.getByName(address))).isFalse();
    }

    private static void assertAnswer(ApiAnswer actual, ApiAnswer expected) {
        assertThat(actual)
                .hasSameClassAs(expected)
                .usingRecursiveComparison()
                .withComparatorForType(Comparator.comparing(Message::english), Message.class)
                .isEqualTo(expected);
    }
}
