package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.chat.Browser;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.Select;

/** Charts and totals, from a real PostgreSQL to a real browser. */
class PicturesTest {
    private static final String READY = "#picture[aria-busy=false] ";

    @TempDir
    private static Path folder;

    private static NameNodeStub hdfs;
    private static LoneBot bot;
    private static WebServer server;

    @BeforeAll
    static void starts() throws Exception {
        hdfs = new NameNodeStub();
        PictureRows.writeContracts(hdfs);
        bot = new LoneBot(
                folder,
                hdfs.address(),
                Optional.empty(),
                new RowsDatabase(TestDatabase.url(folder), TestDatabase.password()));
        PictureRows.writeRows(bot.database);
        bot.bot.parts.watchDatasets.look();
        server = bot.bot.pages(0);
        bot.take(Stream.of(PictureRows.RECORDING, PictureRows.SALES, PictureRows.SENSORS)
                .map(TestEvents::sealed)
                .toList());
    }

    @AfterAll
    static void closes() {
        server.close();
        bot.close();
        hdfs.close();
    }

    private static URI address(String path) {
        return URI.create("http://127.0.0.1:" + server.port() + path);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address(path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void placesRejectedRowsBesideTheirNeighbours() throws Exception {
        long start = Instant.parse("2026-04-17T09:00:00Z").getEpochSecond();

        assertThat(Json.mapper().readTree(get("/pictures/drive/rejected").body()))
                .map(mark -> List.of(
                        Math.round(10 * (mark.get("x").asDouble() - (double) start)),
                        mark.get("rows").asLong(),
                        mark.get("line").asLong()))
                .containsExactly(List.of(2L, 1L, 4L), List.of(6_000L, 2L, 6_004L));
    }

    @ParameterizedTest
    @CsvSource({
        "drive/points?channel=c1%22, 400",
        "drive/points?lines=c1, 400",
        "drive/points?from=2&to=1, 400",
        "drive/rejected?from=x, 400",
        "drive/points?from=0&to=1e999, 400",
        "drive?file=x, 404",
        "other/points, 404",
        "drive/points?from=1&to=1&channel=c1, 200",
        "sales?month=%27&by=x&sum=y, 200"
    })
    void checksWhatIsAskedFor(String path, int status) throws Exception {
        assertThat(get("/pictures/" + path).statusCode()).isEqualTo(status);
    }

    @Nested
    @Tag("heavy")
    class InTheBrowser {
        private final Browser browser = Browser.start(folder.resolve("downloads"), false);

        @AfterEach
        void closesTheBrowser() {
            browser.close();
        }

        private void open(String language, String path) {
            browser.size(1366, 1000);
            browser.driver().get(address("/changes").toString());
            browser.driver()
                    .executeScript("sessionStorage.clear(); document.cookie = 'language=' + arguments[0]", language);
            browser.driver().get(address(path).toString());
        }

        private List<String> texts(String css) {
            return browser.all(css).stream()
                    .map(element -> element.getText().replaceAll("\\s+", " "))
                    .toList();
        }

        @Test
        void keepsAPeakOfOneRowAndZoomsToIt() {
            open("en", "/files/" + PictureRows.RECORDING.key());
            browser.await(READY + "figcaption", "-10 … 99");
            browser.await(".marks", "Rejected rows: 3");

            WebElement plot = browser.await(".u-over");
            new Actions(browser.driver())
                    .moveToElement(plot, -plot.getSize().width / 4, 0)
                    .perform();
            browser.await(".marks", "2, from line 6004");
            int step = plot.getSize().width * 44 / 2400; // 44 of its 2,400 seconds
            new Actions(browser.driver())
                    .moveToElement(plot)
                    .clickAndHold()
                    .moveByOffset(step, 0)
                    .moveByOffset(step, 0)
                    .release()
                    .moveToElement(browser.await(".zoom"))
                    .perform();
            browser.await(READY + ".span", "– Apr 17, 2026, 09:21");
            assertThat(texts("figcaption").get(0)).endsWith("… 99");
            assertThat(texts(".marks")).containsExactly("");

            browser.await("[data-zoom=later]").click();
            browser.await(READY + ".span", "– Apr 17, 2026, 09:22");
            assertThat(texts("figcaption").get(0)).containsPattern("… 9\\.\\d$");
            browser.await("[data-zoom=whole]").click();
            browser.await(READY + ".span", "09:40:00");

            browser.await(".picker summary").click();
            browser.await(".find").sendKeys("канал 177");
            browser.await(".boxes input").click();
            browser.await("figcaption", "Канал 177");
            assertThat(browser.complaints(address("/assets"))).isEmpty();
        }

        /** The numbers 1 to 20 add up to 210. */
        @Test
        void addsUpByMonthAndCategoryAcrossAChangeOfType() {
            open("en", "/datasets/sales");
            browser.await(READY + ".months");
            assertThat(texts("#picture .months :is(tbody, tfoot) tr"))
                    .containsExactly(
                            "January 2026 20 2,100,002.10",
                            "February 2026 20 4,200,004.20",
                            "March 2026 20 -210,000.00",
                            "Total 60 6,090,006.30");

            new Select(browser.await("#picture-month")).selectByValue("2026-01");
            browser.await(".categories tfoot", "2,100,002.10");
            assertThat(texts(".categories tbody tr"))
                    .startsWith("<b>Клей 20 кг 1 200,000.20")
                    .endsWith("All others 5 150,000.15");
            new Select(browser.await("#picture-sum")).selectByIndex(0);
            browser.await(".categories th:last-child", "Rows");

            open("en", "/files/" + PictureRows.SALES.key());
            browser.await(".months tfoot", "2,100,002.10");
            browser.await("#picture-chart").click();
            browser.await("figcaption", "10,000.01 … 200,000.2");
        }

        @Test
        void drawsALineForEachSensorWhenTheRowsArePublished() throws Exception {
            open("en", "/files/" + PictureRows.SENSORS.key());
            browser.await("#picture", "when the rows are in PostgreSQL");

            PictureRows.list(bot.database, 3, PictureRows.SENSORS, 300);

            browser.await(READY + ".span", "Time, s: 0.5 – 100");
            assertThat(texts("figcaption bdi")).containsExactlyInAnyOrder("<i>north: 8 … 9.5", "o'hare: 6 … 7.5");
            assertThat(PageFit.problems(browser, "picture-sensors")).isEmpty();
        }

        @Test
        void readsManyRowsOnlyOnRequestAndSaysWhatIsMissing() {
            for (String name : List.of("large", "old")) {
                PictureRows.list(
                        bot.database,
                        10 + name.length(),
                        new FileRef("drive", FileRef.idOf("drive", name), 1, name),
                        2_000_000);
            }
            bot.database.change(transaction ->
                    transaction.update("UPDATE landfall.files SET status = 'expired' WHERE name = 'old'"));
            open("en", "/datasets/drive");

            browser.await(READY + ".hint", "4,024,000 rows");
            browser.await(READY + "button").click();

            browser.await(READY + ".message", "1 file is not shown");
            browser.await("figcaption", "-10 … 99");
        }

        @Test
        @Tag("long")
        void fitsEveryScreenInBothLanguages() throws Exception {
            for (String language : List.of("en", "ru")) {
                for (String dataset : List.of("drive", "sales")) {
                    open(
                            language,
                            dataset.equals("drive") ? "/files/" + PictureRows.RECORDING.key() : "/datasets/sales");
                    browser.await(READY + ".controls");
                    assertThat(PageFit.problems(browser, "picture-" + dataset + "-" + language))
                            .isEmpty();
                }
            }
        }

        /** From the request for the file's page until its chart is drawn. The times are only printed. */
        @Test
        @Tag("long")
        @SuppressWarnings("SystemOut")
        void drawsALargeRecordingAndPrintsItsTimes() {
            List<Long> millis = new ArrayList<>();
            for (int run = 0; run < 5; run++) {
                open("en", "/files/" + PictureRows.RECORDING.key());
                millis.add((Long) browser.driver().executeAsyncScript("""
                        const look = () => document.querySelector('canvas') ? arguments[0](Math.round(performance.now())) : requestAnimationFrame(look);
                        look();"""));
                assertThat(browser.await(READY + "canvas").getSize().getWidth()).isPositive();
            }
            System.out.println("chart of 200 channels and 24,000 rows, ms: " + millis);
        }
    }
}
