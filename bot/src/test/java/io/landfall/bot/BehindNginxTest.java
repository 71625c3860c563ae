package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WebServer;
import io.landfall.chat.Browser;
import io.landfall.contract.settings.WebAccess;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads and refusals through the real nginx. */
@Tag("heavy")
class BehindNginxTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void aDownloadIsWholeOrFails(String version) throws Exception {
        byte[] megabyte = "1234567\n".repeat(1 << 17).getBytes(StandardCharsets.UTF_8);
        WebFeature rows = routes -> routes.get(
                "/{megabytes}/{end}",
                context -> Download.attachment(context, "rows", "csv").send(out -> {
                    try (out) {
                        for (int i = 0; i < Integer.parseInt(context.pathParam("megabytes")); i++) {
                            out.write(megabyte);
                        }
                    }
                    if (context.pathParam("end").equals("fails")) {
                        throw new IOException("the source is gone");
                    }
                }));
        try (WebServer server = new WebServer(
                        List.of(rows), new WebAccess(Optional.empty(), "127.0.0.1", Optional.empty()), 0);
                ServerProcess nginx = Nginx.before(server.port(), folder, "proxy_http_version " + version + ";")) {
            assertThat(get(nginx, "/0/whole", "identity").body()).isEmpty();
            assertThat(get(nginx, "/6/whole", "identity").body().length()).isEqualTo(6 << 20);
            assertThat(get(nginx, "/1/fails", "gzip").statusCode()).isEqualTo(500);
            if (version.equals("1.1")) {
                assertThatThrownBy(() -> get(nginx, "/6/fails", "identity")).isInstanceOf(IOException.class);
                return;
            }
            assertThat(get(nginx, "/6/fails", "identity").statusCode()).isEqualTo(500);
            assertThat(get(nginx, "/6/whole", "gzip").headers().firstValue("Content-Length"))
                    .contains("6291456");
            HttpResponse<String> large = get(nginx, "/257/whole", "identity");
            assertThat(large.statusCode()).isEqualTo(505);
            assertThat(large.body()).contains("256 MB", "proxy_http_version 1.1");
        }
    }

    @Test
    void thePagesExplainARefusalOfTheProxyInTheirOwnWords() throws Exception {
        String file = Files.write(folder.resolve("large.csv"), new byte[2_000]).toString();
        try (Offices offices = new Offices(folder, Offices.CONTRACT);
                ServerProcess nginx =
                        Nginx.before(URI.create(offices.address("/")).getPort(), folder, "client_max_body_size 1k;");
                Browser browser = Browser.start(folder.resolve("browser"), false)) {
            offices.look();
            Map.of(
                            "/files?dataset=" + Offices.DATASET,
                            "#notice",
                            new LinkedOffices(offices).link("North"),
                            "#drop .problem")
                    .forEach((page, reason) -> {
                        browser.driver().get("http://" + nginx.address() + page);
                        browser.all("#chosen").get(0).sendKeys(file);
                        assertThat(browser.await(reason, "client_max_body_size").getText())
                                .doesNotContain("<");
                    });
        }
    }

    private HttpResponse<String> get(ServerProcess nginx, String path, String encoding) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://" + nginx.address() + path))
                        .header("Accept-Encoding", encoding)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
