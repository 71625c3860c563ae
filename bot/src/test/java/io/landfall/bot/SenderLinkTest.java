package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.Texts;
import io.landfall.bot.upload.FreeSpace;
import io.landfall.bot.upload.InboxFolder;
import io.landfall.bot.upload.SenderInbox;
import io.landfall.chat.Browser;
import io.landfall.chat.room.Room;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.event.CommandReplays;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.text.SecretCode;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The link of a sender: making it, and what it takes and refuses. */
class SenderLinkTest {
    private static final String CONTRACT = Offices.CONTRACT
            + "  - {property: landfall.reading, value: ask}\n  - {property: landfall.companions, value: {files: [{name: notes, suffix: .yaml}]}}\n";

    @TempDir
    Path folder;

    private Offices offices;
    private LinkedOffices linked;
    private String link;

    @BeforeEach
    void northHasALink() throws Exception {
        offices = new Offices(folder, CONTRACT);
        linked = new LinkedOffices(offices);
        link = linked.link("North");
    }

    @AfterEach
    void stop() {
        offices.close();
    }

    @Test
    void isRenewedAndRevokedByRecordedCommandsThatLackItsCode() throws Exception {
        String renewed = URI.create(offices.ask("POST", Offices.PAGE + "/link", "sender=North")
                        .headers()
                        .firstValue("Landfall-Link")
                        .orElseThrow())
                .getPath();
        assertThat(get(link).statusCode()).isEqualTo(410);
        assertThat(get(renewed).body()).contains("Sales", "North", "2026-03-05T15:00:00Z");
        String code = renewed.substring("/send/".length());
        assertThat(Base64.getUrlDecoder().decode(code)).hasSize(16);
        String tables = offices.lone
                .database
                .inTransaction(transaction ->
                        transaction.first("select schema_to_xml('public', true, true, '')", row -> row.getString(1)))
                .orElseThrow();
        assertThat(tables + offices.published).contains("<sender_link").doesNotContain(code);

        offices.ask("POST", Offices.PAGE + "/unlink", "sender=North");

        assertThat(get(renewed).statusCode()).isEqualTo(410);
        assertThat(get("/system").body()).contains("North has a new link", "The link of North no longer works");
        HttpResponse<String> unknown = offices.ask("POST", Offices.PAGE + "/link", "sender=West");
        assertThat(unknown.body()).contains("no sender West");
        assertThat(unknown.headers().firstValue("Landfall-Link")).isEmpty();
    }

    @Test
    void staysRevokedWhenKafkaRepeatsItsCommandAfterAMonth() throws Exception {
        SecretCode code = SecretCode.random();
        StageEvent made = linkCommand(code, offices.lone.clock.instant());
        offices.lone.job.take(made);
        assertThat(get("/send/" + code.text()).statusCode()).isEqualTo(200);
        offices.lone.clock.pass(Duration.ofDays(20));
        linked.revoke("North");
        offices.lone.clock.pass(Duration.ofDays(13));
        offices.lone.bot.takeEvents().forgetOld();

        offices.lone.job.take(made);

        assertThat(get("/send/" + code.text()).statusCode()).isEqualTo(410);
    }

    @Test
    void isRefusedWithAReplyIfItsCommandWaitedAMonth() throws Exception {
        SecretCode code = SecretCode.random();

        offices.lone.job.take(linkCommand(code, offices.lone.clock.instant().minus(Duration.ofDays(30))));

        assertThat(get("/send/" + code.text()).statusCode()).isEqualTo(410);
        assertThat(column("select body from outgoing_event where event_id = 'linking-result'"))
                .singleElement()
                .asString()
                .contains("REFUSED", "older than 29 days");
    }

    @Test
    void keepsTheRecordedOutcomeWhenItsCommandIsRefusedAsExpired() {
        Instant now = offices.lone.clock.instant();
        StageEvent made = linkCommand(SecretCode.random(), now);
        Command command = (Command) made.data();
        offices.lone.job.take(made);
        offices.lone.job.take(StageEvent.of(
                "linking-result", "linking", StageEvent.BOT, now, new CommandResult("linking", Outcome.DONE, "made")));
        offices.lone.clock.pass(Duration.ofDays(33));
        offices.lone.bot.takeEvents().forgetOld();

        offices.lone.job.take(CommandReplays.refusal(made, command, StageEvent.BOT, offices.lone.clock.instant()));

        assertThat(column("select outcome from command_record where command_id = 'linking'"))
                .containsExactly("DONE");
    }

    private static StageEvent linkCommand(SecretCode code, Instant sent) {
        Map<String, String> arguments =
                Map.of("dataset", Offices.DATASET, "sender", "North", "codeSha256", code.sha256());
        return StageEvent.of("linking", Offices.DATASET, StageEvent.BOT, sent, new Command("link", arguments, "test"));
    }

    private List<String> column(String query) {
        return offices.lone.database.inTransaction(transaction -> transaction.query(query, row -> row.getString(1)));
    }

    @Test
    void asksBeforeItOverwritesAFileWithTheSpellingOfMacOs() throws Exception {
        offices.seal("North/маи\u0306.csv", "North", 3);
        assertThat(put("ма\u0439.csv", "", "april").statusCode()).isEqualTo(409);
    }

    @Test
    void overwritesAFileOnlyIfItsOwnSenderSaysSo() throws Exception {
        assertThat(put("sales.csv", "", "march").statusCode()).isEqualTo(201);
        assertThat(get(link).body()).contains("sales.csv", "is being checked");
        assertThat(put("sales.csv", "", "april").statusCode()).as("on its way").isEqualTo(409);
        offices.seal("North/sales.csv", "North", 3);
        assertThat(put("sales.csv", "", "april").statusCode()).as("stored").isEqualTo(409);
        put("sales.csv", "keep", "april");
        put("sales.csv", "keep", "may");
        put("sales.csv", "replace", "march again");
        assertThat(get(link + "?file=" + TestEvents.file("North/sales.csv").fileId())
                        .body())
                .doesNotContain("is accepted");
        offices.seal("North/theirs.csv", LinkedOffices.SOUTH, 3);
        for (String name : List.of(
                "theirs.csv",
                "theirs.yaml",
                "theirs.csv.md5",
                "../south/a.csv",
                "a\\b.csv",
                "~$a.csv",
                "photo.jpg",
                "")) {
            assertThat(put(name, "replace", "x").statusCode()).as(name).isEqualTo(400);
        }
        put("sales.yaml", "", "note");
        link = linked.link(LinkedOffices.SOUTH);
        put("sales.csv", "", "south");

        Map<String, String> inbox = new TreeMap<>();
        for (String path : LinkedOffices.inbox(folder)) {
            inbox.put(path, Files.readString(folder.resolve("inbox/climate-daily/" + path)));
        }
        assertThat(inbox)
                .isEqualTo(Map.of(
                        "North/sales.csv",
                        "march again",
                        "North/sales (2).csv",
                        "april",
                        "North/sales (3).csv",
                        "may",
                        "North/sales.yaml",
                        "note",
                        "south/sales.csv",
                        "south"));
    }

    @Test
    void takesThirtyFilesAnHourAndRemovesLeftoversLater() throws Exception {
        for (int n = 0; n < 30; n++) {
            assertThat(put(n + ".csv", "", "x").statusCode()).isEqualTo(201);
            offices.lone.clock.pass(Duration.ofMinutes(1));
        }
        assertThat(put("more.csv", "", "x").body())
                .isEqualTo("You can send 30 files an hour. Please try again in 30 minutes.");
        offices.lone.clock.pass(Duration.ofMinutes(30));
        assertThat(put("more.csv", "", "x").statusCode()).isEqualTo(201);

        File north = folder.resolve("inbox/climate-daily/North").toFile();
        assertThat(north.list()).hasSize(31);
        Files.createFile(north.toPath().resolve(InboxNames.wholeMarker("0.csv", 1)));
        Datasets datasets = new Datasets(offices.lone.database);
        datasets.follow(List.of(
                new ContractStore(WebHdfsFiles.at(offices.hdfs.address(), URI.create("hdfs://127.0.0.1/landfall")))
                        .contract(Offices.DATASET, new SecretCode(CONTRACT).sha256())));
        new SenderInbox(
                        offices.lone.database,
                        new InboxFolder(
                                folder.resolve("inbox"),
                                "",
                                dataset -> dataset,
                                new FreeSpace(List.of()),
                                (path, staged) -> {}),
                        Clock.offset(Clock.systemUTC(), Duration.ofMinutes(11)))
                .removeLeftovers(datasets);
        assertThat(north.list()).hasSize(31).allMatch(name -> name.endsWith(".csv"));
    }

    @Test
    void keepsNothingOfAnUploadThatIsEmptyTooLargeInterruptedOrRevoked() throws Exception {
        int tooMany = 50 * 1024 * 1024 + 1;
        assertThat(put("a.csv", "", "").body()).contains("is empty");
        assertThat(offices.ask("POST", link + "/upload?name=a.csv&bytes=" + tooMany, "")
                        .body())
                .contains("larger than 50 MB");
        try (Socket unannounced = begin("Transfer-Encoding: chunked", Integer.toHexString(tooMany) + "\r\n")) {
            unannounced.getOutputStream().write(new byte[tooMany]);
            assertThat(status(unannounced)).isEqualTo("413");
        }
        try (Socket broken = begin("Content-Length: 4", "abc")) {
            assertThat(put("b.csv", "", "x").body()).contains("still being sent");
            broken.shutdownOutput();
            assertThat(status(broken)).isEqualTo("400");
        }
        assertThat(get(link).body()).doesNotContain("a.csv");
        try (Socket slow = begin("Content-Length: 4", "abc")) {
            linked.revoke("North");
            slow.getOutputStream().write('d');
            assertThat(status(slow)).isEqualTo("410");
        }

        assertThat(folder.resolve("inbox/climate-daily/North")).isEmptyDirectory();
    }

    @Test
    @Tag("heavy")
    void updatesTheListWhileACorrectionIsTyped() throws Exception {
        FileRef wrong = linked.sealed(TestEvents.file("North/a.csv"), "North", List.of(), "twelve");
        put("b.csv", "", "x");
        try (Browser browser = Browser.start(folder.resolve("browser"), false)) {
            browser.driver().get(offices.address(link + "?file=" + wrong.fileId()));
            WebElement field = browser.await("#cells [data-column]");
            field.sendKeys("!");
            browser.await("#files .working", "b.csv");

            offices.seal("North/b.csv", "North", 3);

            browser.await("#files .stored", "b.csv");
            assertThat(browser.driver().switchTo().activeElement()).isEqualTo(field);
            assertThat(field.getDomProperty("value")).isEqualTo("twelve!");
        }
    }

    @Test
    void offersNoInvitationThatWouldLeadToABotOfSomeoneElse() throws Exception {
        String page = Offices.PAGE + "/senders/contact?sender=North";
        offices.lone.bot.parts.userName = "our_bot";
        assertThat(get(page).body()).contains("data-invite");

        offices.lone.bot.parts.userName = Room.BOT.username().orElseThrow();

        assertThat(get(page).body()).contains("not connected to Telegram").doesNotContain("data-invite");
    }

    @Test
    @Tag("heavy")
    @Tag("long")
    void fitsPhoneAndDesktopInEveryStateAndLanguage() throws Exception {
        Map<String, FileRef> files = new TreeMap<>(Map.of(
                "stored",
                offices.store("North/январь.csv", "North", "2025-12-10", 120, 10450.25),
                "rejected",
                linked.sealed(
                        TestEvents.file("North/" + "long_name_".repeat(8) + ".csv"),
                        "North",
                        List.of(),
                        "<b>12",
                        "two\nlines"),
                "failed",
                linked.failed("North/c.csv", "North", "columns", Message.of("file.no-rows")),
                "owner",
                linked.asks("North/d.csv", "North", Question.Kind.UNUSUAL, "1", "?"),
                "question",
                TestEvents.file("North/e.csv"),
                "working",
                TestEvents.file("North/f.csv")));
        offices.store("south/a.csv", LinkedOffices.SOUTH, "2026-01-10", 1, 1);
        offices.lone.job.take(TestEvents.asks(TestEvents.file("North/e.csv")));
        put("f.csv", "", "x");
        offices.look();
        List<String> problems = new ArrayList<>();
        try (Browser browser = Browser.start(folder.resolve("browser"), false)) {
            for (String language : Texts.LANGUAGES) {
                offices.ask("POST", Offices.PAGE + "/senders/contact", "sender=North&email=&language=" + language);
                for (Map.Entry<String, FileRef> file : files.entrySet()) {
                    String page = link + "?file=" + file.getValue().fileId();
                    get(page);
                    offices.lone.bot.parts.fileTotals.refresh();
                    browser.driver().get(offices.address(page));
                    browser.await("html[lang=" + language + "] .outcome");
                    browser.all("#other-ways summary").forEach(WebElement::click);
                    problems.addAll(PageFit.problems(browser, "link-" + file.getKey() + "-" + language));
                }
                for (String name : List.of("photo.jpg", "f.csv")) {
                    browser.driver()
                            .findElement(By.id("chosen"))
                            .sendKeys(
                                    Files.writeString(folder.resolve(name), "x").toString());
                    browser.await(name.equals("f.csv") ? "dialog[open]" : "#drop .problem", name);
                    problems.addAll(PageFit.problems(browser, "link-" + name + "-" + language));
                }
            }
            browser.driver().get(offices.address(Offices.PAGE + "/senders/contact?sender=North"));
            browser.await("#make-link").click();
            browser.driver().switchTo().alert().accept();
            browser.await("#new-link:not([hidden])");
            problems.addAll(PageFit.problems(browser, "link-buttons"));
            browser.await("#revoke-link button").click();
            browser.driver().switchTo().alert().accept();
            browser.await("#make-link", "Make a link");
            browser.driver().get(offices.address(link));
            problems.addAll(PageFit.problems(browser, "link-revoked"));
        }
        assertThat(problems).isEmpty();
    }

    /** Starts an upload, and waits until it is being written. */
    private Socket begin(String header, String body) throws Exception {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                URI.create(offices.address("/")).getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("PUT " + link + "/upload?name=a.csv HTTP/1.1\r\nHost: 127.0.0.1\r\n" + header + "\r\n\r\n"
                                + body)
                        .getBytes(StandardCharsets.UTF_8));
        Eventually.holds(() -> !LinkedOffices.inbox(folder).isEmpty());
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).substring(9);
    }

    private HttpResponse<String> get(String path) throws Exception {
        return offices.ask("GET", path, "");
    }

    private HttpResponse<String> put(String name, String same, String content) throws Exception {
        return offices.ask(
                "PUT",
                link + "/upload?same=" + same + "&name=" + URLEncoder.encode(name, StandardCharsets.UTF_8),
                content);
    }
}
