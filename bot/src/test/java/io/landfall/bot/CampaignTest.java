package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.RunDate;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.text.SecretCode;
import io.landfall.totals.report.ReportBasis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runs of a recording, from history, ledger and a real PostgreSQL to the page. */
class CampaignTest {
    private static final String RUNS = "/datasets/rig/runs";
    private static final String ODD_NAME = "<b>{a,b}*.csv";

    @TempDir
    private Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private NameNodeStub hdfs;
    private LoneBot lone;
    private WebServer server;
    private RigRuns rig;
    private Version low;
    private Version high;

    @BeforeEach
    void hasARunThatPassesAndOneThatFails() throws Exception {
        hdfs = new NameNodeStub();
        lone = new LoneBot(
                folder,
                hdfs.address(),
                Optional.empty(),
                new RowsDatabase(TestDatabase.url(folder), TestDatabase.password()),
                LoneBot.CHAT);
        server = lone.bot.pages(0);
        rig = new RigRuns(hdfs, lone);
        rig.declare("Rig", "t", 6, "kN");
        low = rig.add("low.csv", 5);
        high = rig.add(ODD_NAME, 8);
    }

    @AfterEach
    void closes() {
        server.close();
        lone.close();
        hdfs.close();
    }

    private String address(String path) {
        return "http://127.0.0.1:" + server.port() + path;
    }

    private String get(String path) throws Exception {
        return client.send(
                        HttpRequest.newBuilder(URI.create(address(path))).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The words of a page, once it has read all extremes. */
    private String text(String path) throws Exception {
        Eventually.holds(() -> !get(path).contains("reading …"));
        return get(path).replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    @Test
    void listsTheNamedFiguresOfEachRunWithoutEvaluatingItAgain() throws Exception {
        rig.declare("Rig", "t", 6, "kN", new NamedFigure("Range", "MAX([Force]) - MIN([Force])"));
        assertThat(text(RUNS))
                .contains("Range", "stand B 6.5 5 ", "stand B 9.5 8 ")
                .doesNotContain("older formulas");

        rig.declare("Rig", "t", 6, "kN", new NamedFigure("Start", "MAX([Speed]; \"run-up\")"));
        assertThat(text(RUNS)).contains("stand B 2,980 5 ");
        assertThat(text("/datasets/rig/figures")).contains("*.csv Start 2,980");
    }

    @Test
    void listsTheFirstOfEqualExtremesOrWhyThereIsNone() throws Exception {
        assertThat(text(RUNS))
                .contains(
                        "low.csv pass none yet specimen &lt;S-5&gt; stand B 5 45,000 ms -1.5 7,000 ms 89.5 64,000 ms 60 5,000 ms 3,000 20,000 ms 0 5,000 ms");
        assertThat(text(RUNS + "?verdict=fail&channel=speed"))
                .contains("stand B 3,000 23,000 ms")
                .doesNotContain("low.csv");
        assertThat(text(RUNS + "?find=s-5")).contains("low.csv").doesNotContain("S-8");

        rig.sql(
                "UPDATE landfall.rig SET oil = NULL; UPDATE landfall.files SET status = CASE _file WHEN 1 THEN status ELSE 'unpublished' END");
        assertThat(text(RUNS)).contains("-1.5 7,000 ms no readings", "S-8&gt; stand B not in PostgreSQL");
        rig.declare("Rig", "t", 6, "N");
        assertThat(text(RUNS)).contains("S-5&gt; stand B evaluate again");
    }

    @Test
    void showsALimitOnAFigureWithoutATime() throws Exception {
        rig.sql("""
                INSERT INTO landfall.rig_limits (number, column_name, at_least, at_least_formula, seconds, verdict, exceedances, worst, _file)
                VALUES (3, 'Impulse', 30, '3 * [mass]', 0, 'fail', 1, 29.5, 2)""");
        rig.sql(
                "INSERT INTO landfall.rig_exceedances (number, column_name, peak, _file) VALUES (3, 'Impulse', 29.5, 2)");

        assertThat(text(RUNS + "/" + high.id()))
                .contains("3. Impulse at least 3 * [mass] = 30 fail 1 29.5 –", "3. Impulse – – 29.5 –");
    }

    @Test
    void showsWhatWasMeasuredAndOpensRunsAndTablesThatLackIt() throws Exception {
        List<String> added =
                List.of("allowed_gap_s", "worst", "worst_row", "worst_s", "measured_share", "longest_gap_s");
        added.forEach(column -> rig.sql("UPDATE landfall.rig_limits SET " + column + " = NULL WHERE _file = 2"));

        assertThat(text(RUNS + "/" + low.id()))
                .contains(
                        "at most 6 pass 0 5 45,000 ms 100\u00a0% 0 s",
                        "gaps of up to 8 s allowed pass 0 84.5 54,000 ms 79.9\u00a0% 7 s");
        assertThat(text(RUNS + "/" + high.id())).contains("at most 6 fail 1 – – – –");

        added.forEach(column -> rig.sql("ALTER TABLE landfall.rig_limits DROP COLUMN " + column));
        assertThat(text(RUNS + "/" + low.id())).contains("at most 6 pass 0 – – – –");
    }

    @Test
    void marksARunThatIsLessThanHalfAsLongAsUsual() throws Exception {
        rig.last(29.95);
        rig.add("half.csv", 5);
        rig.last(20);
        Version brief = rig.add("brief.csv", 5);

        assertThat(text(RUNS)).containsOnlyOnce("Much shorter").contains("brief.csv pass Much shorter");
        assertThat(text(RUNS + "/" + brief.id())).contains("20 s, usually 59.9 s");
    }

    @Test
    void listsTheMarksWithTheValuesOfTheNewestRun() throws Exception {
        assertThat(text("/datasets/rig/marks"))
                .contains(
                        "{{file}} &lt;b&gt;{a,b}*.csv",
                        "{{verdict}} fail",
                        "{{[specimen]}} &lt;S-8&gt;",
                        "{{limit verdict}} fail · pass",
                        "{{limit measured [Force]}} 8 ",
                        "{{MIN([Force])}} -1.5 ",
                        "{{COUNT()}} 600 ",
                        "{{chart [&lt;Oil&gt;]}}");
    }

    @Test
    void goesByEachKindOfTimeAlsoPastMidnight() throws Exception {
        Map<String, String> peaks = Map.of(
                "t",
                "48,000 ms",
                "clock",
                "00:00:10",
                "clock, date: day",
                "2026-03-02 00:00:10",
                "epoch",
                "2026-03-02 00:00:10 UTC");
        for (Map.Entry<String, String> peak : peaks.entrySet()) {
            rig.declare("Rig", peak.getKey(), 6, "kN");
            assertThat(text(RUNS)).contains("stand B 8 " + peak.getValue());
            assertThat(text(RUNS + "/" + high.id())).contains("at most 6 fail 1", "1. Force, kN " + peak.getValue());
            assertThat(get("/pictures/rig/points?channel=force&run=" + low.id() + "&run=" + high.id())
                            .replace('"', '\''))
                    .contains(
                            "{'from':0.0,'to':59.9}",
                            "[[5.0,5.0]],'line':'" + low.id() + "','x':40.1}",
                            "[[8.0,8.0]],'line':'" + high.id() + "','x':40.1}");
        }
    }

    @Test
    void beginsAnOverlayAtAPhaseAndCountsTheRunsWithoutIt() throws Exception {
        rig.sql("UPDATE landfall.rig SET mode = '<wait>' WHERE _file = 2 AND _row BETWEEN 151 AND 200");
        String both = "?channel=force&run=" + low.id() + "&run=" + high.id();

        for (String time : List.of("t", "clock")) {
            rig.declare("Rig", time, 6, "kN");
            assertThat(get("/pictures/rig/points" + both + "&phase=hold").replace('"', '\''))
                    .contains(
                            "{'from':0.0,'to':44.9}",
                            "[[5.0,5.0]],'line':'" + low.id() + "','x':25.1}",
                            "[[8.0,8.0]],'line':'" + high.id() + "','x':20.1}");
        }
        assertThat(get("/pictures/rig/points" + both + "&phase=%3Cwait%3E"))
                .contains(high.id())
                .doesNotContain(low.id());
        assertThat(text("/pictures/rig" + both + "&phase=%3Cwait%3E"))
                .contains("1 run lacks this phase", "&lt;wait&gt;");
    }

    @Test
    void givesAChartTheLimitsThatItsRunWasJudgedByAndItsPhases() throws Exception {
        rig.declare("Rig", "t", 4, "kN");
        Version later = rig.add("later.csv", 5);

        assertThat(get("/pictures/rig/limits?file=" + high.id()).replace('"', '\''))
                .contains(
                        "{'column':'force','phase':'','value':6.0},{'column':'oil','phase':'hold','value':95.0}",
                        "[{'column':'force','from':48000.0,'to':48100.0}]",
                        "{'from':23000.0,'name':'hold','to':32900.0},{'from':34000.0,'name':'hold','to':57900.0}");
        assertThat(get("/pictures/rig/limits?run=" + high.id() + "&run=" + low.id()))
                .contains("6.0")
                .doesNotContain("oil");
        assertThat(get("/pictures/rig/limits?run=" + high.id() + "&run=" + later.id()))
                .contains("\"limits\":[]");
    }

    @Test
    void knowsWhichVerdictsMovedAlsoWithAnEmptyDatabase(@TempDir Path empty) throws Exception {
        rig.declare("Another title", "t", 6, "kN");
        assertThat(text(RUNS)).contains("low.csv").doesNotContain("older formulas");
        rig.declare("Rig", "t", 4, "kN");
        assertThat(text(RUNS)).contains("2 runs were evaluated under older");
        rig.evaluateAgain(low, 5);
        assertThat(text(RUNS)).contains("1 run was evaluated under older", "1 of 2", "low.csv : pass → fail");
        rig.evaluateAgain(high, 8);
        rig.add("low.csv", 4);

        server.close();
        lone.close();
        lone = new LoneBot(empty, hdfs.address());
        server = lone.bot.pages(0);

        assertThat(text(RUNS))
                .contains(
                        "2 of 2. 1 verdict has changed low.csv (2) : pass → fail",
                        "low.csv (3) pass",
                        "only in the reports")
                .doesNotContain("older formulas");
        assertThat(text("/datasets/rig/overlay?run=" + low.id() + "&run=other")).contains("replaced or left out");
    }

    @Test
    void listsTheRunsInWhichAnEarlierReleaseAveragedAConditionUntilTheyAreEvaluatedAgain() throws Exception {
        String formula = "AVERAGE([Force]; [Speed] > 5)";
        rig.compute(formula);
        rig.declare("Rig", "t", 6, "kN");
        rig.evaluateAgain(low, 5);
        rig.compute(formula, Version.Stored.FILTER);
        rig.evaluateAgain(high, 8);

        assertThat(text(RUNS))
                .contains(
                        "1 run was evaluated under older",
                        "AVERAGE([Force]; [Speed] &gt; 5) 1 run has wrong values, and may have a wrong verdict low.csv Evaluate");

        rig.evaluateAgain(low, 7);
        assertThat(text(RUNS)).contains("low.csv : pass → fail").doesNotContain("older formulas", "wrong values");
    }

    @Test
    @Tag("heavy")
    void leadsFromTheListToAnOverlayARunASummaryAndANewEvaluation() throws Exception {
        rig.add(ODD_NAME, 7);
        rig.sql("UPDATE landfall.rig SET speed = speed / 7");
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            tickBoth(browser);
            browser.await("#overlay").click();
            browser.await("figcaption", "low.csv: -1.5 … 5");
            browser.await("figcaption", "low.csv: 0 … 428.571");
            assertThat(browser.await(".panels").getText()).doesNotContain("428.5714");
            browser.await("#picture-phase [value=stop]").click();
            browser.await(".readout", "start of the phase: 0 – 9.9");
            browser.screenshot("campaign-overlay");
            browser.click(".names a", ODD_NAME);
            browser.await("#exceedances", "48,100 ms");
            browser.await("#limits", "79.9");
            browser.await("figcaption .limit", "limit 95 (hold)");
            assertThat(PageFit.problems(browser, "campaign-run")).isEmpty();
            browser.driver().get(address("/files"));
            browser.await(".arrivals .verdict", "fail");

            tickBoth(browser);
            browser.await("#summary").click();
            assertThat(answerCommand().get("versions"))
                    .contains(low.id(), high.id())
                    .hasSize(2 * low.id().length() + 1);
            browser.await("h1", "Reports");

            rig.declare("Rig", "t", 4, "kN");
            browser.driver().executeScript("document.cookie = 'language=ru'");
            tickBoth(browser);
            browser.await("#again button").click();
            assertThat(answerCommand()).containsEntry("olderContracts", "true");
            rig.evaluateAgain(low, 5);
            browser.await("#evaluated", "1 из 3");
            assertThat(browser.all("[name=run]:checked")).hasSize(2);
            assertThat(PageFit.problems(browser, "campaign-runs")).isEmpty();
            assertThat(browser.complaints(URI.create(address("/assets")))).isEmpty();
        }
    }

    @Test
    void showsItsRunsToAViewerOfThisDatasetOnly(@TempDir Path other) throws Exception {
        int port = server.port();
        URI outside = URI.create(address(""));
        server.close();
        lone.close();
        lone = new LoneBot(other, hdfs.address(), Optional.of(outside));
        server = lone.bot.pages(port);
        SecretCode login = SecretCode.random();
        lone.database.change(transaction -> {
            transaction.update("insert into person values (7, 'Limited', 'VIEWER', '')");
            transaction.update("insert into web_login values (?, 7, '2100-01-01', false)", login.sha256());
        });
        for (String dataset : List.of("rig", "sales")) {
            lone.database.change(transaction ->
                    transaction.update("update person set datasets = ? where name = 'Limited'", dataset));
            for (String path : List.of(RUNS, RUNS + "/" + low.id(), "/datasets/rig/overlay?run=" + low.id())) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(address(path)))
                        .header("Cookie", "session=" + login.text())
                        .build();
                assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .as("%s for a viewer of %s", path, dataset)
                        .isEqualTo(dataset.equals("rig") ? 200 : 404);
            }
        }
    }

    @Test
    void aFormThatFollowsEachFileIsFilledForEachRunSinceItWasSaved() throws Exception {
        save("protocol", Occasion.CHANGE);
        Version run = rig.add("new.csv", 7);

        lone.bot.parts.periodReports.look();
        lone.clock.pass(Duration.ofMinutes(1));
        lone.bot.parts.periodReports.look();

        assertThat(newCommands())
                .containsExactly(new EventData.Command(
                        "report",
                        Map.of("dataset", "rig", "form", "protocol", "files", "{new.csv}", "versions", run.id()),
                        "schedule"));
    }

    @Test
    void typedTextsHaveTheFurtherFormsOfThatRunFilledAgain() throws Exception {
        save("protocol", Occasion.STANDARD);
        save("act", Occasion.CHANGE);
        save("summary", Occasion.SUMMARY);

        announce("protocol", Optional.of(low.stored().file()), 1, Optional.empty());
        assertThat(newCommands()).isEmpty();
        announce("protocol", Optional.of(low.stored().file()), 2, Optional.of("typed"));

        assertThat(newCommands())
                .containsExactly(new EventData.Command(
                        "report",
                        Map.of(
                                "dataset",
                                "rig",
                                "form",
                                "act",
                                "files",
                                "{low.csv}",
                                "versions",
                                low.id(),
                                "revision",
                                "2"),
                        "schedule"));
    }

    @Test
    void anUploadIsTheFormOfEachRunUnlessItIsACorrectedOne() throws Exception {
        save("summary", Occasion.SUMMARY);
        assertThat(get("/datasets/rig/reports"))
                .containsPattern("id=\"own-place\"[^>]*>\\s*<option value=\"standard\"");
        assertThat(text("/datasets/rig/forms")).contains("This is the template for several runs");
        assertThat(get("/datasets/rig/forms/summary/pages"))
                .contains("name=\"from\"")
                .doesNotContain("name=\"versions\"");
        assertThat(get("/datasets/rig/forms/summary")).contains("value=\"summary\" selected");

        assertThat(occasionAfter("/marks/upload?file=a.docx&place=standard")).contains(Occasion.STANDARD);
        assertThat(occasionAfter("/marks/upload?file=a.docx&place=added")).contains(Occasion.CHANGE);
        assertThat(occasionAfter("/forms/summary/upload?file=a.docx&place=standard"))
                .isEmpty();
        assertThat(occasionAfter("/forms/summary?")).contains(Occasion.SUMMARY);
    }

    @Test
    void theSummaryOfTickedRunsGoesToTheChatButNoTrialOfItsForm() throws Exception {
        save("summary", Occasion.SUMMARY);

        announce(
                "summary",
                Optional.empty(),
                1,
                Optional.of(post("/reports", "dataset=rig&form=summary").id()));
        assertThat(reportsForTheChat()).isEmpty();

        StageEvent ticked = post("/datasets/rig/summary", "run=" + low.id() + "&run=" + high.id());
        announce("summary", Optional.empty(), 1, Optional.of(ticked.id()));
        assertThat(reportsForTheChat()).singleElement().asString().contains(ticked.id());
    }

    @Test
    void aNewVerdictOutdatesAnUploadedSummary() throws Exception {
        save("summary", Occasion.SUMMARY);
        announce("summary", Optional.empty(), 1, Optional.of("asked"));
        ReportBasis basis = new ReportBasis(
                Optional.of(2L),
                Set.of(low.id(), high.id()),
                RunDate.COLUMN,
                Optional.empty(),
                Set.of(),
                Optional.empty());
        rig.sql("update report set basis = ?, checked_change = 2", Json.text(basis));
        assertThat(get("/datasets/rig/reports")).contains("summary-asked").doesNotContain("/changes\"");

        rig.declare("Rig", "t", 4, "kN");
        rig.evaluateAgain(low, 5);
        lone.bot.checkReports().checkNew();

        assertThat(text("/reports/summary-asked/changes")).contains("low.csv");
    }

    @Test
    void aStoredRunOffersItsReportOnceTheFormOfEachRunIsNewer() throws Exception {
        String page = "/files/" + low.stored().file().key();
        announce("recording-summary", Optional.of(low.stored().file()), 1, Optional.empty());
        assertThat(text(page)).contains("low.csv").doesNotContain("Make a report of this file");

        save("protocol", Occasion.STANDARD);

        assertThat(text(page)).contains("Make a report of this file");
    }

    private List<String> reportsForTheChat() {
        return lone.database.inTransaction(transaction -> transaction.query(
                "select message_key from outgoing_message where message_key like 'report:%'", row -> row.getString(1)));
    }

    private Optional<Occasion> occasionAfter(String path) throws Exception {
        EventData.Command command =
                (EventData.Command) post("/datasets/rig" + path, "every=never").data();
        return Argument.SCHEDULE
                .in(command.arguments())
                .flatMap(json -> Json.read(json, FormSchedule.class).occasion());
    }

    /** Returns the command that the request gives. */
    private StageEvent post(String path, String body) throws Exception {
        CompletableFuture<HttpResponse<String>> reply = client.sendAsync(
                HttpRequest.newBuilder(URI.create(address(path)))
                        .header("Origin", address(""))
                        .header(
                                "Content-Type",
                                path.contains("/upload")
                                        ? "application/octet-stream"
                                        : "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        StageEvent command = lone.awaitCommand();
        lone.take(List.of(command));
        lone.answer(command, any -> "", EventData.Outcome.DONE);
        assertThat(reply.get().statusCode()).isLessThan(300);
        return command;
    }

    private void save(String form, Occasion occasion) throws Exception {
        lone.take(List.of(StageEvent.of(
                "rig",
                "datasets",
                StageEvent.FLINK_JOB,
                lone.clock.instant(),
                new EventData.DatasetsChanged(2, List.of(new EventData.Dataset("rig", "Rig"))))));
        lone.clock.pass(Duration.ofSeconds(1));
        FormStore store = new FormStore(lone.bot.parts.hdfs);
        hdfs.write(
                FormStore.entryPath(store.log().size() + 1),
                new FormVersion(
                        "rig",
                        form,
                        1,
                        FormVersion.Step.UPLOADED,
                        form,
                        "0",
                        List.of("template.docx"),
                        Optional.empty(),
                        true,
                        FormSchedule.NONE.on(occasion),
                        "c",
                        "web",
                        lone.clock.instant()));
        lone.bot.parts.datasets.followForms(store.newest());
    }

    private void announce(String form, Optional<FileRef> file, int revision, Optional<String> command)
            throws Exception {
        String id = form + "-" + command.orElse("sealed");
        EventData.ReportReady report = new EventData.ReportReady(
                id,
                "rig",
                form,
                file,
                LocalDate.EPOCH,
                LocalDate.EPOCH,
                id,
                id,
                revision,
                List.of(TestEvents.document("pdf")),
                command);
        lone.take(List.of(StageEvent.of(id, id, StageEvent.REPORT_JOB, lone.clock.instant(), report)));
    }

    private List<EventData> newCommands() throws Exception {
        List<StageEvent> events = new ArrayList<>();
        lone.bot.publishEvents(events::add).publishWaiting();
        return events.stream()
                .map(StageEvent::data)
                .filter(EventData.Command.class::isInstance)
                .toList();
    }

    @Test
    void refusesAListOfFilesInTheChatIfOneIsMistyped() throws Exception {
        lone.take(Stream.of("a.csv", "b.csv")
                .map(TestEvents::file)
                .map(TestEvents::sealed)
                .toList());
        lone.receive(TestUpdates.text(1, LoneBot.CHAT, "/report climate-daily a.csv c.csv"));
        lone.receive(TestUpdates.text(2, LoneBot.CHAT, "/report climate-daily a.csv b.csv"));
        lone.show();

        assertThat(lone.messenger.shown).anyMatch(message -> message.matches("(?s).*has no file .*c\\.csv.*"));
        assertThat(answerCommand()).containsEntry("files", "{a.csv,b.csv}");
    }

    @Test
    void linksOnlyTheReportOfTheRowsThatCount() throws Exception {
        lone.job.take(TestEvents.report(new EventData.ReportReady(
                "of-low",
                "rig",
                "recording-summary",
                Optional.of(low.stored().file()),
                LocalDate.EPOCH,
                LocalDate.EPOCH,
                "Rig",
                "",
                1,
                List.of(TestEvents.document("pdf")),
                Optional.empty())));
        assertThat(get(RUNS)).containsOnlyOnce("/reports/of-low/pdf");

        rig.evaluateAgain(low, 5);
        assertThat(get(RUNS)).contains("low.csv").doesNotContain("/reports/of-low");
    }

    private void tickBoth(Browser browser) {
        browser.size(1366, 1000);
        browser.driver().get(address("/datasets/rig"));
        List.of(low, high)
                .forEach(run ->
                        browser.await("[name=run][value='" + run.id() + "']").click());
    }

    private Map<String, String> answerCommand() throws Exception {
        StageEvent command = lone.awaitCommand();
        lone.answer(command, any -> "", EventData.Outcome.DONE);
        return ((EventData.Command) command.data()).arguments();
    }
}
