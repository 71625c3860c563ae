package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeTest {

    @TempDir
    private Path folder;

    private Offices offices;

    @BeforeEach
    void starts() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
    }

    @AfterEach
    void ends() {
        offices.close();
    }

    private String page(String path) throws Exception {
        offices.look();
        HttpResponse<String> answer = offices.ask("GET", path, "");
        assertThat(answer.statusCode()).as(path).isEqualTo(200);
        return answer.body();
    }

    private String words(String path) throws Exception {
        return page(path).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    @Test
    void invitesToDropFilesAndNamesASampleOnlyOnceItHasOne() throws Exception {
        assertThat(page("/")).contains("Drop your files here").doesNotContain("Nothing needs");
        for (String path : List.of("/", "/datasets", "/files", "/reports", "/tables")) {
            assertThat(page(path)).as(path).doesNotContain("climate", "vehicle");
        }

        offices.store("a.csv", "North", "2026-02-10", 1, 1);

        assertThat(page("/")).contains("Daily climate").doesNotContain("Drop your files here", "hourly", "vehicle");
    }

    @Test
    void listsEachDecisionOnceWithItsEffectAndSumsUpTheDataset() throws Exception {
        offices.store("a.csv", "North", "2026-01-10", 2, 10.25);
        offices.store("b.csv", "Юг", "2026-01-10", 1, 100);
        offices.store("c.csv", "North", "2026-02-10", 3, 1.5);
        assertThat(words("/")).contains("To decide: 1", "no file for January 2026 The totals lack these rows");

        offices.lone.take(List.of(
                TestEvents.asks(TestEvents.file("d.csv")),
                TestEvents.asks(TestEvents.file("e.csv")),
                TestEvents.failed(TestEvents.file("f.csv"), "no header")));

        assertThat(words("/"))
                .contains("To decide: 3", "and 1 more file", "no header Its rows do not count")
                .contains("February 2026 1 of 3", "February 2026 4.50", "all periods 125.00");
        assertThat(page("/")).containsOnlyOnce("/answer/0-all").doesNotContain(Offices.EAST);
    }

    @Test
    void ordersDecisionsByTheirEffectAndNotByTheirAge() throws Exception {
        offices.store("a.csv", "North", "2026-01-10", 1, 1);
        ScriptedFiles files = new ScriptedFiles(offices);
        files.waiting("costly.csv", files.stored("c.csv", "North", 9), "-50000");
        files.waiting("copy.csv", "North", files.stored("b.csv", "North", 9));
        files.failed(files.stored("broken.csv", "North", 1));
        // More new files with a bad cell than a page reads.
        for (int n = 0; n < 32; n++) {
            long rejected = n == 0 ? 7 : 1;
            RowCounts rows = new RowCounts(100, 100 - rejected, rejected, 0);
            files.stored(files.entry(n + ".csv", "North", 100)
                    .ranges(List.of(new RangeResult(0, 0, 1, rows, Map.of("amount:type", rejected), List.of())))
                    .build());
        }

        String home = words("/");
        assertThat(home.substring(home.lastIndexOf("To decide")))
                .containsSubsequence(
                        "costly.csv", "copy.csv", "broken.csv", "no file for January", "7 of 100", "1 of 100");
    }

    @Test
    void manyUnusualFilesDoNotHideAQuestion() throws Exception {
        new LinkedOffices(offices).asks("waits.csv", "North", Question.Kind.DECIMAL, "2", "Which sign?");
        ScriptedFiles files = new ScriptedFiles(offices);
        Check check = new Check(
                Check.Kind.YEAR_TO_DATE,
                Check.State.NOT_CHECKED,
                Message.of("arithmetic.missing").with("month", YearMonth.of(2026, 1)));
        for (int n = 0; n < 12; n++) {
            files.stored(files.entry(n + ".csv", "North", 100)
                    .checks(List.of(check))
                    .codedNotes(new CheckList(List.of(check)).reasons())
                    .build());
        }

        String home = words("/");
        assertThat(home.substring(home.lastIndexOf("To decide")))
                .containsSubsequence(
                        "Which sign?", "it needs the form for January 2026", "All files that need attention (13)");
    }

    @Test
    void aMissingPeriodNamesTheFileOfItsSenderThatWaits() throws Exception {
        LinkedOffices linked = new LinkedOffices(offices);
        offices.store("a.csv", "Юг", "2026-01-10", 1, 100);
        linked.asks("b.csv", "Юг", Question.Kind.DATE_ORDER, "1", "Which order?");
        assertThat(words("/")).contains("North : no file").doesNotContain("They may be in");

        linked.asks("c.csv", "North", Question.Kind.DECIMAL, "2", "Which sign?");

        assertThat(words("/")).containsOnlyOnce("They may be in c.csv, which does not count yet.");
    }

    @Test
    void aMatchOfColumnsHoldsForLaterFilesButARefusalDoesNot() throws Exception {
        new LinkedOffices(offices).asks("c.csv", "North", Question.Kind.COLUMN, "1", "One column?");

        assertThat(page("/")).contains("/answer/0-file-lasting\"", "/answer/1-file\"");
    }

    @Test
    void anotherLanguageLeadsBackToThePageButNeverToAnotherSite() throws Exception {
        assertThat(afterChoosingRussian("/files?q=%D1%8F&show=all#top")).isEqualTo("/files?q=%D1%8F&show=all#top");
        assertThat(afterChoosingRussian("/people/invite")).isEqualTo("/people");
        for (String page : List.of("", "//a.invalid", "/\\a.invalid", "https://a.invalid", "/files\r\nA: b")) {
            assertThat(afterChoosingRussian(page)).as(page).isEqualTo("/");
        }
    }

    private String afterChoosingRussian(String page) throws Exception {
        return offices.ask("POST", "/language/ru", "page=" + URLEncoder.encode(page, StandardCharsets.UTF_8))
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    @Test
    void countsTheDecisionsThatItDoesNotList() throws Exception {
        for (int n = 0; n < 12; n++) {
            offices.lone.take(List.of(TestEvents.failed(TestEvents.file(n + ".csv"), "no header")));
        }
        assertThat(words("/")).contains("To decide: 12", "All files that need attention (12)");
    }

    @Test
    void listsAFileWithItsArrivalAtTheOldAndTheNewAddresses() throws Exception {
        FileRef file = TestEvents.file("a.csv");
        offices.lone.take(TestEvents.wholeWay(file));
        for (String path : List.of("/?show=all", "/files", Offices.PAGE + "/files")) {
            assertThat(page(path))
                    .contains("a.csv", TestEvents.arrived(file).time().toString());
        }
        assertThat(page("/datasets/climate-hourly/files")).doesNotContain("a.csv");
        assertThat(words("/")).contains("not in the totals: 4 of 2,922");
    }

    @Test
    void listsTheReasonsOfAVerdictOneByOne() throws Exception {
        FileRef file = TestEvents.file("run.csv");
        Message reasons = Message.all(List.of(Message.text("<hot>; wet"), Message.text("loud")));
        offices.lone.take(TestEvents.judged(file, new RunVerdict(Verdict.FAIL, 2, reasons)));

        assertThat(page("/files/" + file.key()))
                .contains(
                        "Verdict: fail, 2 exceedances", "<li><bdi>&lt;hot&gt;; wet</bdi></li><li><bdi>loud</bdi></li>");
    }

    @Test
    void listsFilesInTheOrderOfTheTimesThatItShows() throws Exception {
        FileRef quick = TestEvents.file("quick.csv");
        offices.lone.take(TestEvents.wholeWay(TestEvents.file("slow.csv")));
        offices.lone.take(List.of(
                StageEvent.ofFile(
                        quick,
                        TestEvents.BEGIN.plusMillis(1),
                        TestEvents.arrived(quick).data()),
                TestEvents.failed(quick, "no header")));

        assertThat(words("/files")).containsSubsequence("quick.csv", "slow.csv");
    }

    @Test
    void theFilesOfAProposalAreOneDecision() throws Exception {
        offices.hdfs.write(Layout.draft("lakes"), "{}");
        for (String name : List.of("a.csv", "b.csv")) {
            FileRef file = new FileRef("lakes", FileRef.idOf("lakes", name), 1, name);
            offices.lone.take(
                    List.of(TestEvents.waiting(file, 0, "a contract; 'accept lakes' takes the proposed one")));
        }
        for (String path : List.of("/", "/datasets")) {
            assertThat(words(path)).contains("To decide: 1", "and 1 more file");
            assertThat(page(path)).containsOnlyOnce("href=\"/datasets/lakes\"");
        }
    }

    @Test
    void aPreviewKeepsCodesAsTheyAre(@TempDir Path own) throws Exception {
        String column = "      - {name: account, physicalName: Счёт учёта, logicalType: string}\n";
        try (Offices other = new Offices(own, Offices.CONTRACT.replace("slaProperties", column + "slaProperties"))) {
            FileRef file = TestEvents.file("a.csv");
            Question.Choice choice = new Question.Choice(
                    "keep",
                    Message.text("keep it"),
                    List.of("Счёт учёта", "Счёт у…", "Amount"),
                    List.of(List.of("10.01", "2026-03", "20.02")));
            other.look();
            other.lone.take(List.of(TestEvents.asks(
                    file, new Question(Question.Kind.TOTAL, "", "1f", Message.text("a total?"), List.of(choice)))));

            for (String path : List.of("/questions", "/files/" + file.key())) {
                assertThat(other.ask("GET", path, "", "Accept-Language", "ru").body())
                        .contains(">10.01<", ">2026-03<", ">20,02<");
            }
        }
    }

    @Test
    void findsOldCommandsByPersonAndFile() throws Exception {
        FileRef file = offices.seal("Юг (2).csv", "Юг", 1);
        for (int n = 0; n < 22; n++) {
            String by = n == 0 ? "web:anna" : "web:boris";
            String arguments = (n == 1 ? "fileId=" + file.fileId() : "") + " reason=[" + n + "]";
            offices.lone.clock.pass(Duration.ofSeconds(1));
            offices.lone.database.change(transaction ->
                    offices.lone.bot.parts.records.done(transaction, arguments, by, "withdraw", arguments));
        }

        assertThat(page("/system")).contains("[21]", "from=20").doesNotContain("[1]");
        assertThat(page("/system?from=20")).contains("[0]", "[1]").doesNotContain("[21]");
        assertThat(page("/system?by=web:anna")).contains("[0]").doesNotContain("[1]");
        assertThat(page("/system?q=" + URLEncoder.encode("юг (", StandardCharsets.UTF_8)))
                .contains("Юг (2).csv", "[1]")
                .doesNotContain("[0]");
    }

    @Test
    void aCompanionThatWasDeclaredLateWaitsOnlyWithoutItsDataFile(@TempDir Path other) throws Exception {
        offices.close();
        offices = new Offices(
                other,
                Offices.CONTRACT
                        + "  - {property: landfall.companions, value: {files: [{name: plan, suffix: .yaml}]}}\n");
        offices.lone.take(TestEvents.wholeWay(TestEvents.file("may.csv")));
        Path inbox = Files.createDirectories(other.resolve("inbox/climate-daily"));
        for (String name : List.of("may.yaml", "june.yaml", "may.pdf")) {
            Files.createFile(inbox.resolve(name));
            offices.lone.take(List.of(TestEvents.waiting(TestEvents.file(name), 90, "a name that matches *.csv")));
        }
        assertThat(words("/")).contains("may.yaml");

        offices.lone.bot.parts.waitingFiles.check();

        assertThat(words("/")).contains("june.yaml", "may.pdf").doesNotContain("may.yaml");
    }
}
