package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RejectOverview;
import io.landfall.contract.ledger.RejectOverview.Cause;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectOverview.Proposal;
import io.landfall.contract.ledger.RejectOverview.Value;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.RejectsRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page of rejected rows and the commands that it sends. */
@Tag("heavy")
final class RejectsInTheBrowserTest {
    private static final String MARKUP = " <b>\"1&2\"+";
    private static final Replacement ZERO = new Replacement("day", ".О3.25", true, ".03.25");
    private static final FileRef FILE = TestEvents.file("orders.csv");
    private static final FileRef OTHER = TestEvents.file("returns.csv");

    @TempDir
    private static Path profile;

    private static Browser browser;

    private final BlockingQueue<Request> sent = new LinkedBlockingQueue<>();
    private final AtomicInteger listings = new AtomicInteger();
    private volatile boolean isMended;
    private volatile EventData.Outcome outcome = EventData.Outcome.DONE;
    private NameNodeStub hdfs;
    private LoneBot bot;
    private WebServer server;

    @BeforeAll
    static void startsTheBrowser() {
        browser = Browser.start(profile, false);
    }

    @AfterAll
    static void closesTheBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void opensThePage(@TempDir Path folder) throws Exception {
        hdfs = new NameNodeStub();
        bot = new LoneBot(folder, hdfs.address());
        server = bot.bot.pages(0);
        bot.take(TestEvents.wholeWay(FILE));
        bot.worker.answer(RejectsRequest.class, this::list);
        bot.publishWith(bot.bot.publishEvents(this::answer)::publishWaiting);
        browser.size(1366, 1000);
        browser.driver().manage().deleteAllCookies();
        browser.driver().get("http://127.0.0.1:" + server.port() + "/rejects/" + FILE.dataset() + "/" + FILE.fileId());
    }

    @AfterEach
    void closesTheBot() {
        server.close();
        bot.close();
        hdfs.close();
    }

    private void answer(StageEvent event) {
        if (event.data() instanceof EventData.Command command) {
            Request request = new Request(Verb.of(command.verb()).orElseThrow(), command.arguments());
            sent.add(request);
            bot.answer(event, any -> command.verb(), outcome);
        }
    }

    private RejectedRows list(RejectsRequest request) {
        Filter filter = request.filter();
        long skip = request.skip();
        List<RejectedRows.Row> rows = new ArrayList<>();
        if (filter.equals(Filter.ALL)) {
            rows.add(new RejectedRows.Row(
                    2, 3, noNumber(MARKUP), List.of(2), List.of("А2", "21.03.25", MARKUP, "\r\none")));
            rows.add(new RejectedRows.Row(
                    3,
                    5,
                    Message.of("sheet.row")
                            .with("sheet", "Март")
                            .with("line", 5)
                            .with("reason", noNumber("пять")),
                    List.of(2),
                    List.of("А3", "21.03.25", "пять", "Очень длинное примечание. ".repeat(5))));
        }
        List<Cause> causes = new ArrayList<>(List.of(new Cause(
                "count",
                "Штук",
                "type",
                2,
                noNumber(MARKUP),
                List.of(new Value(MARKUP, 1, new RowPlace("", 3)), new Value("пять", 1, new RowPlace("Март", 5))),
                List.of())));
        FileRef file = request.fileId().equals(FILE.fileId()) ? FILE : OTHER;
        if (!isMended && file.equals(FILE)) {
            Message noDay = Message.of("row.date")
                    .with("column", "День")
                    .with("value", "01.О3.25")
                    .with("formats", List.of("dd.MM.yy"));
            LongStream.range(4, 234)
                    .forEach(row -> rows.add(new RejectedRows.Row(
                            row, row + 2, noDay, List.of(1), List.of("Б" + row, "01.О3.25", "7", ""))));
            causes.add(
                    0,
                    new Cause(
                            "day",
                            "День",
                            "type",
                            230,
                            noDay,
                            List.of(new Value("01.О3.25", 8, new RowPlace("", 6))),
                            List.of(new Proposal(ZERO, 230, "01.О3.25"))));
        }
        RejectOverview overview = new RejectOverview(
                Map.of("id", "Номер заказа", "day", "День", "count", "Штук", "note", "Примечание"),
                causes,
                filter,
                skip,
                rows.size(),
                isMended ? List.of(ZERO.inWords("День")) : List.of(),
                List.of(new RejectOverview.Lasting(new Replacement("count", "пара", false, "2"), "Штук")));
        listings.incrementAndGet();
        return new RejectedRows(
                file,
                List.of("id", "day", "count", "note"),
                rows.stream().skip(skip).toList(),
                rows.size(),
                Optional.of(overview));
    }

    private static Message noNumber(String text) {
        return Message.of("row.integer").with("column", "Штук").with("value", text);
    }

    private Map<String, String> next(Verb verb) throws InterruptedException {
        Request request = Objects.requireNonNull(sent.poll(1, TimeUnit.MINUTES), "no command was sent");
        assertThat(request.verb()).isEqualTo(verb);
        assertThat(request.problem()).isEmpty();
        return request.arguments();
    }

    @Test
    void takesAProposalWithOneClickAndKeepsWhatWasTypedMeanwhile() throws Exception {
        WebElement typed = browser.await("[data-line='5'] [aria-invalid=true]");
        typed.sendKeys("!");
        browser.driver().executeAsyncScript("refresh().then(arguments[0])");
        assertThat(listings).as("the file has not changed").hasValue(1);

        browser.await(".proposal [name=lasting]").click();
        browser.await(".proposal button", "Replace in 230 rows").click();
        assertThat(next(Verb.SUBSTITUTE))
                .containsAllEntriesOf(Map.of(
                        "column",
                        "day",
                        "value",
                        ".О3.25",
                        "by",
                        ".03.25",
                        "part",
                        "true",
                        "lasting",
                        "true",
                        "generation",
                        "1"));
        browser.await("#rejects[inert]");
        isMended = true;
        bot.take(TestEvents.wholeWay(new FileRef(FILE.dataset(), FILE.fileId(), 2, FILE.name())));

        browser.await("#rejects:not([inert]) #made", "'День': '.О3.25' → '.03.25'");
        assertThat(browser.all(".reject")).hasSize(2);
        assertThat(typed.getAttribute("value")).isEqualTo("пять!");
        browser.await(".tabs [aria-current=true][href$=files]");
        assertThat(PageFit.problems(browser, "rejects-mended")).isEmpty();
        browser.await("#notice").click();
        browser.await("#undo").click();
        browser.driver().switchTo().alert().accept();
        assertThat(next(Verb.REPROCESS))
                .containsEntry("withoutCorrections", "true")
                .containsEntry("fileId", FILE.fileId());
    }

    @Test
    void sendsValuesExactlyAndOnlyChangedCellsWithTheKeyboard() throws Exception {
        outcome = EventData.Outcome.REFUSED; // the page stays as it is
        browser.await("details[open] .value [name=by]").sendKeys(Keys.ENTER);
        assertThat(next(Verb.SUBSTITUTE))
                .containsEntry("value", MARKUP)
                .containsEntry("by", "")
                .doesNotContainKey("lasting");
        browser.await("#notice.bad", "substitute");

        browser.await("[data-line='3'] textarea").sendKeys(Keys.ENTER, "two");
        browser.await("[data-line='5'] [data-column=id]").sendKeys("x", Keys.BACK_SPACE);
        browser.await("[data-line='5'] [aria-invalid=true]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "5", Keys.ENTER);
        assertThat(next(Verb.CORRECT).get("cells"))
                .isEqualTo(
                        "[{'line':3,'row':2,'column':'note','text':'\\r\\none\\r\\ntwo'},{'line':5,'row':3,'column':'count','text':'5'}]"
                                .replace('\'', '"'));

        browser.await("#lasting button").sendKeys(Keys.ENTER);
        assertThat(next(Verb.UNSUBSTITUTE)).containsEntry("column", "count").containsEntry("value", "пара");
    }

    @Test
    void reachesAndDropsTheLastRowOfALargeGroup() throws Exception {
        browser.await(".cause h2 a", "230 rows").click();
        for (int first = 1; first < 200; first += 50) {
            browser.await("#rows + p", first + " to " + (first + 49) + " of 230");
            browser.await("[rel=next]").click();
        }
        browser.await("[data-line='235'] button").click();
        browser.driver().switchTo().alert().sendKeys("a test");
        browser.driver().switchTo().alert().accept();
        assertThat(next(Verb.DROP)).containsAllEntriesOf(Map.of("lines", "235", "row", "233", "reason", "a test"));
    }

    @Test
    void foldsTheRowsThatOneReplacementCorrects() {
        WebElement fold = browser.await("#alike summary");
        assertThat(browser.all("#cells > .reject"))
                .extracting(row -> row.getDomAttribute("data-line"))
                .containsExactly("3", "5");
        assertThat(browser.await("main").getSize().height).isLessThan(1500);
        fold.click();
        browser.await("#alike[open] [data-line='6'] [aria-invalid=true]");
    }

    @Test
    void savesTheCellsOfAllFilesAtOnceAndKeepsThemAfterARefusal() throws Exception {
        bot.take(TestEvents.wholeWay(OTHER));
        bot.take(List.of(TestEvents.failed(TestEvents.file("broken.csv"), "a column is missing")));
        browser.driver().executeScript("document.cookie = 'language=ru; path=/'");
        browser.driver().get("http://127.0.0.1:" + server.port() + "/");
        browser.click("#needs .partly a", "Исправить строки");
        String cell = "#file-%s [data-line='5'] [aria-invalid=true]";
        browser.await(cell.formatted(FILE.fileId())).sendKeys(Keys.chord(Keys.CONTROL, "a"), "5");
        browser.await(cell.formatted(OTHER.fileId())).sendKeys(Keys.chord(Keys.CONTROL, "a"), "6");
        browser.await(".proposal button", "Заменить в 230 строках");
        assertThat(browser.all("#rejects > section")).hasSize(2);
        assertThat(browser.all(".reject")).hasSize(4);
        assertThat(PageFit.problems(browser, "rejects-all-ru")).isEmpty();

        outcome = EventData.Outcome.REFUSED;
        browser.await("#correct").click();
        assertThat(next(Verb.CORRECT)).containsEntry("fileId", FILE.fileId());
        browser.await("#notice.bad");
        browser.await("#correct:enabled");
        assertThat(sent).isEmpty();

        outcome = EventData.Outcome.DONE;
        browser.await(cell.formatted(OTHER.fileId())).sendKeys(Keys.ENTER);
        String cells = "[{'line':5,'row':3,'column':'count','text':'%s'}]".replace('\'', '"');
        assertThat(next(Verb.CORRECT))
                .containsEntry("fileId", FILE.fileId())
                .containsEntry("cells", cells.formatted("5"));
        assertThat(next(Verb.CORRECT))
                .containsEntry("fileId", OTHER.fileId())
                .containsEntry("cells", cells.formatted("6"));
        browser.await("#file-" + OTHER.fileId() + " [inert]");
        assertThat(browser.await("#notice").getText()).hasLineCount(2);

        isMended = true;
        bot.take(TestEvents.wholeWay(new FileRef(FILE.dataset(), FILE.fileId(), 2, FILE.name())));
        browser.await("#file-" + FILE.fileId() + " [data-etag]:not([inert], :has(.cause))");
        bot.take(List.of(TestEvents.withdrawn(OTHER)));
        browser.await("#rejects:not(:has(#file-" + OTHER.fileId() + "))");
    }

    @Test
    void fitsInRussian() throws Exception {
        browser.driver().executeScript("document.cookie = 'language=ru; path=/'");
        browser.driver().navigate().refresh();
        browser.await(".proposal button", "Заменить в 230 строках");
        browser.await(".part summary").click();
        assertThat(PageFit.problems(browser, "rejects-groups-ru")).isEmpty();
    }
}
