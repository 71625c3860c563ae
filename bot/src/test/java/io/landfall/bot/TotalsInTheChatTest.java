package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The day's work by buttons: totals, who is late, closing and reports. */
class TotalsInTheChatTest {
    private static final long ADMIN = LoneBot.CHAT;
    private static final long VIEWER = 7;
    private static final long OF_ANOTHER_DATASET = 8;
    private static final long UNKNOWN = 9;

    @TempDir
    private Path folder;

    private Offices offices;
    private int updates;

    /** A message of the bot, with its number in the chat. */
    private record Seen(long chat, int id, Content.Text content) {
        String text() {
            return content.html().replaceAll("</?(b|i|code|pre)>", "");
        }

        List<String> labels() {
            return content.buttons().stream()
                    .flatMap(List::stream)
                    .map(Button::label)
                    .toList();
        }

        String action(String label) {
            return content.buttons().stream()
                    .flatMap(List::stream)
                    .filter(button -> button.label().contains(label))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("no " + label + " among " + labels()))
                    .action();
        }
    }

    @BeforeEach
    void storeTwoMonths() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        offices.look();
        ScriptedFiles files = new ScriptedFiles(offices);
        offices.store("north 1.csv", "North", "2026-01-10", 3, 100);
        offices.store("south 1.csv", "Юг", "2026-01-11", 2, 1000);
        offices.store("east 1.csv", Offices.EAST, "2026-01-12", 1, 100);
        offices.publish(files.stored("north 2.csv", "North", 2).stored().file(), "North", "2026-02-10", 2, 300.25);
        offices.look();
        offices.lone.database.change(transaction -> {
            offices.lone.bot.parts.persons.letIn(transaction, new Person(VIEWER, "V", Role.VIEWER, List.of()));
            offices.lone.bot.parts.persons.letIn(
                    transaction, new Person(OF_ANOTHER_DATASET, "O", Role.SENDER, List.of("climate-hourly")));
        });
    }

    @AfterEach
    void end() {
        offices.close();
    }

    @Test
    void showsTheLatestPeriodWithItsSendersAndNamesThoseThatItLacks() throws Exception {
        Seen february = press(say(ADMIN, "/help"), "Totals");

        assertThat(february.text())
                .contains("Sales · February 2026", "Amount\n600.50", "• North: 600.50")
                .contains("The total lacks the files of 2 senders")
                .contains("🔴 Юг: no file for February 2026")
                .contains("Jan 26 ████████████ 2.4K\nFeb 26 ░░░          601")
                .doesNotContain(Offices.DATASET);
    }

    @Test
    void leadsToOtherPeriodsInTheSameMessage() throws Exception {
        Seen february = say(ADMIN, "/totals Daily climate february 2026");

        Seen quarter = press(february, "Quarter");
        assertThat(quarter.id()).isEqualTo(february.id());
        assertThat(quarter.text()).contains("Q1 2026", "3,000.50", "North: 900.50; no file for March 2026");
        assertThat(press(quarter, "Month").text())
                .contains("January 2026", "2,400.00", "• Юг: 2,000.00")
                .doesNotContain("lacks");
        assertThat(press(quarter, "All time").text()).contains("3,000.50", "• North: 900.50");
    }

    @Test
    void leadsToAPeriodThatNoOneHasSentAndNoFurther() throws Exception {
        Seen march = press(say(ADMIN, "/totals"), "March 2026 ›");

        assertThat(march.text()).contains("No file has rows in this period", "North: no file for March 2026");
        assertThat(march.labels()).noneMatch(label -> label.contains("April"));
    }

    @Test
    void givesNoTotalForDaysThatCutThroughAFile() throws Exception {
        offices.sql("update landfall.climate_daily set day = '2026-02-20' where day = '2026-02-10' and _row = 1");
        offices.store("south 2.csv", "Юг", "2026-02-10", 1, 5);
        offices.lone.clock.pass(Duration.ofMinutes(1));

        assertThat(say(ADMIN, "/totals Daily climate 2026-02-10").text())
                .contains("cuts through")
                .doesNotContain("Amount", "5.00");
    }

    @Test
    void namesSendersWhoAreNoLongerExpectedAndRowsWithoutADate() throws Exception {
        offices.sql("insert into excuse values (?, '', '2026-02-01')", Offices.DATASET);
        offices.sql("update landfall.climate_daily set day = null where day = '2026-01-10' and _row = 1");
        offices.store("north 3.csv", "North", "2026-02-11", 1, 5);
        offices.lone.clock.pass(Duration.ofMinutes(1));

        assertThat(say(ADMIN, "/totals").text())
                .contains("605.50", "no longer expected from: Юг", "Feb 26 ░", "Rows without a date");
    }

    @Test
    void givesNoTotalOfAPeriodIfTheDatesOfTheRowsAreNotKnown(@TempDir Path other) throws Exception {
        offices.close();
        offices = new Offices(other, Offices.CONTRACT + "  - {property: landfall.publish, value: {database: false}}\n");
        offices.look();
        new ScriptedFiles(offices).stored("three months.csv", "North", 731);

        Seen february = say(ADMIN, "/totals Daily climate 2026-02");
        assertThat(february.text()).contains("can't be given").doesNotContain("731");
        assertThat(press(february, "All time").text()).contains("Number of rows\n731");
    }

    @Test
    void showsTheStatementOfThePeriod() throws Exception {
        assertThat(press(say(ADMIN, "/totals"), "Statement").text())
                .contains("February 2026", "Counted · 2 rows\nAmount: 600.5", "north 2.csv");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                  | 2026-02 | north 2.csv: 200;south 2.csv: 4,000;Total: 4,200                    | 4,200
            ''                  | 2026    | north 1.csv: 30;north 2.csv: 200;south 2.csv: 4,000;Total: 4,230    | 4,230
            ', last: [All]'     | 2026    | north 2.csv: 200;south 2.csv: 4,000;Total: 4,200                    | 4,200
            ', averaged: [All]' | 2026    | ''                                                                  | 2,115
            """)
    void theStatementOfFormsAddsUpOnlyTheCellOfTheTotal(
            String rule, String period, String shares, String total, @TempDir Path other) throws Exception {
        offices.close();
        offices = new Offices(
                other,
                Offices.CONTRACT.replace(
                                "      - {name: amount",
                                "      - {name: item, logicalType: string}\n      - {name: amount")
                        + "  - {property: landfall.overview, value: {sums: [amount]}}\n"
                        + "  - {property: landfall.fixedForm, value: {by: [item], lines: [Wages, Bonus, All], months: 1,"
                        + " headline: {line: All, column: amount}" + rule + "}}\n");
        offices.look();
        offices.store("north 1.csv", "North", "2026-01-31", 3, 30);
        offices.store("north 2.csv", "North", "2026-02-28", 3, 200);
        offices.store("south 2.csv", "Юг", "2026-02-28", 3, 4000);
        offices.sql("alter table landfall.climate_daily add item text");
        offices.sql("update landfall.climate_daily set item = (array['Wages', 'Bonus', 'All'])[_row],"
                + " amount = amount * (array[0.9, 0.1, 1])[_row]");

        Seen totals = say(ADMIN, "/totals Daily climate " + period);
        String statement = press(totals, "Statement").text();

        assertThat(List.of(totals.text(), statement))
                .allSatisfy(text -> assertThat(text).contains("Amount, All\n" + total));
        assertThat(statement).doesNotContain("reconcile");
        assertThat(statement.lines().filter(line -> line.matches("(.*csv|Total): [\\d,]+")))
                .containsExactly(shares.isEmpty() ? new String[0] : shares.split(";", -1));
        String days = period.equals("2026") ? "" : "?from=2026-02-01&to=2026-02-28";
        assertThat(offices.ask("GET", Offices.PAGE + "/statement" + days, "")
                        .body()
                        .replaceAll("(<[^>]*>|\\s)+", " "))
                .contains(shares.replaceAll("[:;] ?", " "), "Total " + total);
    }

    @Test
    void closesOnlyAfterASecondPressAndThenOffersToReopen() throws Exception {
        Seen totals = say(ADMIN, "/totals");
        Seen question = press(totals, "Close February 2026");
        assertThat(question.text()).contains("600.50", "The total lacks the files of 2 senders");
        assertThat(given("close")).isEmpty();

        press(question, "Yes, close");
        assertThat(given("close")).containsExactly(Map.of("dataset", Offices.DATASET, "period", "2026-02"));

        offices.lone.job.history(Offices.DATASET).close("2026-Q1", Instant.EPOCH);
        offices.lone.bot.parts.histories.readNewest(Offices.DATASET, state -> state.number());
        Seen closed = again(totals);
        assertThat(closed.text()).contains("🔒 closed");
        press(press(closed, "Reopen Q1 2026"), "Yes, reopen");
        assertThat(given("reopen")).containsExactly(Map.of("dataset", Offices.DATASET, "period", "2026-Q1"));
    }

    @Test
    void requestsAReportOfTheShownPeriod() throws Exception {
        press(press(say(VIEWER, "/report"), "Daily climate"), "Standard report");

        assertThat(given("report"))
                .containsExactly(Map.of("dataset", Offices.DATASET, "from", "2026-02-01", "to", "2026-02-28"));
    }

    @Test
    void offersButtonsAfterWordsThatItDoesNotUnderstand() throws Exception {
        assertThat(say(VIEWER, "/report wether").labels()).containsExactly("Daily climate");
        assertThat(say(VIEWER, "/totals soon").labels()).containsExactly("Daily climate");
    }

    @Test
    void namesWhoIsLateAndLeadsToTheTotals() throws Exception {
        offices.lone.clock.pass(Duration.ofDays(6));
        Seen late = say(VIEWER, "/late");

        assertThat(late.text()).contains("🔴 Юг: no file for February 2026").doesNotContain("North");
        assertThat(press(late, "Daily climate").text()).contains("600.50");
    }

    @Test
    void aViewerCanNotClose() throws Exception {
        String close = press(say(ADMIN, "/totals"), "Close").action("Yes, close");
        Seen own = say(VIEWER, "/totals");
        assertThat(own.labels()).noneMatch(label -> label.contains("Close"));

        receive(TestUpdates.press(++updates, VIEWER, own.id(), close));

        assertThat(given("close")).isEmpty();
        assertThat(newest(VIEWER).text()).contains("it needs the role admin");
    }

    @Test
    void othersGetNothingFromCommandsOrButtons() throws Exception {
        Seen totals = say(ADMIN, "/totals");
        List<String> actions = List.of(
                totals.action("Statement"),
                totals.action("Quarter"),
                press(totals, "Reports").action("Standard"),
                press(totals, "Close").action("Yes, close"),
                "run:totals climate-daily");
        for (long user : List.of(OF_ANOTHER_DATASET, UNKNOWN)) {
            for (String command :
                    List.of("/totals", "/totals Daily climate", "/totals climate-daily", "/late", "/report")) {
                receive(TestUpdates.text(++updates, user, command));
            }
            for (String action : actions) {
                receive(TestUpdates.press(++updates, user, 1, action));
            }

            assertThat(offices.lone.messenger.shown)
                    .filteredOn(message -> message.startsWith(user + " "))
                    .isNotEmpty()
                    .noneMatch(message -> message.matches("(?s).*(Sales|Daily|North|600).*"));
        }
        assertThat(given("close")).isEmpty();
        assertThat(given("report")).isEmpty();
    }

    @Test
    void aMessageStopsFollowingWhenItsPersonLosesTheDataset() throws Exception {
        Seen totals = say(VIEWER, "/totals");
        offices.lone.database.change(transaction -> offices.lone.bot.parts.persons.letIn(
                transaction, new Person(VIEWER, "V", Role.VIEWER, List.of("climate-hourly"))));
        Seen admins = say(ADMIN, "/totals");
        offices.store("south 2.csv", "Юг", "2026-02-11", 1, 50);
        offices.lone.clock.pass(Duration.ofMinutes(1));

        assertThat(again(admins).text()).contains("650.50");
        assertThat(again(totals)).isEqualTo(totals);
    }

    @Test
    void offersTheDaysWorkAndKeepsTheRestOneStepAway() throws Exception {
        Seen help = say(ADMIN, "/help");

        assertThat(help.text()).contains("/totals", "/late", "/invite").doesNotContain("/savepoint", Offices.DATASET);
        assertThat(press(help, "Other commands").text()).contains("/savepoint");
        assertThat(offices.lone.bot.menu(Role.ADMIN, Texts.in("en")))
                .containsKey("people")
                .doesNotContainKey("savepoint");
        assertThat(offices.lone.bot.menu(Role.SENDER, Texts.in("en")))
                .containsKey("totals")
                .doesNotContainKey("people");
    }

    private List<Map<String, String>> given(String verb) {
        return offices.commands().stream()
                .filter(command -> command.verb().equals(verb))
                .map(Command::arguments)
                .toList();
    }

    private Seen say(long user, String text) throws Exception {
        receive(TestUpdates.text(++updates, user, text));
        return newest(user);
    }

    /** Returns the new message if the button brings one, and otherwise its own. */
    private Seen press(Seen message, String label) throws Exception {
        int last = newest(message.chat()).id();
        receive(TestUpdates.press(++updates, message.chat(), message.id(), message.action(label)));
        return newest(message.chat()).id() > last ? newest(message.chat()) : again(message);
    }

    private void receive(String update) throws Exception {
        offices.lone.receive(update);
        work();
    }

    private void work() throws InterruptedException {
        offices.look();
        offices.lone.bot.parts.periodMessages.update();
        offices.lone.show();
    }

    private Seen again(Seen message) throws InterruptedException {
        work();
        return seen(message.chat()).stream()
                .filter(each -> each.id() == message.id())
                .findFirst()
                .orElseThrow();
    }

    private Seen newest(long chat) {
        return seen(chat).getLast();
    }

    private List<Seen> seen(long chat) {
        return offices.lone.database.inTransaction(transaction -> transaction.query(
                "select message_id, content from outgoing_message where chat_id = ? and message_key like 'answer:%' order by seq",
                row -> new Seen(chat, row.getInt(1), (Content.Text) Json.read(row.getString(2), Content.class)), chat));
    }
}
