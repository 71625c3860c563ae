package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.totals.report.PeriodCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the owner and a sender read in the chat. February's files are due on 5 March. */
class QuietChatTest {
    @TempDir
    private Path folder;

    private Offices offices;
    private ScriptedFiles files;
    private BotParts parts;
    private int updates;

    @BeforeEach
    void start() throws Exception {
        open(folder, Offices.CONTRACT);
    }

    private void open(Path home, String contract) throws Exception {
        offices = new Offices(home, contract);
        offices.look();
        offices.sql("insert into subscription values (1001, '*')");
        files = new ScriptedFiles(offices);
        parts = offices.lone.bot.parts;
    }

    @AfterEach
    void stop() {
        offices.close();
    }

    @Test
    void endsWithSenderPeriodAndTotal() throws Exception {
        offices.store("a.csv", "North", "2026-02-10", 4, 250.5);
        assertThat(chat())
                .contains("North", "4 rows count", "Period: 2026-02-10", "Total of Amount: 1,002")
                .containsOnlyOnce("✅");
    }

    @Test
    void showsNoTotalOfOtherRowsThanThoseThatCount() throws Exception {
        offices.store("a.csv", "North", "2026-02-10", 4, 250.5);
        offices.sql("delete from landfall.climate_daily where _row = 1");
        assertThat(chat()).contains("4 rows count").doesNotContain("Total");
    }

    @Test
    void keepsOneMessageThroughAnEditItsUndoAndAFailure() throws Exception {
        Version first = files.stored("a.csv", "North", 20);
        assertThat(chat()).startsWith("1001 send 1: ✅");

        LedgerEntry entry = files.entry("a.csv", "North", 21).build();
        Version second = ScriptedFiles.with(ScriptedFiles.version(entry), Decision.Status.ACCEPTED);
        Version edited = first.with(first.decision().to(Decision.Status.EDITED, second.id()));
        files.arrive(entry, Place.Outcome.READ, second.id(), edited, second);
        assertThat(chat())
                .startsWith("1001 edit 1: ✅")
                .contains("21 rows count")
                .doesNotContain("send");

        files.change(first, ScriptedFiles.with(second, Decision.Status.LEFT_OUT));
        assertThat(chat()).startsWith("1001 edit 1").contains("left out", "An earlier version still counts");

        files.repeated("a.csv", first);
        assertThat(chat())
                .startsWith("1001 edit 1: ✅")
                .contains("20 rows count")
                .doesNotContain("send");

        files.failed(first);
        assertThat(chat()).contains("edit 1: ❌", "An earlier version still counts", "send 2 reply 1: ❌");
    }

    @Test
    void namesAVersionOnlyAfterAnotherContent() throws Exception {
        LedgerEntry asked = files.entry("a.csv", "North", 0)
                .failed(new LedgerEntry.Failure("landing", Question.REASON, Message.text("Which sheet?")))
                .build();
        files.arrive(asked, Place.Outcome.ASKS, "");
        chat();
        files.stored(files.entry("a.csv", "North", 20)
                .content(asked.raw(), asked.sha256())
                .build());
        assertThat(chat() + say("/files")).contains("20 rows count").doesNotContain("· version");

        files.stored("a.csv", "North", 21);
        assertThat(List.of(chat(), say("/files"))).allMatch(text -> text.contains("· version 3"));
    }

    @Test
    void namesTheMonthOfAForm(@TempDir Path other) throws Exception {
        offices.close();
        open(
                other,
                Offices.CONTRACT.replace(
                                "      - {name: amount",
                                "      - {name: item, logicalType: string}\n      - {name: amount")
                        + "  - {property: landfall.fixedForm, value: {by: [item], months: 1}}\n");
        offices.sql("alter table landfall.climate_daily add item text default 'Wages'");
        offices.store("a.csv", "North", "2026-02-28", 1, 250.5);
        assertThat(chat()).contains("Period: February 2026");
    }

    @Test
    void sendsTheFirstDraftOfAPeriodAndOffersTheNewestOfTheOthersOnceADay() throws Exception {
        assertThat(report("1", 1)).contains("1.pdf");
        assertThat(caption()).endsWith(": totals\nFebruary 2026 · draft\nTo close the period: /totals");
        assertThat(report("2", 2))
                .contains("February 2026 · the draft has changed")
                .doesNotContain(".pdf");
        assertThat(report("3", 3)).isEmpty();

        String newest = button("draft-report:");
        assertThat(press(newest)).contains("3.pdf").doesNotContain("2.pdf");
        offices.sql("insert into person values (7, 'Limited', 'SENDER', 'climate-hourly')");
        offices.lone.receive(TestUpdates.press(++updates, 7, 1, newest));
        assertThat(chat()).doesNotContain(".pdf");

        offices.lone.clock.pass(Duration.ofDays(1));
        assertThat(report("4", 4)).contains("the draft has changed");
        assertThat(report(PeriodCommands.CLOSED + "5", 2)).contains("Totals, version 2.pdf");
        assertThat(caption()).endsWith(": totals\nFebruary 2026 · 🔒 version 2");
    }

    private String caption() {
        return parts.database
                .inTransaction(transaction -> transaction.first(
                        "select content from outgoing_message where message_key like 'report:%' order by seq desc",
                        row -> ((Content.Report) Json.read(row.getString(1), Content.class)).caption()))
                .orElseThrow();
    }

    /** What the chat shows of an automatic report of February. */
    private String report(String ending, int revision) throws Exception {
        String command = PeriodCommands.prefix(Offices.DATASET, Optional.empty()) + "0123abcd-" + ending;
        EventData.ReportReady ready = new EventData.ReportReady(
                "totals-" + command,
                Offices.DATASET,
                "table-totals",
                Optional.empty(),
                LocalDate.of(2026, 2, 1),
                LocalDate.of(2026, 2, 28),
                parts.datasets.title(Offices.DATASET) + ": totals",
                "Totals",
                revision,
                List.of(new EventData.Document("pdf", ending + ".pdf", 5, "0".repeat(64))),
                Optional.of(command));
        offices.lone.job.take(
                StageEvent.of(command, command, StageEvent.REPORT_JOB, offices.lone.clock.instant(), ready));
        return chat();
    }

    @Test
    void statusNamesWhoOwesToThoseWhoSeeTheDataset() throws Exception {
        offices.store("a.csv", "North", "2026-02-10", 4, 1);
        chat();
        assertThat(say("/status")).contains("February 2026, not due yet: Юг, &lt;b&gt;East");
        offices.lone.clock.pass(Duration.ofDays(6));
        chat();
        assertThat(say("/status")).contains("Юг: no file for February 2026").doesNotContain("North");

        offices.sql("insert into person values (7, 'Limited', 'SENDER', 'climate-hourly')");
        offices.lone.receive(TestUpdates.text(++updates, 7, "/status"));
        assertThat(chat()).contains("Inbox").doesNotContain("Юг", "climate");
    }

    @Test
    void actsOnNoFileWhenTheWordsFitTwo() throws Exception {
        offices.store("a.csv", "North", "2026-02-10", 4, 1);
        offices.store("a.csv copy", "North", "2026-01-10", 4, 1);
        chat();
        String fail = "/fail " + Offices.DATASET + " ";
        String published = "select count(*) from outgoing_event";
        long before = TestDatabase.number(offices.lone.database, published);

        assertThat(say(fail + "a.csv copy of March")).contains("I did nothing", "a.csv copy");
        assertThat(TestDatabase.number(offices.lone.database, published)).isEqualTo(before);

        say(fail + "a.csv is a copy");
        assertThat(TestDatabase.number(offices.lone.database, published)).isEqualTo(before + 1);
    }

    @Test
    void takesTitlesAndAsksWhenTwoFit() throws Exception {
        offices.lone.job.take(TestEvents.report(new EventData.DatasetsChanged(
                2,
                List.of(
                        new EventData.Dataset("a", "Учёт продаж"),
                        new EventData.Dataset("b", "Учёт продаж 2026"),
                        new EventData.Dataset("c", "Учёт продаж, план")))));
        say("/report учет продаж прошлый месяц");
        say("/pause «Учёт продаж, план»");
        assertThat(say("/report Учёт продаж 2026")).contains("Which dataset");
        String choice = button("which:");
        press(choice);
        press(choice);
        assertThat(say("/withdraw Учёт x.csv wrong")).contains("Which dataset");
        assertThat(press(button("which:"))).contains("/withdraw Учёт продаж x.csv wrong", "Do it now?");
        assertThat(commands()).hasSize(3);
        press(button("yes:"));

        assertThat(commands())
                .extracting(
                        command -> command.verb() + " " + command.arguments().get("dataset"))
                .containsExactly("report a", "pause c", "report b", "withdraw a");
        assertThat(say("/invite viewer Учёт продаж 2026")).contains("?start=");
        assertThat(say("/invite viewer Учёт")).doesNotContain("?start=");
    }

    @Test
    void invitesByNamesBeforeTitlesAndListsTheChoicesOfAnAmbiguousOne() throws Exception {
        offices.lone.job.take(TestEvents.report(new EventData.DatasetsChanged(
                2,
                List.of(
                        new EventData.Dataset("sales", "Plan"),
                        new EventData.Dataset("north", "Plan"),
                        new EventData.Dataset("sn", "Sales North"),
                        new EventData.Dataset("se", "Sales East")))));
        say("/invite viewer sales north");
        say("/invite viewer Sales North later");
        assertThat(say("/invite viewer plan")).contains("Which dataset", "sales</code> Plan", "north</code> Plan");
        assertThat(say("/invite viewer sales east")).contains("sales</code> Plan", "se</code> Sales East");

        List<String> granted = parts.database.inTransaction(
                transaction -> transaction.query("select datasets from invitation", row -> row.getString(1)));
        assertThat(granted).containsExactlyInAnyOrder("sales,north", "sn,later");
    }

    @Test
    void givesNoSumAcrossCurrencies() throws Exception {
        offices.close();
        open(
                Files.createDirectory(folder.resolve("currencies")),
                Offices.CONTRACT.replace(
                        "slaProperties", "      - {name: currency, logicalType: string}\nslaProperties"));
        offices.sql("alter table landfall.climate_daily add currency text");
        offices.store("a.csv", "North", "2026-02-10", 3, 110.25);
        offices.sql("update landfall.climate_daily set currency = (array['EUR', 'EUR', 'USD'])[_row]");
        assertThat(chat()).containsPattern("220\\.50? EUR; 110\\.25 USD").doesNotContain("330.75");
    }

    @Test
    void aSenderOwesThePeriodAgainAfterAReturn() throws Exception {
        Version version = files.stored("a.csv", "North", 4);
        offices.store("a.csv", "North", "2026-02-10", 4, 1);
        offices.lone.clock.pass(Duration.ofDays(6));
        chat();
        assertThat(say("/status")).contains("Юг: no file").doesNotContain("North");

        files.change(
                version.with(version.decision().returning(new Decision.Returned(offices.lone.clock.instant(), "VAT"))));
        // The publisher's part.
        offices.sql("delete from landfall.climate_daily; update landfall.files set status = 'withdrawn'");
        chat();
        assertThat(say("/status")).contains("North: no file for February 2026");
    }

    @Test
    void answersAPhoto() throws Exception {
        offices.lone.receive(TestUpdates.message(1, "\"photo\": [{\"file_id\": \"f\"}]"));
        assertThat(chat()).contains("Attach the table itself");
    }

    @Test
    void bringsAHeldChangeOnceAndTakesItsAnswer() throws Exception {
        List<Version> version = List.of(files.stored("a.csv", "North", 20));
        Change.Cause cause = new Change.Cause(Change.Kind.WITHDRAWAL, "", Instant.EPOCH, "web:Anna", Message.NONE, 0);
        Closing.Move move = new Closing.Move(
                CalendarPeriod.parse("2026-02").orElseThrow(),
                new Effect(List.of(new Effect.Slice("", "2026-02", Optional.empty(), 0, 0, 20, List.of()))));
        commit(cause, List.of(new HeldChange(2, cause, "", "", version, version, List.of(move))), List.of());
        assertThat(chat()).contains("closed period waits", "Anna", "February 2026: 20 rows removed");
        assertThat(chat()).isEmpty();

        String accept = button("held:accept");
        press(accept);
        commit(cause, List.of(), List.of(2L));
        assertThat(chat()).contains("edit 2", "no longer waits");
        press(accept);
        assertThat(commands())
                .extracting(command -> command.verb() + command.arguments().get("change"))
                .containsExactly("accept2");
    }

    @Test
    void returnsAFileWithACommentThatOnlyItsSenderGets() throws Exception {
        LinkedOffices linked = new LinkedOffices(offices);
        String north = linked.link("North");
        offices.ask("POST", Offices.PAGE + "/senders/contact", "sender=North&email=north@example.org&receipts=on");
        offices.sql("update contact set telegram = 2002");
        Version version = files.stored("North/a.csv", "North", 20);
        files.stored("North/b.csv", "North", 5);
        String address = "/files/" + version.id() + "/return";
        assertThat(List.of(page("/files/" + version.id()), page(Offices.PAGE + "/periods")))
                .allMatch(html -> html.contains(address));
        assertThat(offices.ask("POST", address, "comment=+").statusCode()).isEqualTo(400);
        offices.ask("POST", address, "comment=<b>VAT");
        assertThat(commands())
                .singleElement()
                .satisfies(command -> assertThat(command.arguments())
                        .containsEntry("return", "1")
                        .containsEntry("reason", "<b>VAT"));
        chat();

        files.change(version.with(
                version.decision().returning(new Decision.Returned(offices.lone.clock.instant(), "<b>VAT"))));
        assertThat(chat() + chat())
                .contains("edit 1: ↩️", "2002 send", "• &lt;b&gt;VAT")
                .containsOnlyOnce("Your file is returned");
        assertThat(page(north)).containsOnlyOnce("&lt;b&gt;VAT");
        assertThat(page(north + "?file=" + version.path())).containsOnlyOnce("&lt;b&gt;VAT");
        assertThat(page(linked.link(LinkedOffices.SOUTH))).doesNotContain("&gt;VAT");

        files.stored("North/c.csv", "North", 20);
        assertThat(page(north)).doesNotContain("&gt;VAT");
    }

    private void commit(Change.Cause cause, List<HeldChange> held, List<Long> settled) {
        files.history.commit(cause, new Closing(List.of(), List.of(), held, settled));
        offices.lone.job.follow(Offices.DATASET);
    }

    /** Without the bot's own search for senders. */
    private List<EventData.Command> commands() {
        return offices.commands().stream()
                .filter(command -> !command.verb().equals("attribute"))
                .toList();
    }

    private String page(String path) throws Exception {
        return offices.ask("GET", path, "").body();
    }

    private String say(String text) throws Exception {
        offices.lone.receive(TestUpdates.text(++updates, LoneBot.CHAT, text));
        return chat();
    }

    /** The first action with this beginning in the newest message that has one. */
    private String button(String beginning) {
        return parts.database
                .inTransaction(transaction -> transaction.first(
                        "select substring(content from ?) from outgoing_message where content ~ ? order by seq desc",
                        row -> row.getString(1),
                        beginning + "[^\"]+",
                        beginning))
                .orElseThrow();
    }

    private String press(String action) throws Exception {
        offices.lone.receive(TestUpdates.press(++updates, 99, action));
        return chat();
    }

    /** Does the background work, and returns what is new in all chats. */
    private String chat() throws Exception {
        parts.owed.prepare();
        offices.look();
        parts.figures.showDue(parts.fileNotifier);
        parts.fileTotals.refresh();
        parts.figures.showDue(parts.fileNotifier);
        parts.heldNotices.look();
        parts.sendReceipts.sendDue();
        offices.lone.show();
        String shown = String.join("\n", offices.lone.messenger.shown);
        offices.lone.messenger.shown.clear();
        return shown;
    }
}
