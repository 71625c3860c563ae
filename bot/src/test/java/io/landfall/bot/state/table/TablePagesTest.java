package io.landfall.bot.state.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.landfall.bot.Eventually;
import io.landfall.bot.PageFit;
import io.landfall.bot.TestDatabase;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.person.Person;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Role;
import io.landfall.contract.settings.WebAccess;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Questions on the web page, of a real PostgreSQL. */
class TablePagesTest {
    private static final WebFeature VISITOR =
            routes -> routes.before(context -> context.attribute("person", new Person(0, "", Role.VIEWER, List.of())));

    private static Database owner;
    private static WebServer server;

    @BeforeAll
    static void starts(@TempDir Path folder) throws Exception {
        String reader = UUID.randomUUID().toString();
        owner = TestDatabase.connect(folder);
        owner.change(transaction ->
                transaction.update("CREATE ROLE reader LOGIN PASSWORD '" + reader + "' IN ROLE pg_read_all_data;"
                        + "CREATE SCHEMA landfall; CREATE TABLE landfall.tables AS SELECT 'wells' AS name, 'wells' AS dataset;"
                        + "CREATE TABLE landfall.wells AS SELECT i AS n, '<b>' || i AS text FROM generate_series(1, 300) AS i;"
                        + "COMMENT ON COLUMN landfall.wells.text IS '<Remark>';"
                        + "CREATE TABLE landfall.files AS SELECT 'a.csv' AS name, 'wells' AS dataset"));
        String url = TestDatabase.url(folder).replaceFirst("\\?user=.*", "");
        server = new WebServer(
                List.of(VISITOR, new TablePages(new RowsDatabase(url, reader))),
                new WebAccess(Optional.empty(), "127.0.0.1", Optional.empty()),
                0);
    }

    @AfterAll
    static void ends() {
        server.close();
        owner.close();
    }

    private static HttpResponse<byte[]> get(String path, String question) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + server.port() + path + "?question="
                + URLEncoder.encode(question, StandardCharsets.UTF_8));
        return HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build()
                .send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofByteArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/tables/answer", "/tables/csv"})
    void answersAQuestionThatIsTooLongForAnAddress(String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("question=SELECT+length('" + "x".repeat(54_321) + "')"))
                .build();

        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.ofString())
                        .body())
                .contains("54321");
    }

    @Test
    void keepsOuterBlanksWithoutKeepingAllTextsInMemory() throws Exception {
        byte[] file = get(
                        "/tables/xlsx",
                        "SELECT ' ' || n || (SELECT string_agg(md5(n || '.' || i), '') FROM generate_series(1, 200) i) || ' ' FROM wells ORDER BY n")
                .body();

        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(file))) {
            assertThat(workbook.getSharedStringSource().getSharedStringItems()).hasSizeLessThan(200);
            assertThat(workbook.getSheetAt(0).getRow(300).getCell(0).getStringCellValue())
                    .matches(" 300[0-9a-f]{6400} ");
        }
    }

    private static String page(String path, String question) throws IOException, InterruptedException {
        return new String(get(path, question).body(), StandardCharsets.UTF_8);
    }

    @Test
    void showsTitlesBesideNamesAndSpellsOnlyNumbers() throws Exception {
        assertThat(page("/tables", "SELECT text, 12345.5, '12345.6'::text, 12347 FROM wells LIMIT 1"))
                .contains("text (&lt;Remark&gt;)", "<bdi>&lt;Remark&gt;</bdi>", ">12,345.5<", ">12345.6<", ">12347<");
    }

    @Test
    void listsTablesAndAnswersQuestions() throws Exception {
        assertThat(page("/tables", "")).contains(">wells</a>", "n, text", ">files</a>");
        assertThat(page("/tables", "SELECT text, n FROM wells ORDER BY n"))
                .contains("Rows: 200", "and more", "&lt;b&gt;200")
                .doesNotContain("<b>1", "&lt;b&gt;201");
        assertThat(page("/tables", "SELECT 0.1::float8 + 0.2 AS total")).contains(">0.3<");
        assertThat(page("/tables", "SELECT n FROM well")).contains("relation \"well\" does not exist");
        assertThat(page("/tables", "DELETE FROM wells")).contains("read-only transaction");
        assertThat(page("/tables", "SET default_transaction_read_only = off; COMMIT; DELETE FROM wells"))
                .contains("permission denied");
    }

    @Test
    @Tag("heavy")
    @Tag("long")
    void fitsEveryScreen(@TempDir Path profile) throws Exception {
        try (Browser browser = Browser.start(profile, true)) {
            browser.driver()
                    .get("http://127.0.0.1:" + server.port()
                            + "/tables?question=SELECT+*,repeat(text,70)+FROM+wells+LIMIT+3");
            PageFit.check(browser);
            browser.driver().executeScript("document.cookie = 'language=ru'");
            browser.driver().navigate().refresh();
            PageFit.check(browser);
        }
    }

    @Test
    void savesWholeAnswers(@TempDir Path folder) throws Exception {
        assertThat(page("/tables/csv", "SELECT n, text FROM wells WHERE n > 298 ORDER BY n"))
                .isEqualTo("n,text\n299,<b>299\n300,<b>300\n");
        Path file = Files.write(
                folder.resolve("rows.xlsx"),
                get("/tables/xlsx", "SELECT n FROM wells ORDER BY n").body());
        try (FileSystem workbook = OfficeSchemas.validParts(file)) {
            assertThat(Files.readString(workbook.getPath("xl/worksheets/sheet1.xml")))
                    .contains("<v>300</v>");
        }
        assertThat(page("/tables/xlsx", "SELECT x")).contains("column \"x\" does not exist");
        assertThat(get("/tables/exe", "SELECT 1").statusCode()).isEqualTo(404);
    }

    @Test
    void savesNoFormula() throws Exception {
        assertThat(page("/tables/csv", "SELECT '=A1' AS text, -1 AS n")).isEqualTo("text,n\n'=A1,-1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/tables/csv", "/tables/xlsx"})
    void showsWhyADownloadFailedAfterManyRows(String path) throws Exception {
        HttpResponse<byte[]> answer = get(path, "SELECT i, 7 / (20000 - i) FROM generate_series(1, 30000) i");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.headers().firstValue("Content-Disposition")).isEmpty();
        assertThat(answer.body()).asString(StandardCharsets.UTF_8).contains("Nothing was saved", "division by zero");
    }

    @Test
    void sendsALongDownloadWholeOrAbortsIt() throws Exception {
        String rows = "SELECT repeat('x', 997) AS a, 0 / (6500 - i) AS b FROM generate_series(1, %d) i";

        assertThat(get("/tables/csv", rows.formatted(6000)).body()).hasSize(4 + 6000 * 1000);
        assertThatIOException().isThrownBy(() -> get("/tables/csv", rows.formatted(7000)));
        try (Socket client = ask("/tables/csv", rows.formatted(7000))) {
            String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answer.substring(0, 500)).contains("Transfer-Encoding: chunked");
            assertThat(answer.substring(answer.length() - 20)).doesNotEndWith("\r\n0\r\n\r\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /tables      | SET statement_timeout = 0; SELECT pg_sleep(300)
            /tables/csv  | SELECT pg_sleep(300)
            /tables/xlsx | SELECT pg_sleep(i / 2500 * 300) FROM generate_series(1, 2500) i
            """)
    void cancelsAQueryWhenItsClientLeaves(String path, String question) throws Exception {
        Socket client = ask(path, question);
        try (client) {
            Eventually.holds(() -> sleepingQueries() == 1);
        }
        Eventually.holds(() -> sleepingQueries() == 0);
    }

    private static Socket ask(String path, String question) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port());
        String request = "GET " + path + "?question=" + URLEncoder.encode(question, StandardCharsets.UTF_8)
                + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return client;
    }

    private static int sleepingQueries() {
        return TestDatabase.number(
                owner, "SELECT count(*) FROM pg_stat_activity WHERE usename = 'reader' AND wait_event = 'PgSleep'");
    }

    @Test
    void saysThatThereAreNoRows() throws Exception {
        try (WebServer none = new WebServer(
                List.of(VISITOR, new TablePages(new RowsDatabase("off", ""))),
                new WebAccess(Optional.empty(), "127.0.0.1", Optional.empty()),
                0)) {
            URI address = URI.create("http://127.0.0.1:" + none.port() + "/tables");
            assertThat(HttpClient.newHttpClient()
                            .send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString())
                            .body())
                    .contains("There is no PostgreSQL with rows here");
        }
    }
}
