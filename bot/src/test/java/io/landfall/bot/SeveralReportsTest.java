package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Argument;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormSchedule.Recipients;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Saved forms beside the standard report: their occasions, and how people choose and request them. */
class SeveralReportsTest {
    private static final String ON_CHANGE =
            "  - {property: landfall.report, value: {form: table-totals, onChange: true}}\n";
    private static final String NOTE = "A mark reads another column";
    private static final Recipients CHIEF = new Recipients(false, List.of(), List.of("chief@example.org"));

    @TempDir
    private Path folder;

    private Offices offices;
    private final List<Command> given = new CopyOnWriteArrayList<>();
    private int saved;
    private int seen;

    @BeforeEach
    void start() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT + ON_CHANGE);
        offices.look();
    }

    @AfterEach
    void end() {
        offices.close();
    }

    @Test
    void eachFormIsFilledOnItsOwnOccasion() throws Exception {
        store("a.csv", "2026-01");
        assertThat(newRequests()).containsExactly("2026-01-01");

        save("memo", Occasion.CHANGE);
        save("act", Occasion.CLOSING);
        save("rare", Occasion.TIMES);
        save("table-totals", Occasion.CHANGE);
        store("b.csv", "2026-02");
        assertThat(newRequests()).containsExactlyInAnyOrder("2026-02-01", "memo 2026-02-01");
        store("c.csv", "2026-02");
        assertThat(newRequests()).containsExactlyInAnyOrder("2026-02-01 2", "memo 2026-02-01 2");

        offices.lone.job.history(Offices.DATASET).close("2026-02", offices.lone.clock.instant());
        offices.lone.job.follow(Offices.DATASET);
        assertThat(newRequests()).containsExactlyInAnyOrder("2026-02-01", "memo 2026-02-01", "act 2026-02-01");
        assertThat(newRequests()).isEmpty();
    }

    @Test
    void aFormFollowsFilesWithoutAStandardReportAndGoesToItsOwnRecipients() throws Exception {
        end();
        offices = new Offices(folder, Offices.CONTRACT);
        store("a.csv", "2026-01");
        assertThat(newRequests()).isEmpty();

        save("memo", Occasion.CHANGE);
        store("b.csv", "2026-02");
        assertThat(newRequests()).containsExactly("memo 2026-02-01");

        String command = offices.published.stream()
                .filter(event ->
                        event.data() instanceof Command given && given.verb().equals("report"))
                .findFirst()
                .orElseThrow()
                .id();
        offices.sql("insert into mail_address values ('everything@example.org')");
        EventData.ReportReady draft = new EventData.ReportReady(
                "memo-" + command,
                Offices.DATASET,
                "memo",
                Optional.empty(),
                LocalDate.EPOCH,
                LocalDate.EPOCH,
                "Memo",
                "Memo",
                2,
                List.of(new EventData.Document("pdf", "a.pdf", 5, "0".repeat(64))),
                Optional.of(command));
        offices.lone.take(
                List.of(StageEvent.of("ready", "memo", StageEvent.REPORT_JOB, offices.lone.clock.instant(), draft)));

        List<String> addresses = offices.lone.database.inTransaction(
                transaction -> transaction.query("select address from outgoing_mail", row -> row.getString(1)));
        assertThat(addresses).containsExactly("chief@example.org");
        assertThat(offices.lone.bot.parts.deliveries.content(draft, Texts.in("en")))
                .asString()
                .contains("1970-01-01 · draft")
                .doesNotContain("version 2");
        assertThat(offices.ask("GET", Offices.PAGE + "/reports", "").body())
                .contains("<bdi>Memo</bdi>", "<option value=\"memo\">The memo</option>")
                .doesNotContain("Version 2");
    }

    @Test
    void thePageChoosesThePlaceAndTheOccasion() throws Exception {
        save("memo", Occasion.CLOSING);
        save("old", Optional.empty());
        answerForms();

        assertThat(occasionAfter("/marks/upload?file=a.docx&place=added", "x")).contains(Occasion.CHANGE);
        assertThat(occasionAfter("/marks/upload?file=a.docx&place=standard", "x"))
                .contains(Occasion.STANDARD);
        assertThat(occasionAfter("/marks/upload?file=a.docx", "x"))
                .as("as released")
                .isEmpty();
        assertThat(occasionAfter("/forms/old/upload?file=a.docx&place=added", "x"))
                .isEmpty();
        assertThat(occasionAfter("/forms/old", "every=month")).isEmpty();
        assertThat(occasionAfter("/forms/old", "every=closing&place=standard")).contains(Occasion.CLOSING);
        assertThat(occasionAfter("/forms/old", "every=never&place=added")).contains(Occasion.TIMES);
        assertThat(occasionAfter("/forms/memo", "every=never")).contains(Occasion.TIMES);
        assertThat(offices.ask("GET", Offices.PAGE + "/forms", "").body())
                .containsSubsequence(
                        "The memo", "When a period is closed", "The old", "takes the place of the standard");
        assertThat(offices.ask("GET", Offices.PAGE + "/forms/memo", "").body())
                .contains("value=\"closing\" selected", "value=\"added\" selected");
    }

    @Test
    void theChatTakesAFormByItsTitleOrItsButton() throws Exception {
        offices.seal("a.csv", "North", 1);
        save("memo", Occasion.TIMES);

        offices.lone.receive(TestUpdates.text(2, LoneBot.CHAT, "/report climate-daily the Memo 2026-02-01 2026-02-28"));
        offices.lone.receive(TestUpdates.press(3, 1, "report:climate-daily/memo"));
        offices.lone.receive(TestUpdates.press(4, 1, "report:climate-daily/deleted"));

        assertThat(newRequests()).containsExactly("memo 2026-02-01", "memo");
    }

    @Test
    @Tag("heavy")
    void anUploadAddsAReportWhoseOccasionIsChosenNext() throws Exception {
        save("memo", Occasion.CHANGE);
        answerForms();
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            browser.driver().get(offices.address(Offices.PAGE + "/reports"));
            assertThat(PageFit.problems(browser, "several-reports")).isEmpty();
            Path memo = Files.writeString(folder.resolve("a.docx"), "x");
            browser.driver().findElement(By.id("own-form")).sendKeys(memo.toString());
            Eventually.holds(() -> !given.isEmpty());
            assertThat(occasionOf(given.get(0))).contains(Occasion.CHANGE);
            Eventually.holds(() -> browser.driver().getCurrentUrl().contains("/pages"));

            browser.driver().get(offices.address(Offices.PAGE + "/forms/memo"));
            browser.click("[name=every] [value=closing]", "");
            assertThat(PageFit.problems(browser, "occasion")).isEmpty();
            browser.click("#builder button.main", "");
            Eventually.holds(() -> given.size() == 2);
            assertThat(occasionOf(given.get(1))).contains(Occasion.CLOSING);

            // The stand-in has saved no upload, so its answer shows on the pages of the form that exists.
            Eventually.holds(() -> browser.driver()
                    .findElements(By.cssSelector("button:disabled"))
                    .isEmpty());
            browser.driver().get(offices.address(Offices.PAGE + "/forms/memo/pages"));
            assertThat(browser.driver().findElement(By.id("checked")).getText()).contains(NOTE);
        }
    }

    @Test
    void aFormOfAnotherDatasetIsUploadedWithItsOccasionAndWithoutItsRecipients() throws Exception {
        FormArchive archive = new FormArchive(Map.of("template.docx", new byte[] {7}));
        offices.hdfs.writeBytes(FormStore.archivePath("0"), archive.zip());
        save("costs", "memo", Optional.of(Occasion.CLOSING));
        save("secret", "act", Optional.of(Occasion.CLOSING));
        List<EventData.Dataset> known =
                List.of(new EventData.Dataset(Offices.DATASET, "Sales"), new EventData.Dataset("costs", "Sales"));
        offices.lone.take(List.of(new StageEvent(
                "both",
                "datasets",
                StageEvent.FLINK_JOB,
                offices.lone.clock.instant(),
                0,
                new EventData.DatasetsChanged(2, known))));
        offices.lone.bot.parts.datasets.follow(Stream.of(Offices.DATASET, "costs")
                .map(name -> Offices.CONTRACT.replace(Offices.DATASET, name).getBytes(StandardCharsets.UTF_8))
                .map(document -> new ContractEditor(document).contract())
                .toList());
        answerForms();

        assertThat(offices.ask("GET", Offices.PAGE + "/forms", "").body())
                .contains("value=\"costs/memo\"")
                .doesNotContain("The act");
        assertThat(offices.ask("POST", Offices.PAGE + "/marks/take", "source=secret/act")
                        .statusCode())
                .isEqualTo(404);
        assertThat(occasionAfter("/marks/take", "source=costs/memo")).contains(Occasion.CLOSING);
        Map<String, String> arguments = given.get(0).arguments();
        assertThat(arguments).containsEntry("dataset", Offices.DATASET).containsEntry("title", "The memo");
        assertThat(arguments.get("schedule")).doesNotContain("chief@example.org");
        byte[] upload = offices.hdfs
                .read(FormStore.uploadPath(Argument.UPLOAD.in(arguments).orElseThrow()))
                .orElseThrow();
        assertThat(FormArchive.unzip(upload).file("template.docx").orElseThrow())
                .containsExactly(7);
    }

    /** Stands for the report service. */
    private void answerForms() {
        offices.lone.publishWith(offices.lone.bot.publishEvents(event -> {
            if (event.data() instanceof Command command) {
                given.add(command);
                offices.lone.answer(event, any -> NOTE, EventData.Outcome.DONE);
            }
        })::publishWaiting);
    }

    /** The occasion in the command that a request gives. */
    private Optional<Occasion> occasionAfter(String path, String body) throws Exception {
        offices.ask("POST", Offices.PAGE + path, body);
        return occasionOf(given.get(seen++));
    }

    private static Optional<Occasion> occasionOf(Command command) {
        return Argument.SCHEDULE
                .in(command.arguments())
                .flatMap(json -> Json.read(json, FormSchedule.class).occasion());
    }

    private void save(String form, Occasion occasion) throws InterruptedException {
        save(form, Optional.of(occasion));
    }

    private void save(String form, Optional<Occasion> occasion) throws InterruptedException {
        save(Offices.DATASET, form, occasion);
    }

    private void save(String dataset, String form, Optional<Occasion> occasion) throws InterruptedException {
        offices.lone.clock.pass(Duration.ofSeconds(1));
        FormSchedule schedule = new FormSchedule(FormSchedule.NONE.period(), "", ZoneOffset.UTC, CHIEF, occasion);
        offices.hdfs.write(
                FormStore.entryPath(++saved),
                new FormVersion(
                        dataset,
                        form,
                        1,
                        FormVersion.Step.UPLOADED,
                        "The " + form,
                        "0",
                        List.of("template.docx"),
                        Optional.empty(),
                        true,
                        schedule,
                        "c" + saved,
                        "web",
                        offices.lone.clock.instant()));
        offices.look();
    }

    private void store(String name, String month) throws Exception {
        LocalDateTime day = LocalDateTime.parse(month + "-15T00:00");
        Optional<Span> span = Optional.of(new Span(day, day));
        offices.lone
                .job
                .history(Offices.DATASET)
                .seal(
                        TestHistory.entry(TestEvents.file(name), "", 1, offices.lone.clock.instant())
                                .build(),
                        new Version.Facts("", span, Optional.empty(), Optional.empty()),
                        new Effect(List.of(new Effect.Slice("", month, span, 1, 0, 0, List.of()))));
        offices.lone.job.follow(Offices.DATASET);
    }

    /** The main arguments of each report that was asked for since the last call. */
    private List<String> newRequests() throws Exception {
        offices.lone.bot.parts.periodReports.look();
        offices.lone.clock.pass(Duration.ofMinutes(1));
        offices.lone.bot.parts.periodReports.look();
        offices.look();
        List<String> requests = offices.commands().stream()
                .filter(command -> command.verb().equals("report"))
                .skip(seen)
                .map(command -> Stream.of("form", "from", "revision")
                        .flatMap(name -> Stream.ofNullable(command.arguments().get(name)))
                        .collect(Collectors.joining(" ")))
                .toList();
        seen += requests.size();
        return requests;
    }
}
