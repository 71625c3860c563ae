package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.form.UnzipFormRequest;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormSchedule.Recipients;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.form.saved.ReportPeriod;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.message.Message;
import io.landfall.totals.mark.FormMistakes;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Cookie;

/** The pages and schedules of saved forms. The report service, which saves them, is part of the test of the whole system. */
class FormsTest {
    private static final ReportPlan PLAN = new ReportPlan(
            "<i>Monthly</i>",
            "en",
            List.of("_month", "_sender"),
            List.of(new ReportPlan.Figure(ReportPlan.Aggregate.SUM, "amount")),
            ReportPlan.Chart.COLUMNS);
    private static final String FORM = Offices.PAGE + "/forms/mine";

    @TempDir
    private Path folder;

    private Offices offices;

    @BeforeEach
    void hasRowsAndAForm() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        offices.store("a.csv", "North", "2026-01-31", 3, 100.1);
        offices.store("b.csv", Offices.EAST, "2026-01-10", 1, 900);
        offices.store("c.csv", "", "2026-02-01", 2, -5);
        save(1, FormVersion.Step.BUILT);
        offices.look();
    }

    @AfterEach
    void ends() {
        offices.close();
    }

    private void save(int number, FormVersion.Step step) {
        save(number, step, "web");
    }

    private void save(int number, FormVersion.Step step, String author) {
        FormSchedule schedule = new FormSchedule(
                new ReportPeriod(ReportPeriod.Kind.YEAR, Optional.empty(), Optional.empty()),
                "0 1 2 * *",
                ZoneId.of("Europe/Moscow"),
                new Recipients(false, List.of(71L, 72L), List.of("chief@example.org")));
        offices.hdfs.write(
                FormStore.entryPath(number),
                new FormVersion(
                        Offices.DATASET,
                        "mine",
                        number,
                        step,
                        PLAN.title(),
                        "0",
                        List.of("template.docx"),
                        Optional.of(PLAN),
                        false,
                        schedule,
                        "c" + number,
                        author,
                        offices.lone.clock.instant()));
    }

    private String preview(String query) throws Exception {
        return offices.ask("GET", Offices.PAGE + "/builder/preview?" + query, "")
                .body()
                .replaceAll("(<[^>]*>|\\s)+", " ");
    }

    @Test
    void previewsWhatWasChosenAndExplainsWrongChoices() throws Exception {
        assertThat(preview("group=_month&group=_sender&figure=SUM:amount&figure=COUNT:"))
                .contains(
                        "January 2026 1,200.30 4 &lt;b&gt;East&lt;/b&gt; &amp; Co 900.00 1 North 300.30 3 February 2026 -10.00 2 Not given -10.00 2 All together 1,190.30 6");
        assertThat(preview("group=_week&figure=AVG:amount&period=DAYS&from=2026-01-31&language=ru"))
                .contains("26.01.2026 58,06 Итого 58,06");
        assertThat(preview("group=_quarter&figure=COUNT:&period=LAST_MONTH")).contains("Q1 2026 2 ");
        assertThat(preview("group=_day&figure=COUNT:&period=LAST_YEAR")).contains("no rows");
        assertThat(preview("group=shop&figure=SUM:day")).contains("shop, day");
        assertThat(offices.ask("POST", FORM, "every=month&day=31").body())
                .contains("'31' is not possible for «Day of the month»");
        assertThat(offices.ask("POST", FORM, "addresses=chief").body()).contains("'chief' is no e-mail address");
        assertThat(offices.ask("POST", FORM + "/upload?file=a.pdf", "%PDF").body())
                .contains("a.pdf is no part of a report template");
        assertThat(offices.ask("POST", FORM + "/upload?file=a.zip", "none").statusCode())
                .isEqualTo(409);
        assertThat(offices.lone.worker.asked).hasAtLeastOneElementOfType(UnzipFormRequest.class);
    }

    @Test
    void namesAMissingSenderBesideATotalAndComparesTheOthers() throws Exception {
        offices.store("d.csv", "North", "2026-02-10", 3, 110.11);
        offices.look();

        assertThat(offices.ask("GET", Offices.PAGE + "/overview", "").body())
                .containsPattern("without: [^<]*&lt;b&gt;East")
                .contains("same senders: +10.0%");
    }

    @Test
    void previewsAFilterAndPeriodsAcross() throws Exception {
        assertThat(
                        preview(
                                "group=_month&group=_sender&figure=SUM:amount&layout=across&filter=_sender&test=not&value=North"))
                .contains(
                        "Without rows whose «Sender» is: North",
                        "Sender / Month January 2026 February 2026 All periods",
                        "Co 900.00 – 900.00 Not given – -10.00 -10.00 All together 900.00 -10.00 890.00");
        assertThat(preview("group=_month&figure=COUNT:&filter=_sender&value=North&value=O%27Nord%3F"))
                .contains("Nord?» in «Sender». Check its spelling.", "January 2026 3 All together 3");
        assertThat(preview("group=_month&figure=COUNT:&filter=_sender&value=none"))
                .contains("No row passes the filter");
        assertThat(preview("group=_month&figure=COUNT:&filter=shop&value=a")).contains("shop");
        assertThat(preview("group=_month&figure=COUNT:&layout=across")).contains("choose two groups");
    }

    @Test
    void previewsEachCurrencyByItselfWithLastValuesAndWeightedMeans(@TempDir Path other) throws Exception {
        offices.close();
        offices = new Offices(
                other,
                Offices.CONTRACT.replace(
                                "logicalType: date}",
                                "logicalType: date}\n      - {name: currency, logicalType: string}\n      - {name: rate, logicalType: number}")
                        + "  - {property: landfall.overview, value: {last: [amount], means: {rate: amount}, per: {amount: [currency], rate: []}}}\n");
        offices.store("a.csv", "North", "2026-01-31", 1, 100);
        offices.store("b.csv", "North", "2026-02-01", 1, 60);
        offices.store("c.csv", "North", "2026-02-20", 1, 30);
        offices.store("d.csv", Offices.EAST, "2026-02-10", 1, 10);
        offices.store("e.csv", "North", "2026-01-05", 1, 7);
        offices.sql("alter table landfall.climate_daily add currency text, add rate float8");
        offices.sql(
                "update landfall.climate_daily set rate = _file, currency = (array['EUR', 'eur', 'EUR', 'EUR', 'USD'])[_file]");
        offices.look();

        // The means are (60 × 2 + 30 × 3 + 10 × 4) / 100, then 350 / 200 and 385 / 207.
        assertThat(preview("group=_month&figure=SUM:amount&figure=AVG:rate"))
                .contains("January 2026, EUR 100.00 1.00 February 2026, EUR 40.00 2.50 January 2026, USD 7.00 5.00"
                        + " All together, EUR 40.00 1.75 All together, USD 7.00 5.00 All together – 1.8599");
        assertThat(preview("group=currency&group=_year&figure=MAX:amount"))
                .endsWith("USD 7.00 2026 7.00 All together, EUR 100.00 All together, USD 7.00 ");
    }

    @Test
    void sendsOneReportWhenItIsDueToThoseWhoMayStillSeeIt() throws Exception {
        Persons persons = new Persons(Set.of(), offices.lone.clock);
        offices.lone.database.change(transaction -> {
            persons.letIn(transaction, new Person(71, "Chief", Role.VIEWER, List.of()));
            persons.letIn(transaction, new Person(72, "Moved", Role.VIEWER, List.of("other")));
        });
        assertThat(requestsAfter(Duration.ofHours(9))).isEmpty();
        StageEvent request = requestsAfter(Duration.ofHours(2)).get(0);
        assertThat(((EventData.Command) request.data()).arguments())
                .isEqualTo(
                        Map.of("dataset", Offices.DATASET, "form", "mine", "from", "2026-01-01", "to", "2026-03-01"));
        assertThat(requestsAfter(Duration.ofDays(1))).hasSize(1);

        offices.sql("insert into mail_address values ('everything@example.org')");
        for (String command : List.of(request.id(), "web-1")) {
            offices.lone
                    .bot
                    .takeEvents()
                    .take(new StageEvent(
                            command + "-ready",
                            "mine",
                            StageEvent.REPORT_JOB,
                            offices.lone.clock.instant(),
                            1,
                            new EventData.ReportReady(
                                    "mine-" + command,
                                    Offices.DATASET,
                                    "mine",
                                    Optional.empty(),
                                    LocalDate.EPOCH,
                                    LocalDate.EPOCH,
                                    "Mine",
                                    "Mine",
                                    1,
                                    List.of(new EventData.Document("pdf", "a.pdf", 5, "0".repeat(64))),
                                    Optional.of(command))));
        }
        List<String> recipients = offices.lone.database.inTransaction(transaction -> transaction.query(
                "select address from outgoing_mail union all select chat_id::text from outgoing_message",
                row -> row.getString(1)));
        assertThat(recipients).containsExactlyInAnyOrder("chief@example.org", "71");

        save(2, FormVersion.Step.REMOVED);
        assertThat(requestsAfter(Duration.ofDays(40))).hasSize(1);
    }

    @Test
    void aFormLosesTheRightsThatItsAuthorLoses() throws Exception {
        Persons persons = new Persons(Set.of(), offices.lone.clock);
        save(2, FormVersion.Step.UPLOADED, "web:71");
        save(3, FormVersion.Step.SCHEDULED);

        assertThat(readableAfter(change -> persons.letIn(change, new Person(71, "", Role.SENDER, List.of("plan")))))
                .contains(List.of("plan"));
        assertThat(readableAfter(change -> persons.remove(change, 71))).contains(List.of());
        assertThat(readableAfter(change -> persons.letIn(change, new Person(71, "", Role.SENDER, List.of()))))
                .isEmpty();
    }

    private Optional<List<String>> readableAfter(Consumer<Transaction> change) throws Exception {
        offices.lone.database.change(change);
        offices.look();
        FormStore store = new FormStore(WebHdfsFiles.at(offices.hdfs.address(), URI.create("/landfall")));
        return store.readableBy(store.inForce(Offices.DATASET, "mine").orElseThrow());
    }

    private List<StageEvent> requestsAfter(Duration time) throws InterruptedException {
        offices.lone.clock.pass(time);
        offices.look();
        return offices.published.stream()
                .filter(event -> event.data() instanceof EventData.Command command
                        && command.verb().equals("report"))
                .toList();
    }

    @Test
    @Tag("heavy")
    void itsPagesFitEveryScreen() throws Exception {
        save(2, FormVersion.Step.SCHEDULED);
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            browser.driver().get(offices.address(FORM));
            browser.driver().manage().addCookie(new Cookie("language", "ru"));
            browser.driver().navigate().refresh();
            browser.await("#sheet[aria-busy=false] h3", PLAN.title());
            assertThat(PageFit.problems(browser, "builder")).isEmpty();
            browser.driver().get(offices.address(Offices.PAGE + "/forms"));
            browser.await(".saved", "Каждый месяц, 2-го числа, 01:00 Europe/Moscow");
            browser.await("summary").click();
            assertThat(PageFit.problems(browser, "forms")).isEmpty();

            offices.hdfs.write(
                    FormMistakes.path(Offices.DATASET),
                    new FormMistakes("<b>Act", "web", List.of(Message.text("<i>{{x}}"))));
            browser.driver().get(offices.address(Offices.PAGE + "/marks"));
            browser.await("#mistakes", "<i>{{x}}");
            browser.await("[data-key=FIGURES] dd", "190,3");
            assertThat(PageFit.problems(browser, "marks")).isEmpty();
            browser.await("[data-key=FIGURES] button", "{{СУММ(").click();
            browser.await("#notice", "Метка скопирована");

            browser.driver().get(offices.address(FORM + "/pages"));
            Eventually.holds(() -> offices
                    .lone
                    .database
                    .inTransaction(transaction ->
                            transaction.query("select arguments from command_record", row -> row.getString(1)))
                    .stream()
                    .anyMatch(arguments -> arguments.contains("form=mine")));
            assertThat(PageFit.problems(browser, "filled-pages")).isEmpty();
        }
    }
}
