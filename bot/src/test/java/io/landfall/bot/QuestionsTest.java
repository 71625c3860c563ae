package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Questions in the chat. */
class QuestionsTest {
    private static final FileRef FIRST = TestEvents.file("a.csv");
    private static final FileRef SECOND = TestEvents.file("b.csv");

    @TempDir
    private Path folder;

    @Test
    void asksOnceForManyFilesAndTakesTheAnswerAfterARestart() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.take(List.of(TestEvents.asks(FIRST), TestEvents.asks(SECOND)));

            assertThat(bot.messenger.shown)
                    .noneMatch(text -> text.contains("Not taken"))
                    .filteredOn(text -> text.contains("01/02/2026"))
                    .satisfiesExactly(
                            sent -> assertThat(sent)
                                    .contains(
                                            "send 2",
                                            "1 file waits",
                                            "&lt;b&gt;A1    3.5       2026-02-01",
                                            "2026-01-02"),
                            edited -> assertThat(edited).contains("edit 2", "2 files wait", "b.csv"));
        }
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            bot.receive(TestUpdates.press(1, 2, "answer:" + FIRST.key() + ":7-all"));
            bot.receive(TestUpdates.press(2, 2, "answer:" + FIRST.key() + ":1-all-lasting"));
            assertThat(arguments(bot.awaitCommand()))
                    .isEqualTo(Map.of(
                            "dataset",
                            "climate-daily",
                            "question",
                            "date-order:day@1f",
                            "choice",
                            "MDY",
                            "lasting",
                            "true"));

            bot.take(List.of(TestEvents.landed(next(FIRST)), TestEvents.landed(next(SECOND))));
            assertThat(bot.messenger.shown)
                    .contains("1001 edit 2: ✅ These files no longer wait. What became of them: /files.");

            // The events of two generations are in different topics, and may overtake each other.
            FileRef late = TestEvents.file("c.csv");
            bot.take(List.of(TestEvents.sealed(next(late)), TestEvents.asks(late)));
            bot.receive(TestUpdates.text(3, LoneBot.CHAT, "/questions"));
            bot.show();
            assertThat(bot.messenger.shown).last().asString().contains("No file waits");
        }
    }

    @Test
    void asksTheOpenQuestionOfAProposalBeforeItIsAccepted() throws Exception {
        try (LoneBot bot = new LoneBot(folder)) {
            bot.receive(TestUpdates.text(1, LoneBot.CHAT, "/accept rivers"));
            StageEvent accept = bot.awaitCommand();
            assertThat(arguments(accept)).containsEntry("ask", "true");
            Message question = new ProposalQuestion(
                            "rivers",
                            "0,",
                            Message.text("how do dates begin?"),
                            List.of(Message.text("day"), Message.text("month")))
                    .message();
            bot.take(List.of(new StageEvent(
                    "result",
                    "rivers",
                    StageEvent.FLINK_JOB,
                    accept.time(),
                    0,
                    new EventData.CommandResult(accept.id(), EventData.Outcome.REFUSED, question))));
            assertThat(bot.messenger.shown).last().asString().endsWith("how do dates begin?");

            bot.receive(TestUpdates.press(2, 1, "accept:1:" + accept.id()));
            assertThat(arguments(bot.awaitCommand()))
                    .isEqualTo(Map.of("dataset", "rivers", "answers", "0,1", "ask", "true"));
            bot.receive(TestUpdates.press(3, 1, "accept:-:" + accept.id()));
            assertThat(arguments(bot.awaitCommand())).isEqualTo(Map.of("dataset", "rivers"));
        }
    }

    @Test
    void includesAFileByItsButtonOrItsName() throws Exception {
        try (LoneBot bot = new LoneBot(folder, LoneBot.CHAT)) {
            FileRef file = TestEvents.file("north/may 1.ods");
            Map<String, String> expected = Map.of("dataset", "climate-daily", "name", file.name());
            bot.take(List.of(TestEvents.waiting(file, 0, "a name that matches *.csv, as all files in the folder a")));

            bot.receive(TestUpdates.press(1, 1, "include:" + file.key()));
            assertThat(arguments(bot.awaitCommand())).isEqualTo(expected);
            bot.receive(TestUpdates.text(2, LoneBot.CHAT, "/include climate-daily north/may 1.ods"));
            assertThat(arguments(bot.awaitCommand())).isEqualTo(expected);
        }
    }

    private static Map<String, String> arguments(StageEvent command) {
        return ((EventData.Command) command.data()).arguments();
    }

    private static FileRef next(FileRef file) {
        return new FileRef(file.dataset(), file.fileId(), 2, file.name());
    }
}
