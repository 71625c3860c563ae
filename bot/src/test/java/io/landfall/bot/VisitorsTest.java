package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.event.EventData;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages where other machines see them: people log in with a link of the bot. */
class VisitorsTest {
    private static final Pattern LINK = Pattern.compile("http://\\S+/login/[\\w-]+");
    private static final Pattern INVITATION = Pattern.compile("<code>(/start [\\w-]+)</code>");

    @TempDir
    private Path folder;

    private URI address;
    private LoneBot bot;
    private WebServer server;
    private int updates;

    @BeforeEach
    void starts() throws Exception {
        address = URI.create("http://127.0.0.1:" + ServerProcess.freePort());
        bot = new LoneBot(folder, URI.create("http://127.0.0.1:1"), Optional.of(address));
        server = bot.bot.pages(address.getPort());
        bot.answerCommands(reason -> "done", EventData.Outcome.DONE);
        bot.take(TestEvents.wholeWay(TestEvents.file("weather.csv")));
    }

    @AfterEach
    void stops() {
        server.close();
        bot.close();
    }

    private String says(long user, String text, Pattern wanted) throws InterruptedException {
        bot.receive(TestUpdates.text(++updates, user, text));
        bot.show();
        Matcher found = wanted.matcher(bot.messenger.shown.get(bot.messenger.shown.size() - 1));
        assertThat(found.find()).as(found.toString()).isTrue();
        return found.group(found.groupCount());
    }

    private static HttpClient browser() {
        return HttpClient.newBuilder()
                .cookieHandler(new CookieManager())
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
    }

    private HttpResponse<String> ask(HttpClient browser, String method, String path, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(address.resolve(path)).method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void showsNothingWithoutALinkWhichWorksOnceAndForTenMinutes() throws Exception {
        assertThat(ask(browser(), "GET", "/").statusCode()).isEqualTo(401);
        assertThat(ask(browser(), "GET", "/system").body()).contains("/web").doesNotContain("weather.csv");
        assertThat(ask(browser(), "PUT", "/inbox/climate-daily/a.csv").statusCode())
                .isEqualTo(401);

        String link = says(LoneBot.CHAT, "/web", LINK);
        HttpClient admin = browser();
        assertThat(ask(admin, "GET", link).body()).contains("<button");
        assertThat(ask(admin, "POST", link, "Origin", "http://evil.example").statusCode())
                .isEqualTo(403);
        assertThat(ask(admin, "POST", link).body()).contains("weather.csv");
        assertThat(ask(admin, "GET", "/system").statusCode()).isEqualTo(200);
        assertThat(ask(browser(), "POST", link).statusCode()).isEqualTo(401);

        String late = says(LoneBot.CHAT, "/web", LINK);
        bot.clock.pass(Duration.ofMinutes(11));
        assertThat(ask(browser(), "POST", late).statusCode()).isEqualTo(401);
        assertThat(ask(admin, "GET", "/").statusCode()).isEqualTo(200);
    }

    @Test
    void letsPeopleDoWhatTheirRolePermitsAndRecordsTheRest() throws Exception {
        says(7, says(LoneBot.CHAT, "/invite viewer", INVITATION), Pattern.compile("Landfall"));
        HttpClient viewer = browser();
        assertThat(ask(viewer, "POST", says(7, "/web", LINK)).body()).contains("weather.csv");
        String file = "/files/" + TestEvents.file("weather.csv").key();
        assertThat(ask(viewer, "GET", file).statusCode()).isEqualTo(200);
        assertThat(ask(viewer, "POST", file + "/reprocess").statusCode()).isEqualTo(403);
        assertThat(ask(viewer, "PUT", "/inbox/climate-daily/a.csv").statusCode())
                .isEqualTo(403);
        assertThat(ask(viewer, "GET", "/system").statusCode()).isEqualTo(403);
        assertThat(TestDatabase.number(bot.database, "select count(*) from command_record where outcome = 'REFUSED'"))
                .isEqualTo(3);
        for (String path :
                List.of(file + "/attribute", file + "/dismiss", file + "/move", "/datasets/climate-daily/excuse")) {
            assertThat(ask(viewer, "POST", path).statusCode()).as(path).isEqualTo(403);
        }
        for (String path : List.of(file + "/instead/a.csv", file + "/beside/a.csv")) {
            assertThat(ask(viewer, "PUT", path).statusCode()).as(path).isEqualTo(403);
        }

        says(LoneBot.CHAT, "/people", Pattern.compile("People"));
        bot.receive(TestUpdates.press(++updates, 1, "person:7:out"));
        assertThat(ask(viewer, "GET", "/").statusCode()).isEqualTo(401);
    }

    @Test
    void letsInPeopleWithSomeDatasets() throws Exception {
        says(7, says(LoneBot.CHAT, "/invite sender climate-daily", INVITATION), Pattern.compile("Landfall"));
        HttpClient browser = browser();
        assertThat(ask(browser, "POST", says(7, "/web", LINK)).body())
                .contains("weather.csv")
                .doesNotContain("climate-hourly");
    }
}
