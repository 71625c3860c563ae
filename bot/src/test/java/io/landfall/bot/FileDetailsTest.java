package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.contract.event.EventData;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The details of a file in the chat. */
class FileDetailsTest {
    private static final FileRef FILE = TestEvents.file("may.csv");
    private static final String DETAILS = "details:" + FILE.key();
    private static final long VIEWER = 7;

    @TempDir
    private Path folder;

    @Test
    void haveIdsAndPathsOnlyForAnAdminWhoAsksForThem() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(TestEvents.wholeWay(FILE));
            bot.receive(TestUpdates.press(1, 1, "person:" + VIEWER + ":viewer"));

            assertThat(answer(bot, TestUpdates.press(2, 1, DETAILS)))
                    .doesNotContain(FILE.fileId(), "SHA-256", "ledger/");
            assertThat(answer(bot, TestUpdates.press(3, 1, DETAILS + ":ids"))).contains(FILE.key(), "SHA-256");
            assertThat(answer(bot, TestUpdates.press(4, VIEWER, 1, DETAILS + ":ids")))
                    .doesNotContain(FILE.fileId(), "SHA-256", "ledger/");
        }
    }

    @Test
    void giveTheReasonOfAFailureWithoutItsCode() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(List.of(TestEvents.arrived(FILE), TestEvents.failed(FILE, "bad-header", "a column is missing")));

            assertThat(answer(bot, TestUpdates.press(1, 1, DETAILS)))
                    .contains("column is missing")
                    .doesNotContain("bad-header");
            assertThat(answer(bot, TestUpdates.press(2, 1, DETAILS + ":ids"))).contains("bad-header");
        }
    }

    @Test
    void leadToLeavingOutAFileThatCountsButNotForAViewer() throws Exception {
        String leaveOut = "wrong:" + FILE.key();
        String offers = "select count(*) from outgoing_message where content like '%" + leaveOut + "%'";
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(TestEvents.wholeWay(FILE));
            bot.receive(TestUpdates.press(1, 1, "person:" + VIEWER + ":viewer"));
            answer(bot, TestUpdates.press(2, VIEWER, 1, DETAILS));
            assertThat(TestDatabase.number(bot.database, offers)).isZero();
            answer(bot, TestUpdates.press(3, 1, DETAILS));
            assertThat(TestDatabase.number(bot.database, offers)).isOne();

            bot.receive(TestUpdates.press(4, 1, leaveOut + ":sure"));
            assertThat(((EventData.Command) bot.awaitCommand().data()).arguments())
                    .containsEntry("fileId", FILE.fileId())
                    .containsEntry("reason", "decided in the chat");
        }
    }

    @Test
    void areBehindTheNumbersOfTheListOfFiles() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(TestEvents.wholeWay(FILE));
            bot.receive(TestUpdates.text(1, LoneBot.CHAT, "/files"));

            String content =
                    TestDatabase.text(bot.database, "select content from outgoing_message order by seq desc limit 1");
            Content.Text list = (Content.Text) Json.read(content, Content.class);
            assertThat(list.html()).containsPattern("1\\. \\S+ <code>may.csv");
            assertThat(list.buttons().getFirst()).containsExactly(new Button("1", DETAILS));
        }
    }

    @Test
    void sayWhetherTheFileWaitsOrCounts() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(List.of(TestEvents.waiting(FILE, 1, "the rest of the file")));
            assertThat(answer(bot, TestUpdates.press(1, 1, DETAILS))).contains("the rest of the file");

            bot.take(TestEvents.wholeWay(FILE));
            assertThat(answer(bot, TestUpdates.press(2, 1, DETAILS))).contains("2,918 rows count");

            bot.take(List.of(TestEvents.withdrawn(FILE)));
            assertThat(answer(bot, TestUpdates.press(3, 1, DETAILS))).contains("do not count");
        }
    }

    @Test
    void aTypedNameWithoutAnExtensionEndsBeforeAReasonThatNamesAFile() throws Exception {
        FileRef export = TestEvents.file("export");
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(TestEvents.wholeWay(export));
            bot.receive(TestUpdates.text(1, LoneBot.CHAT, "/fail " + export.dataset() + " export see new.csv instead"));

            assertThat(((EventData.Command) bot.awaitCommand().data()).arguments())
                    .containsEntry("fileId", export.fileId())
                    .containsEntry("reason", "see new.csv instead");
        }
    }

    private static String answer(LoneBot bot, String press) throws InterruptedException {
        bot.show();
        int before = bot.messenger.shown.size();
        bot.receive(press);
        bot.show();
        return bot.messenger.shown.stream()
                .skip(before)
                .filter(text -> text.contains("🔎"))
                .findFirst()
                .orElseThrow();
    }
}
