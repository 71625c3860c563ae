package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.drafting.worker.NoAnswerException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the features do together, with nothing outside that takes time. */
class BotTest {
    @TempDir
    private Path folder;

    @Test
    void turnsThePageOfAListWhoseButtonIsPressedTheMomentItAppears() throws Exception {
        try (LoneBot bot = new LoneBot(folder)) {
            for (int i = 1; i <= 12; i++) {
                bot.take(List.of(TestEvents.arrived(TestEvents.file("f%02d.csv".formatted(i)))));
            }
            bot.messenger.beforeAnswer(messageId -> {
                bot.messenger.beforeAnswer(later -> {});
                bot.receive(TestUpdates.press(2, messageId, "files:10"));
            });
            bot.receive(TestUpdates.message(1, "\"text\": \"/files\""));
            bot.show();
            bot.receive(TestUpdates.press(3, 1, "files:0"));
            bot.show();

            assertThat(bot.messenger.shown)
                    .filteredOn(shown -> !shown.endsWith(": toast"))
                    .satisfiesExactly(
                            first -> assertThat(first).startsWith("1001 send 1: <b>Files</b> 1–10 of 12"),
                            older -> assertThat(older).startsWith("1001 edit 1: <b>Files</b> 11–12 of 12"),
                            newer -> assertThat(newer).startsWith("1001 edit 1: <b>Files</b> 1–10 of 12"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'forward_origin': {'type': 'hidden_user', 'date': 1, 'sender_user_name': 'Eve'} | was forwarded",
                "'forward_origin': {'type': 'user', 'date': 1, 'sender_user': {'id': 1001, 'is_bot': false,"
                        + " 'first_name': 'A'}} | was forwarded",
                "'via_bot': {'id': 5, 'is_bot': true, 'first_name': 'Offers'} | was written by another bot",
                "'sender_chat': {'id': -7, 'type': 'supergroup', 'title': 'All'} | can't see who wrote this"
            })
    void takesNoCommandThatItsSenderDidNotWrite(String member, String answer) throws Exception {
        try (LoneBot bot = new LoneBot(folder)) {
            bot.receive(TestUpdates.message(1, (member + ", 'text': '/rollback'").replace('\'', '"')));
            bot.show();

            assertThat(bot.messenger.shown).singleElement().asString().contains(answer);
            assertThat(TestDatabase.number(bot.database, "select count(*) from outgoing_event"))
                    .isZero();
        }
    }

    @Test
    void bringsTheReportOfAFileAgainAndHasItProcessedAgain() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            FileRef file = TestEvents.file("weather.csv");
            bot.take(TestEvents.wholeWay(file));
            bot.take(List.of(
                    TestEvents.ready(Optional.of(file), List.of(TestEvents.document("pdf")), Optional.empty())));
            bot.show();
            int shown = bot.messenger.shown.size();
            bot.receive(TestUpdates.press(1, 1, "file-report:" + file.key()));
            bot.receive(TestUpdates.press(2, 1, "again:" + file.key()));
            bot.show();

            assertThat(bot.messenger.shown.subList(shown, bot.messenger.shown.size()))
                    .anyMatch(message -> message.contains("Climate summary 2012"))
                    .anyMatch(message -> message.contains("Process again: weather.csv"));
            assertThat(TestDatabase.number(
                            bot.database,
                            "select count(*) from outgoing_event where body like '%" + file.fileId() + "%reprocess%'"))
                    .isEqualTo(1);
        }
    }

    @Test
    void sendsRejectedRowsAsATableWhenTheyWereWritten() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            FileRef file = TestEvents.file("weather.csv");
            bot.take(TestEvents.wholeWay(file));
            bot.worker.answer(WorkbookRequest.class, request -> {
                if (bot.worker.asked.size() == 1) {
                    throw new NoAnswerException(Message.of("worker.busy"));
                }
                return new WorkbookRequest.Written(
                        "of/" + request.fileId(), Message.text("12 rejected rows of weather.csv"));
            });
            bot.receive(TestUpdates.press(1, 1, "rejects:" + file.key()));
            for (int minute = 0; minute < 3; minute++) {
                bot.bot.writeWorkbook();
                bot.clock.pass(Duration.ofMinutes(1));
            }
            bot.show();

            assertThat(bot.worker.asked).hasSize(2);
            assertThat(bot.messenger.shown)
                    .anyMatch(message -> message.contains("12 rejected rows of weather.csv"))
                    .anyMatch(message -> message.endsWith(" climate-daily.rejects.xlsx of/" + file.fileId()));
        }
    }

    @Test
    void saysInTheChatWhyThereIsNoTable() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            FileRef file = TestEvents.file("weather.csv");
            bot.take(TestEvents.wholeWay(file));
            bot.worker.answer(WorkbookRequest.class, request -> {
                throw new NoAnswerException(Message.of("worker.memory").with("megabytes", 7));
            });
            bot.receive(TestUpdates.press(1, 1, "rejects:" + file.key()));
            bot.bot.writeWorkbook();
            bot.show();

            assertThat(bot.messenger.shown)
                    .anyMatch(message -> message.contains("more than 7 MB"))
                    .noneMatch(message -> message.contains(".xlsx"));
        }
    }

    @Test
    void takesNoCommandThatWasChangedAfterwards() throws Exception {
        try (LoneBot bot = new LoneBot(folder)) {
            bot.receive(
                    TestUpdates.message(1, "\"text\": \"/rollback\"").replace("\"message\":", "\"edited_message\":"));
            bot.show();

            assertThat(bot.messenger.shown).isEmpty();
        }
    }
}
