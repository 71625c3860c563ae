package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.FakeMessenger;
import io.landfall.chat.Browser;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** The overview and the list of what needs attention, in a real browser. */
@Tag("heavy")
class OverviewInTheBrowserTest {

    private static final FileRef ASKING = TestEvents.file("may.csv");
    private static final FileRef FAILED = TestEvents.file("south/broken.csv");
    private static final FileRef LEFT_OUT = TestEvents.file("june.txt");

    private static Browser browser;

    @TempDir
    private Path folder;

    private Offices offices;

    @BeforeAll
    static void startsTheBrowser(@TempDir Path profile) {
        browser = Browser.start(profile, false);
    }

    @AfterAll
    static void closesTheBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void showsTwoMonths() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        offices.store("north 1.csv", "North", "2026-01-10", 310, 41_000.25);
        offices.store("north 2.csv", "North", "2026-02-10", 282, 39_500.5);
        offices.store("south 1.csv", "Юг", "2026-01-10", 121, 52_100);
        offices.store("unsigned.csv", "", "2026-02-10", 12, 990);
        offices.lone.take(List.of(
                TestEvents.asks(ASKING),
                TestEvents.failed(FAILED, "the column Amount is missing"),
                TestEvents.waiting(LEFT_OUT, 0, "a name that matches *.csv")));
        offices.look();
        browser.size(1366, 1000);
        open("/changes");
        browser.driver().manage().deleteAllCookies();
        open("/");
    }

    @AfterEach
    void ends() {
        offices.close();
    }

    private void open(String path) {
        browser.driver().get(offices.address(path));
    }

    private void choose(String css) throws IOException {
        browser.all(css)
                .get(0)
                .sendKeys(Files.writeString(folder.resolve("new.csv"), "day\n").toString());
        browser.await("#notice:not(.bad)", "Sent");
    }

    private Map<String, String> sent(String verb) {
        browser.await("#notice", verb + " done");
        return offices.commands().get(offices.commands().size() - 1).arguments();
    }

    @Test
    void showsWhatBecameOfEachDeliveryAndSetsAContact() throws Exception {
        offices.sql(
                "update landfall.files set arrived_at = case name when 'south 1.csv' then timestamptz '2026-02-05 15:01Z' when 'north 1.csv' then '2026-02-05 15:00Z' else '2026-03-01 10:00Z' end");
        offices.sql(
                "update landed_file set arrived_at = case stage when 'FAILED' then timestamptz '2026-03-01 10:00Z' else '2026-02-01 10:00Z' end");
        offices.sql(
                "update landfall.files set rejected = 2 where name = 'north 2.csv'; update landed_file set in_attention = true where name = 'north 2.csv'");
        offices.store("loaded later.csv", "North", "2025-12-10", 1, 1);
        offices.look();
        offices.lone.bot.talk(new FakeMessenger(), id -> InputStream.nullInputStream(), "landfall_bot");
        open(Offices.PAGE);
        browser.click("#to-senders a", "Senders");
        browser.click("#deliveries a", "North");
        browser.await("#contact label", "Remind once").click();
        browser.all("[name=email]").get(0).sendKeys("north@example.org");
        browser.click("#contact button", "Save");
        browser.await("#notice", "Saved.").click();
        browser.await(".tabs [aria-current=true]", "Overview");
        assertThat(PageFit.problems(browser, "contact")).isEmpty();
        browser.await("#invite", "Make an invitation").click();
        browser.await("dialog[open]", "works once");
        assertThat(browser.all("dialog[open] input").get(0).getDomProperty("value"))
                .startsWith("https://t.me/landfall_bot?start=");
        browser.screenshot("invitation");

        open(Offices.PAGE + "/senders");
        browser.await("#deliveries th", "receipts, reminders");
        assertThat(browser.all("#deliveries .state"))
                .extracting(WebElement::getText)
                .containsExactly(
                        "delivered",
                        "delivered",
                        "needs correction",
                        "missing",
                        "late",
                        "needs correction",
                        "missing",
                        "missing",
                        "expected");
        assertThat(PageFit.problems(browser, "senders")).isEmpty();
        browser.click("#deliveries a", "needs correction");
        browser.await("h1", "north 2.csv");
    }

    /** With {@code -Dscreenshots} it leaves the manual's picture, {@code page.png}. */
    @Test
    void showsTheTotalTheChartAndFiveSendersOnTheFirstScreenDespiteProblems(@TempDir Path other) throws Exception {
        List<String> names = List.of("Centre", "East", "North", "South", "West");
        String senders =
                names.stream().map(name -> "{name: " + name + "}").toList().toString();
        try (Offices five = new Offices(other, Offices.CONTRACT.replaceAll("\\[\\{name: North.*]", senders))) {
            // Six months; the last office has not sent January, and February is not due.
            for (int n = 0; n < 29; n++) {
                String day = LocalDate.of(2025, 8, 10).plusMonths(n / 5).toString();
                five.store(n + ".csv", names.get(n % 5), day, 40 + n + n * n % 23, 10_412.35);
            }
            five.look();
            browser.size(1366, 768);
            browser.driver().get(five.address(Offices.PAGE));
            browser.await("#picture .sums");
            browser.screenshot("page");

            five.lone.take(List.of(TestEvents.asks(ASKING), TestEvents.failed(FAILED, "no header")));
            five.look();
            browser.click(".languages [lang=ru]", "");
            browser.await("#period-total", "январь 2026");
            browser.await("#picture .sums");
            browser.screenshot("first-screen-ru");
            for (String part : List.of("#period-total", "#trend", ".to-decide", "#by-sender")) {
                Rectangle box = browser.await(part).getRect();
                assertThat(box.y + box.height).as(part).isLessThan(768);
            }
            assertThat(browser.all(".warning")).isEmpty();
            browser.click("#period-total summary", "2 замечания");
            assertThat(browser.await("#period-total ul").getText()).contains("West", "may.csv");
            browser.click("#by-sender summary", "");
            assertThat(PageFit.problems(browser, "five-offices-ru")).isEmpty();

            browser.phone(390, 1000);
            browser.driver().get(five.address(Offices.PAGE + "/overview"));
            Rectangle january = browser.await("#by-sender th", "январь 2026").getRect();
            assertThat(january.x + january.width).isBetween(300, 390);
            browser.screenshot("first-screen-ru-phone");
        }
    }

    @Test
    void endsWhatTheOverviewLists() throws Exception {
        open(Offices.PAGE);
        browser.await("#delivered", "1 of 3");
        browser.click("#needs .late button", "Stop waiting");
        browser.click("#by-sender button", "Expect again");
        browser.await("#needs .late", Offices.EAST + ": no file for January 2026");
        choose("#needs .late [type=file]");
        assertThat(folder.resolve("inbox/climate-daily/east/new.csv")).exists();

        browser.await("#needs .unknown option", "Юг").click();
        browser.click("#needs .unknown button", "Set the sender");
        assertThat(sent("attribute"))
                .containsEntry("sender", "Юг")
                .containsEntry("fileId", TestEvents.file("unsigned.csv").fileId());

        offices.store("south 2.csv", "Юг", "2026-02-10", 1, 1);
        offices.look();
        browser.await("#delivered", "2 of 3");
    }

    @Test
    void answersIncludesReplacesAndDismissesFromTheList() throws Exception {
        open("/?show=attention");
        browser.click("tr.waiting button", "Take all");
        assertThat(sent("include")).containsEntry("name", "june.txt");
        choose("tr.failed [type=file]");
        assertThat(folder.resolve("inbox/climate-daily/south/broken.csv")).hasContent("day");

        browser.click("tr.failed button", "Hide");
        browser.await(".groups [aria-current=page] b", "2");
        open("/files");
        browser.click("tr.failed button", "Needs attention again");
        browser.await("tr.failed button", "Hide");

        browser.click("tr.asking a", "Answer");
        browser.await(".choice button.main").click();
        assertThat(sent("answer")).containsEntry("fileId", ASKING.fileId()).doesNotContainEntry("lasting", "true");
        open("/questions");
        browser.await(".choice button:not(.main, .danger)").click();
        assertThat(sent("answer")).containsEntry("lasting", "true");
        open("/files/" + LEFT_OUT.key());
        browser.await("[data-post$=include]").click();
        assertThat(sent("include")).containsEntry("name", "june.txt");
    }

    @Test
    void decidesOnTheHomePageAndLeavesAFileOutWithoutAReason() {
        browser.await("#needs h2", "To decide: 5");
        browser.click("#needs .late button", "Stop waiting");
        browser.await("#needs h2", "To decide: 4");
        browser.click("#needs .asking button", "");
        assertThat(sent("answer")).containsEntry("fileId", ASKING.fileId());

        open("/files/" + FAILED.key());
        browser.driver().executeScript("window.prompt = () => ' '");
        browser.click("button", "Leave out");
        assertThat(sent("withdraw")).containsEntry("reason", "no reason given");
    }

    @Test
    void invitesToDropTheFirstFile(@TempDir Path other) throws Exception {
        try (Offices empty = new Offices(other, Offices.CONTRACT)) {
            browser.driver().get(empty.address("/"));
            browser.click(".languages [lang=ru]", "");
            browser.await(".invitation h1", "Перетащите");
            assertThat(PageFit.problems(browser, "invitation-ru")).isEmpty();
            browser.all("#chosen")
                    .get(0)
                    .sendKeys(
                            Files.writeString(other.resolve("new.csv"), "day\n").toString());
            browser.await("#notice:not(.bad)", "Отправлено");
        }
    }

    @Test
    void asksForTheDatasetIfNoneIsChosen() throws Exception {
        dropAndAnswer("cancelled.csv", "Cancel");
        dropAndAnswer(
                "known.csv", browser.await("#dataset [value=climate-daily]").getText());
        browser.await("#notice", "Sent");
        open("/");
        dropAndAnswer("other.csv", "Make a new dataset");
        browser.await("#notice", "Sent");

        assertThat(folder.resolve("inbox/climate-daily/known.csv")).exists();
        assertThat(folder.resolve("inbox/other.csv")).exists();
        assertThat(folder.resolve("inbox/cancelled.csv")).doesNotExist();
        assertThat(folder.resolve("inbox/climate-daily/cancelled.csv")).doesNotExist();
    }

    private void dropAndAnswer(String name, String answer) throws IOException {
        browser.all("#chosen")
                .get(0)
                .sendKeys(Files.writeString(folder.resolve(name), "day\n").toString());
        browser.click("dialog[open] button", answer);
    }

    @Test
    void uploadsForAChosenSenderAndMovesAStrayFile() throws Exception {
        browser.await("#dataset [value=climate-daily]").click();
        browser.await("#senders-of-climate-daily option", "Юг").click();
        choose("#chosen");
        assertThat(folder.resolve("inbox/climate-daily/south/new.csv")).exists();

        FileRef stray = new FileRef(Layout.NO_DATASET, FileRef.idOf(Layout.NO_DATASET, "x.csv"), 1, "x.csv");
        offices.lone.take(List.of(TestEvents.waiting(stray, 0, "a contract")));
        open("/files/" + stray.key());
        browser.await("#move [value=climate-daily]").click();
        browser.await("#move button").click();
        browser.await("#drop");
        assertThat(offices.commands())
                .contains(new Command("join", Map.of("dataset", Offices.DATASET, "name", "x.csv"), "web"));
    }

    @Test
    @Tag("long")
    void fitsEveryScreenInBothLanguages() throws Exception {
        List<String> problems = new ArrayList<>();
        for (String language : List.of("en", "ru")) {
            browser.await(".languages [lang=" + language + "]").click();
            browser.await("html[lang=" + language + "]");
            for (Map.Entry<String, String> page : Map.of(
                            "home",
                            "/",
                            "overview",
                            Offices.PAGE,
                            "attention",
                            "/?dataset=climate-daily",
                            "remedies",
                            "/files/" + FAILED.key())
                    .entrySet()) {
                open(page.getValue());
                browser.await(".remedies");
                problems.addAll(PageFit.problems(browser, page.getKey() + "-" + language));
            }
            for (String page : List.of("periods", "files", "senders", "forms", "formulas", "builder")) {
                open(Offices.PAGE + "/" + page);
                browser.await("main a[href^='" + Offices.PAGE + "']");
                problems.addAll(PageFit.problems(browser, "dataset-" + page + "-" + language));
            }
        }
        assertThat(problems).isEmpty();
    }
}
