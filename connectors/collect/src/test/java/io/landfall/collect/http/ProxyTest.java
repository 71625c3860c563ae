package io.landfall.collect.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.landfall.collect.TestingCertificate;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.login.Logins;
import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.source.ApiRequest;
import io.landfall.servers.ProxyServer;
import io.landfall.servers.ServerProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests through tinyproxy and microsocks, to servers that reply with their client's address and logins. */
@Tag("heavy")
class ProxyTest {
    @TempDir
    static Path folder;

    private static HttpServer plain;
    private static HttpsServer secure;
    private static Logins logins;

    @BeforeAll
    static void startServers() throws Exception {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), 0);
        plain = HttpServer.create(address, 0);
        secure = HttpsServer.create(address, 0);
        logins =
                TestingCertificate.in(folder).login(host(secure), "user: a", "password: b", "ca", "certificate", "key");
        secure.setHttpsConfigurator(
                new HttpsConfigurator(logins.at(host(secure)).orElseThrow().tls()));
        for (HttpServer server : List.of(plain, secure)) {
            server.createContext("/", exchange -> {
                String seen = exchange.getRemoteAddress().getAddress().getHostAddress() + " "
                        + exchange.getRequestHeaders().get("Authorization") + " "
                        + exchange.getRequestHeaders().get("Proxy-Authorization");
                exchange.getResponseHeaders().set("Location", "http://" + host(plain) + "/");
                exchange.sendResponseHeaders(
                        exchange.getRequestURI().getPath().equals("/moved") ? 302 : 200, seen.length());
                exchange.getResponseBody().write(seen.getBytes(StandardCharsets.UTF_8));
                exchange.close();
            });
            server.start();
        }
    }

    @AfterAll
    static void stopServers() {
        plain.stop(0);
        secure.stop(0);
    }

    private static String host(HttpServer server) {
        return "127.0.0.2:" + server.getAddress().getPort();
    }

    private static ApiClient client(String scheme, ServerProcess proxy, String password, String exceptions) {
        Settings settings = Settings.of(Map.of(
                "LANDFALL_PROXY",
                scheme + "://" + ProxyServer.USER + "@" + proxy.address(),
                "LANDFALL_PROXY_PASSWORD",
                password,
                "LANDFALL_NO_PROXY",
                exceptions));
        return new ApiClient(
                List.of(host(plain)), ApiSecrets.of(""), logins, OutboundProxy.of(settings), Duration.ofMinutes(1));
    }

    private static String get(ApiClient client, String address) {
        return text(client.get(new ApiRequest("api:x", LocalDate.EPOCH, true, address, Map.of()), false));
    }

    private static String text(ApiAnswer answer) {
        if (answer instanceof Content content) {
            return new String(content.bytes(), StandardCharsets.UTF_8);
        }
        return (answer instanceof Refused refused ? refused.why() : ((ApiAnswer.Later) answer).why()).english();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "socks5"})
    void givesEachLoginOnlyToItsHostAndStillRefusesPrivateHosts(String scheme) throws Exception {
        try (ServerProcess proxy = ProxyServer.start(scheme, folder);
                ApiClient client = client(scheme, proxy, ProxyServer.PASSWORD, "")) {
            for (int i = 0; i < 2; i++) {
                assertThat(get(client, "http://" + host(plain))).isEqualTo("127.0.0.3 null null");
            }
            assertThat(text(client.getFromRegistry("https://" + host(secure))))
                    .isEqualTo("127.0.0.3 [Basic YTpi] null");
            assertThat(text(client.getFromRegistry("https://" + host(secure) + "/moved")))
                    .isEqualTo("127.0.0.3 null null");
            assertThat(text(client.getFromRegistry("http://" + host(secure)))).contains("only sent over https");
            assertThat(get(client, "https://" + host(secure))).contains("private network");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "socks5"})
    void namesAProxyThatRefusesTheLoginAndLeavesItOutForExceptions(String scheme) throws Exception {
        try (ServerProcess proxy = ProxyServer.start(scheme, folder);
                ApiClient client = client(scheme, proxy, "expired", "");
                ApiClient direct = client(scheme, proxy, "expired", "127.0.0.2")) {
            assertThat(List.of(
                            get(client, "http://" + host(plain)),
                            text(client.getFromRegistry("https://" + host(secure)))))
                    .allSatisfy(why -> assertThat(why)
                            .contains("through the proxy " + scheme + "://" + proxy.address())
                            .doesNotContain("expired"));
            assertThat(get(direct, "http://" + host(plain))).isEqualTo("127.0.0.1 null null");
        }
    }
}
