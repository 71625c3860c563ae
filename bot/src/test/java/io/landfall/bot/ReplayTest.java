package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka keeps all events: they come again when a part publishes them again, or when the bot's place there is lost. */
class ReplayTest {
    /** Longer than the bot knows an event by its id. */
    private static final Duration MONTH = Duration.ofDays(33);

    @TempDir
    private Path folder;

    @Test
    void changesNothingWhenAllEventsComeAgainAfterAMonthInWhateverOrder() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            List<StageEvent> events = eventsOf(bot);
            bot.take(events);
            List<String> shown = List.copyOf(bot.messenger.shown);
            Map<String, List<String>> known = known(bot);

            bot.clock.pass(MONTH);
            bot.bot.takeEvents().forgetOld();
            bot.bot.answerUpdates().forgetOld();
            bot.take(events);
            bot.clock.pass(MONTH);
            bot.bot.takeEvents().forgetOld();
            Collections.reverse(events);
            bot.take(events);

            assertThat(bot.messenger.shown).isEqualTo(shown);
            assertThat(known(bot)).isEqualTo(known);
            showsANewFile(bot);
        }
    }

    @Test
    void sendsNothingThatHappenedAMonthAgoButKnowsIt() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.clock.pass(MONTH);
            bot.take(eventsOf(bot));

            assertThat(bot.messenger.shown).noneMatch(shown -> shown.startsWith("1001 send") && !isAnswer(shown));
            showsANewFile(bot);
            bot.receive(TestUpdates.message(9, "\"text\": \"/files\""));
            bot.show();
            assertThat(bot.messenger.shown).last().asString().contains("a.csv", "b.csv", "new.csv");
        }
    }

    private static boolean isAnswer(String shown) {
        return shown.contains(": ⏳ Requested") || shown.contains(": ⏳ <code>/verify");
    }

    private static void showsANewFile(LoneBot bot) throws InterruptedException {
        FileRef file = TestEvents.file("new.csv");
        StageEvent old = TestEvents.arrived(file);
        bot.take(List.of(StageEvent.ofFile(file, bot.clock.instant(), old.data())));
        assertThat(bot.messenger.shown).last().asString().contains("new.csv");
    }

    /** Events of every type, among them the answers to two commands of this chat. */
    private static List<StageEvent> eventsOf(LoneBot bot) throws InterruptedException {
        bot.receive(TestUpdates.message(1, "\"text\": \"/report climate-daily\""));
        bot.receive(TestUpdates.message(2, "\"text\": \"/verify climate-daily a.csv\""));
        bot.show();
        List<String> commands = bot.database.inTransaction(transaction ->
                transaction.query("select event_id from outgoing_event order by seq", row -> row.getString(1)));
        List<StageEvent> events = new ArrayList<>(TestEvents.ofEveryType(commands.get(0), commands.get(1)));
        assertThat(events).extracting(StageEvent::type).contains(EventType.values());
        return events;
    }

    /** All rows but the notes of which events were seen and which updates were answered. */
    private static Map<String, List<String>> known(LoneBot bot) {
        return bot.database.inTransaction(transaction -> {
            Map<String, List<String>> tables = new TreeMap<>();
            for (String table : tables(transaction)) {
                tables.put(table, transaction.query("select * from " + table + " order by 1", ReplayTest::text));
            }
            return tables;
        });
    }

    private static List<String> tables(Transaction transaction) {
        return transaction.query(
                "select table_name from information_schema.tables where lower(table_schema) = 'public'"
                        + " and lower(table_name) not in ('seen_event', 'incoming_update', 'flyway_schema_history')",
                row -> row.getString(1));
    }

    private static String text(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            values.add(row.getMetaData().getColumnLabel(i) + "=" + row.getString(i));
        }
        return String.join(" ", values);
    }
}
