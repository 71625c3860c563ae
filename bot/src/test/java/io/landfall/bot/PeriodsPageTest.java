package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.notice.schedule.PeriodReports;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.SecretCode;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of periods, and the reports that closing asks for. */
class PeriodsPageTest {
    private static final String PAGE = Offices.PAGE + "/periods";
    private static final CalendarPeriod FEBRUARY =
            CalendarPeriod.parse("2026-02").orElseThrow();

    @TempDir
    private Path folder;

    private Offices offices;
    private ScriptedFiles files;

    @BeforeEach
    void start() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        files = new ScriptedFiles(offices);
        offices.look();
    }

    @AfterEach
    void end() {
        offices.close();
    }

    @Test
    void showsWhatIsOpenInThePeriodOnly() throws Exception {
        offices.store("north 1.csv", "North", "2026-01-10", 3, 100);
        offices.store("north 2.csv", "North", "2026-02-10", 2, 617.25);
        offices.look();
        assertThat(words("?period=2026-02"))
                .contains("1,234.5", "Юг no file", "Close February 2026")
                .doesNotContain("North no file");
        assertThat(words("?period=2026-Q1")).contains("1,534.5", "North no file March 2026");

        files.waiting("<i>again.csv", "North", files.stored("february.csv", "North", 20));
        assertThat(words("")).contains("&lt;i&gt;again.csv", "Update those rows", "Files without remarks: 1");
        assertThat(words("?period=2026-W09")).doesNotContain("again.csv");
        assertThat(offices.ask("GET", PAGE + "?period=2026-13", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void itsButtonsSendTheCommands() throws Exception {
        Version version = files.stored("february.csv", "North", 20);
        pressAll();
        close(1, 0, withdrawal(version));
        assertThat(words("")).contains("February 2026 is closed, by Anna", "February 2026: 20 rows removed");
        assertThat(offices.ask("GET", "/", "").body())
                .contains("February 2026: 20 rows removed")
                .containsOnlyOnce(PAGE + "/held/2/accept");
        pressAll();

        assertThat(commands()).containsExactly("close 2026-02", "accept 2", "undo 2", "reopen 2026-02");
    }

    @Test
    void namesAnAdminOfTheSettingsWhoHasWrittenInTheChat() throws Exception {
        offices.lone.receive(TestUpdates.message(1, "\"text\": \"/help\""));
        files.history.close(new ClosedPeriod(FEBRUARY, Instant.EPOCH, "telegram:1001", 1, 0, Optional.empty()));
        assertThat(words("?period=2026-02")).contains("is closed, by A ").doesNotContain("telegram:");

        end();
        start();
        assertThat(offices.lone.bot.parts.names.of("web:1001"))
                .as("after a restart")
                .isEqualTo("A");
    }

    @Test
    void closingAndEachAcceptanceAskForOneRevision() throws Exception {
        close(1, 0);
        report();
        close(1, 2);
        report();
        assertThat(words("?period=2026-02")).contains("have changed since its report");
        close(3, 0);
        report();
        assertThat(commands()).containsExactly("report 2026-02-01 2026-02-28", "report 2026-02-01 2026-02-28 2");

        end();
        start();
        report();
        assertThat(commands()).as("after a restart").isEmpty();
    }

    @Test
    void thePageLearnsThatItsChangeWaits() throws Exception {
        Message waits = Message.of("closing.waits").with("change", 7).with("moves", "February 2026");
        offices.lone.publishWith(
                offices.lone.bot.publishEvents(command -> offices.lone
                        .bot
                        .takeEvents()
                        .take(new StageEvent(
                                command.id() + "-result",
                                command.key(),
                                StageEvent.FLINK_JOB,
                                command.time(),
                                0,
                                new EventData.CommandResult(
                                        command.id(),
                                        EventData.Outcome.DONE,
                                        waits,
                                        Optional.empty(),
                                        Optional.empty()))))::publishWaiting);

        HttpResponse<String> answer = offices.ask("POST", Offices.PAGE + "/edit", "changes=%5B%5D");

        assertThat(answer.body()).contains("The change waits").doesNotContain("change 7");
        assertThat(answer.headers().firstValue("Landfall-Held")).isPresent();
    }

    @Test
    void noRevisionIsAskedForWhileFilesAreProcessedAgain() throws Exception {
        ClosedPeriod.Rereading rereading = new ClosedPeriod.Rereading("", List.of("a-g1"));
        files.history.close(new ClosedPeriod(FEBRUARY, Instant.EPOCH, "web:Anna", 1, 0, Optional.of(rereading)));
        report();
        assertThat(commands()).isEmpty();
        assertThat(words("?period=2026-02")).contains("not final yet");

        close(2, 0);
        report();
        assertThat(commands()).containsExactly("report 2026-02-01 2026-02-28");
    }

    @Test
    void aRefusalRevisesOnlyAReportThatNamedTheWaitingFile() throws Exception {
        Version kept = files.stored("february.csv", "North", 20);
        for (String name : List.of("before.csv", "after.csv")) {
            Version waiting = files.waiting(name, "North", kept);
            close(1, 0);
            report();
            files.change(waiting.with(waiting.decision().to(Decision.Status.LEFT_OUT, "")));
            report();
            assertThat(commands())
                    .filteredOn(command -> command.startsWith("report"))
                    .containsExactly("report 2026-02-01 2026-02-28", "report 2026-02-01 2026-02-28 2");
        }
    }

    @Test
    void theReportsOfTheOpenPeriodTakeNoNumbersOfTheClosedOne() throws Exception {
        BotParts parts = offices.lone.bot.parts;
        String open = PeriodReports.commandPrefix(
                        parts.datasets.contract(Offices.DATASET).orElseThrow(), FEBRUARY)
                + 1;
        offices.lone.database.change(transaction -> parts.records.done(transaction, open, "schedule", "report", ""));
        close(1, 0);
        report();

        assertThat(commands()).containsExactly("report 2026-02-01 2026-02-28");
    }

    @Test
    void aSenderWhoseFileWaitsIsNotMissing() throws Exception {
        offices.store("north.csv", "North", "2026-01-10", 2, 10);
        files.waiting("south.csv", "Юг", files.stored("february.csv", "North", 20));
        offices.look();

        assertThat(words("?period=2026-02")).contains("south.csv", "Co no file").doesNotContain("Юг no file");
        assertThat(words("?period=2026-Q1")).contains("Юг no file January 2026, March 2026");
    }

    @Test
    void showsTheTotalOfEachCurrency() throws Exception {
        end();
        offices = new Offices(
                Files.createDirectory(folder.resolve("currencies")),
                Offices.CONTRACT.replace(
                        "slaProperties", "      - {name: currency, logicalType: string}\nslaProperties"));
        offices.store("north.csv", "North", "2026-02-10", 6, 10);
        offices.sql("alter table landfall.climate_daily add currency text");
        offices.sql("update landfall.climate_daily set currency = ('{RUB,USD,EUR,CNY,KZT,GBP}'::text[])[_row]");
        offices.look();

        assertThat(words("?period=2026-02")).contains("RUB", "USD", "EUR", "CNY", "KZT", "GBP");
    }

    @Test
    void noRussianSentenceBeginsWithAMonth() {
        Message moves = Closing.Move.inWords(List.of(new Closing.Move(FEBRUARY, Effect.NONE)));
        assertThat(Message.of("closing.question").with("moves", moves).in("ru")).contains("период — февраль 2026");
    }

    @Test
    void aFileThatAwaitsCorrectionsAsksOnlyIfTheyDoNotCome() throws Exception {
        Version version = waiting(Doubt.Topic.CARRYING, "");
        offices.look();
        assertThat(offices.ask("GET", "/", "").body() + words("")).doesNotContain("What shall count");

        files.change(asking(version, Doubt.Topic.CORRECTED, ""));
        assertThat(offices.ask("GET", "/", "").body()).contains("What shall count");
    }

    @Test
    void onlyAnAdminClosesReopensAndAccepts() throws Exception {
        end();
        offices = Offices.withLogins(Files.createDirectory(folder.resolve("logins")));
        files = new ScriptedFiles(offices);
        offices.look();
        Version late = waiting(Doubt.Topic.CLOSED, Doubt.ACCEPTANCE);
        List<String> paths = List.of(
                PAGE + "/2026-02/close",
                PAGE + "/2026-02/reopen",
                PAGE + "/held/2/accept",
                "/files/" + late.id() + "/answer/add.aaaaaaaaaaaac");
        Request accept = Verb.ACCEPT.with(Argument.DATASET, Offices.DATASET).with(Argument.CHANGE, 2L);
        for (Role role : List.of(Role.SENDER, Role.ADMIN)) {
            Person person = new Person(role == Role.ADMIN ? 8 : 9, role.word(), role, List.of());
            SecretCode login = SecretCode.random();
            offices.sql("insert into person values (?, ?, ?, '')", person.id(), person.name(), role.name());
            offices.sql("insert into web_login values (?, ?, '2100-01-01', false)", login.sha256(), person.id());
            for (String path : paths) {
                assertThat(offices.ask("POST", path, "", "Cookie", "session=" + login.text())
                                .statusCode())
                        .as(path)
                        .isEqualTo(role == Role.ADMIN ? 200 : 403);
            }
            BotParts parts = offices.lone.bot.parts;
            CommandCall call = new CommandCall(role.word(), person, 1, role.word(), List.of(), parts.messages.texts());
            offices.lone.database.change(
                    transaction -> parts.pending.publish(transaction, call, accept, PendingCommand.of("accept")));
            offices.look();
            assertThat(commands()).hasSize(role == Role.ADMIN ? 5 : 0);
        }
    }

    @Test
    @Tag("heavy")
    @Tag("long")
    void aHeldChangeAndAReturnedFileFitEveryScreen() throws Exception {
        String link = new LinkedOffices(offices).link("North");
        offices.store("north.csv", "North", "2026-02-10", 2, 617.25);
        Version kept = files.stored("North/february.csv", "North", 20);
        Version wrong = files.stored("North/extra.csv", "North", 5);
        Decision.Returned returned = new Decision.Returned(offices.lone.clock.instant(), "The amounts lack VAT");
        files.change(wrong.with(wrong.decision().returning(returned)));
        close(1, 0, withdrawal(kept));
        offices.look();
        List<String> problems = new ArrayList<>();
        try (Browser browser = Browser.start(folder.resolve("browser"), false)) {
            for (String language : Texts.LANGUAGES) {
                browser.driver().get(offices.address(PAGE + "?period=2026-02"));
                browser.click(".languages [lang=" + language + "]", "");
                browser.await("html[lang=" + language + "] .periods > .question");
                browser.click(".periods section > details > summary", "");
                browser.click(".return summary", "");
                problems.addAll(PageFit.problems(browser, "period-held-" + language));
                offices.ask("POST", Offices.PAGE + "/senders/contact", "sender=North&email=&language=" + language);
                browser.driver().get(offices.address(link));
                browser.await(".outcome", "The amounts lack VAT");
                problems.addAll(PageFit.problems(browser, "link-returned-" + language));
            }
        }
        assertThat(problems).isEmpty();
    }

    private Version waiting(Doubt.Topic topic, String mark) {
        LedgerEntry entry = files.entry("late.csv", "North", 5).build();
        Version version = asking(ScriptedFiles.version(entry), topic, mark);
        files.arrive(entry, Place.Outcome.READ, version.id(), version);
        return version;
    }

    private static Version asking(Version version, Doubt.Topic topic, String mark) {
        Optional<Doubt> doubt = ScriptedFiles.doubting(version, version, "aaaaaaaaaaaa" + mark)
                .decision()
                .doubt();
        return version.with(version.decision().doubting(doubt.map(open -> open.with(topic, open.options()))));
    }

    private static HeldChange withdrawal(Version version) {
        return new HeldChange(
                2,
                cause(Change.Kind.WITHDRAWAL),
                version.path(),
                "",
                List.of(version),
                List.of(version),
                List.of(new Closing.Move(
                        FEBRUARY,
                        new Effect(List.of(new Effect.Slice("", "2026-02", Optional.empty(), 0, 0, 20, List.of()))))));
    }

    private void pressAll() throws Exception {
        Matcher button = Pattern.compile("data-post=\"(" + PAGE + "[^\"]+)")
                .matcher(offices.ask("GET", PAGE, "").body());
        while (button.find()) {
            assertThat(offices.ask("POST", button.group(1), "").statusCode()).isEqualTo(200);
        }
    }

    private void report() throws Exception {
        offices.look();
        offices.lone.clock.pass(Duration.ofSeconds(1));
        offices.lone.bot.parts.histories.refresh(Offices.DATASET);
        offices.lone.bot.parts.periodReports.look();
        offices.look();
    }

    static Change.Cause cause(Change.Kind kind) {
        return new Change.Cause(kind, "", Instant.EPOCH, "web:Anna", Message.NONE, 0);
    }

    private void close(long revised, long passed, HeldChange... held) {
        files.history.close(
                new ClosedPeriod(FEBRUARY, Instant.EPOCH, "web:Anna", revised, passed, Optional.empty()), held);
    }

    private List<String> commands() {
        return offices.commands().stream()
                .map(command -> Stream.of("period", "change", "from", "to", "revision")
                        .flatMap(name -> Stream.ofNullable(command.arguments().get(name)))
                        .collect(Collectors.joining(" ", command.verb() + " ", "")))
                .toList();
    }

    private String words(String query) throws Exception {
        return offices.ask("GET", PAGE + query, "")
                .body()
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }
}
