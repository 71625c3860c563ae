package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.sheet.ListedLines;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.text.SecretCode;
import io.landfall.drafting.preview.LeftOutRequest;
import io.landfall.drafting.preview.TakeBackRequest;
import io.landfall.drafting.worker.NoAnswerException;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatementPageTest {
    private static final Item COUNTED = new Item(Kind.COUNTED, 4680, List.of(new BigDecimal("3279041.26")));
    private static final Item PROVEN = item(Kind.PROVEN, 1, "3279041.26", "Total", "3279041.26");
    private static final Item LOST =
            item(Kind.UNPROVEN, 23, "16444.25", "2026-02-11", "<i>Total</i> Gas & Power", "714.97");
    private static final Item HEADINGS = item(Kind.HEADINGS, 2, "0", "Payments in February");
    private static final List<Message> NOTES = List.of(
            Message.of("reading.total")
                    .with("line", 4705)
                    .with("label", "Total")
                    .with("verdict", Message.of("reading.total.agrees")),
            Message.of("reading.short-lines").with("count", 4));
    private static final List<Edit> MARK = List.of(Edit.of("", Attribute.MARKS, List.of()));

    @TempDir
    private Path folder;

    private static Item item(Kind kind, int lines, String amount, String... cells) {
        return new Item(
                kind,
                lines,
                List.of(new BigDecimal(amount)),
                List.of(new Statement.Place(0, "", "101-" + (100 + lines))),
                IntStream.range(0, lines)
                        .mapToObj(n -> new Statement.Excerpt("", 101L + n, List.of(cells)))
                        .toList());
    }

    /** Returns the address of its page. Without items, it is a file of an earlier release. */
    private static String stored(Offices offices, String name, Item... items) {
        ScriptedFiles files = new ScriptedFiles(offices);
        LedgerEntry entry = files.entry(name, "North", 4680)
                .checks(Stream.of(Check.Kind.OWN_TOTAL, Check.Kind.NO_SUMS_AMONG_ROWS, Check.Kind.NOTHING_LEFT_BEHIND)
                        .map(kind -> new Check(kind, Check.State.HOLDS))
                        .toList())
                .codedNotes(NOTES)
                .statement(Optional.of(new Statement(List.of("Amount"), List.of(items)))
                        .filter(any -> items.length > 0))
                .build();
        files.stored(entry);
        return "/files/" + entry.file().key();
    }

    private static String words(HttpResponse<String> page) {
        return page.body().replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    @Test
    void theStatementTakesThePlaceOfPassedChecksAndOfTheNoteOnTheTotal() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            String audited = stored(offices, "new.csv", COUNTED, PROVEN, LOST, HEADINGS);
            String old = stored(offices, "old.csv");

            assertThat(words(offices.ask("GET", audited, "")))
                    .containsSubsequence(
                            "not proven to be sums: 23 lines with 16,444.25",
                            "line 101 2026-02-11 &lt;i&gt;Total&lt;/i&gt; Gas &amp; Power 714.97",
                            "Count these 23 lines as rows",
                            "In the file 4,704 lines 6,574,526.77",
                            "left out, not proven 23 lines −16,444.25",
                            "sums, proven 1 line −3,279,041.26",
                            "Counted 4,680 rows 3,279,041.26",
                            "4 lines lack their last fields")
                    .doesNotContain("no figures are left out", "is a total", "rejected", "Count this line");
            assertThat(words(offices.ask("GET", audited, "", "Accept-Language", "ru")))
                    .contains("пропущено без подтверждения", "Учесть эти 23 строки");
            assertThat(words(offices.ask("GET", old, "")))
                    .contains("no figures are left out", "is a total")
                    .doesNotContain("Statement");
        }
    }

    @Test
    void lostLinesStandAboveTheButtonThatConfirmsTheirFile() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            List<Check> checks = List.of(
                    new Check(Check.Kind.OWN_TOTAL, Check.State.HOLDS),
                    new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.FAILS, Message.text("lines 101-123")));
            LedgerEntry entry = TestHistory.entry(TestEvents.file("amber.csv"), "", 4680, TestEvents.BEGIN)
                    .checks(checks)
                    .codedNotes(new CheckList(checks).reasons())
                    .statement(Optional.of(new Statement(List.of("Amount"), List.of(COUNTED, LOST))))
                    .build();
            offices.lone.job.history(Offices.DATASET).seal(entry);
            offices.lone.job.follow(Offices.DATASET);

            assertThat(words(offices.ask("GET", "/files/" + entry.file().key(), "")))
                    .containsSubsequence("Count these 23 lines", "It is fine", "A check failed", "not checked")
                    .containsOnlyOnce("In the file")
                    .doesNotContain("passed");
        }
    }

    @Test
    void takingLinesBackSavesTheMarksAndReadsTheFileAgain() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            String page = stored(offices, "may.csv", COUNTED, PROVEN, LOST);
            String takeBack = page + "/lines/unproven/take-back";
            String contract = "c".repeat(64);

            offices.lone.worker.answer(TakeBackRequest.class, any -> {
                throw new NoAnswerException(Message.of("statement.no-mark"));
            });
            HttpResponse<String> refusal = offices.ask("POST", takeBack, "");
            assertThat(refusal.statusCode()).isEqualTo(409);
            assertThat(refusal.body()).contains("nothing was changed", "Show the sheet");
            assertThat(offices.ask("POST", page + "/lines/proven/take-back", "").statusCode())
                    .isEqualTo(404);
            assertThat(offices.commands()).isEmpty();

            offices.lone.worker.answer(TakeBackRequest.class, any -> new TakeBackRequest.Marks(contract, MARK));
            assertThat(offices.ask("POST", takeBack, "").body()).isEqualTo("edit done");
            assertThat(offices.commands().get(0).arguments())
                    .containsEntry("changes", Json.text(MARK))
                    .containsEntry("contractSha256", contract)
                    .containsEntry("fileId", TestEvents.file("may.csv").fileId());

            offices.lone.worker.answer(TakeBackRequest.class, any -> new TakeBackRequest.Marks(contract, List.of()));
            assertThat(offices.ask("POST", takeBack, "").body()).isEqualTo("reprocess done");
        }
    }

    @Test
    void anOpenListOfLinesDoesNotReadItsFileAgain() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            String lines = stored(offices, "may.csv", COUNTED, LOST) + "/lines/unproven";
            String etag = '"' + TestEvents.file("may.csv").key() + '"';

            assertThat(offices.ask("GET", lines, "").body()).contains("data-etag=", "23 lines with 16,444.25");
            assertThat(offices.ask("GET", lines, "", "If-None-Match", etag).statusCode())
                    .isEqualTo(304);
            assertThat(offices.lone.worker.asked)
                    .filteredOn(LeftOutRequest.class::isInstance)
                    .hasSize(1);
        }
    }

    @Test
    void aViewerSeesTheAmountsButNoCells() throws Exception {
        try (Offices offices = Offices.withLogins(folder)) {
            String page = stored(offices, "may.csv", COUNTED, LOST);
            SecretCode login = SecretCode.random();
            String[] cookie = {"Cookie", "session=" + login.text()};
            offices.sql("insert into person values (7, 'Clerk', 'VIEWER', '')");
            offices.sql("insert into web_login values (?, 7, '2100-01-01', false)", login.sha256());

            assertThat(offices.ask("GET", page, "", cookie).body())
                    .contains("16,444.25")
                    .doesNotContain("Power", "take-back");
            assertThat(offices.ask("GET", page + "/lines/unproven", "", cookie).statusCode())
                    .isEqualTo(403);
            assertThat(offices.ask("POST", page + "/lines/unproven/take-back", "", cookie)
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void aReceiptHasTheStatementOnlyIfFiguresWereLeftOut() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            String link = new LinkedOffices(offices).link("North") + "?file=";
            stored(offices, "North/clean.csv", COUNTED, PROVEN, HEADINGS);
            stored(offices, "North/lost.csv", COUNTED, PROVEN, LOST);

            assertThat(words(offices.ask(
                            "GET", link + TestEvents.file("North/clean.csv").fileId(), "")))
                    .contains("Your file is accepted. Rows accepted 4,680 Sums that agree with the rows 1")
                    .doesNotContain("In the file", "is a total", "Payments in February");
            assertThat(words(offices.ask(
                            "GET", link + TestEvents.file("North/lost.csv").fileId(), "")))
                    .containsSubsequence(
                            "some of its figures are not counted", "Gas &amp; Power", "In the file", "Counted")
                    .doesNotContain("Count these");
        }
    }

    @Test
    @Tag("heavy")
    void fitsAPhoneAndListsAllLinesThatWereLeftOut() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT);
                Browser browser = Browser.start(folder.resolve("profile"), true)) {
            String link = new LinkedOffices(offices).link("North");
            String page = stored(offices, "North/may.csv", COUNTED, PROVEN, LOST, HEADINGS);
            SheetView.Line line = new SheetView.Line(
                    123, SheetView.Role.LEFT_OUT, List.of("2026-02-27", "<b>Last</b>", "9.50"), List.of(), 0, false);
            offices.lone.worker.answer(
                    LeftOutRequest.class,
                    any -> new ListedLines(
                            List.of(new ListedLines.Part("", List.of("Day", "", "Amount"), List.of(line))), 22));
            offices.lone.worker.answer(TakeBackRequest.class, any -> new TakeBackRequest.Marks("c".repeat(64), MARK));

            browser.driver()
                    .get(offices.address(
                            link + "?file=" + TestEvents.file("North/may.csv").fileId()));
            assertThat(PageFit.problems(browser, "statement-receipt")).isEmpty();
            browser.driver().get(offices.address(page));
            assertThat(PageFit.problems(browser, "statement")).isEmpty();
            browser.click("#lines-proven summary", "");
            browser.await("#lines-proven .sample", "3279041.26");
            browser.click("#lines-unproven a", "Show all 23 lines");
            browser.await(".sample", "<b>Last</b>");
            assertThat(PageFit.problems(browser, "statement-lines")).isEmpty();
            browser.click("button.main", "Count these 23 lines");
            browser.await("#statement");

            assertThat(offices.commands())
                    .last()
                    .satisfies(command -> assertThat(command.verb()).isEqualTo("edit"));
        }
    }
}
