package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartingPagesTest {
    @Test
    void aTabIsNotMissingBeforeTheContractsAreRead(@TempDir Path folder) throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT);
                WebServer server =
                        offices.lone.bot.pages(0, Pages.startingUntil(offices.lone.bot.parts.watchDatasets::hasRead))) {
            HttpResponse<String> early = get(server, Offices.PAGE + "/senders");
            assertThat(early.statusCode()).isEqualTo(503);
            assertThat(early.body()).startsWith("Landfall запускается");
            assertThat(early.headers().allValues("Refresh")).containsExactly("3");
            assertThat(get(server, "/datasets/unknown").statusCode()).isEqualTo(404);

            offices.look();

            assertThat(get(server, Offices.PAGE + "/senders").statusCode()).isEqualTo(200);
            assertThat(get(server, "/datasets/unknown/senders").statusCode()).isEqualTo(404);
        }
    }

    private static HttpResponse<String> get(WebServer server, String path) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + server.port() + path);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(address)
                                .header("Accept-Language", "ru")
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
