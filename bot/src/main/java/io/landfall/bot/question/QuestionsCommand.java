package io.landfall.bot.question;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.MessageRequest;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.text.HtmlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /questions}: lists the open questions. Its buttons bring one of them, for all of its files or for one. */
public final class QuestionsCommand implements BotCommand, ButtonAction {
    public static final String WORD = "questions";

    private static final String SHARED = ":all";
    private static final int MAX_QUESTIONS = 8;

    private final FileStates files;
    private final OpenQuestions questions;
    private final OutgoingMessages messages;

    public QuestionsCommand(FileStates files, OpenQuestions questions, OutgoingMessages messages) {
        this.files = files;
        this.questions = questions;
        this.messages = messages;
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall call) {
        List<ShownQuestion> open = questions.oldest(transaction, call.person(), MAX_QUESTIONS + 1);
        HtmlText text = new HtmlText(call.texts())
                .bold(call.texts().get(open.isEmpty() ? "questions.none" : WORD))
                .line();
        List<List<Button>> buttons = new ArrayList<>();
        for (ShownQuestion asked : open.subList(0, Math.min(MAX_QUESTIONS, open.size()))) {
            String number = (buttons.size() + 1) + ". ";
            text.line()
                    .bold(number)
                    .name(asked.file().name())
                    .text(" ")
                    .note(asked.question().text())
                    .line();
            buttons.add(List.of(new Button(
                    number + call.texts().get("questions.waiting", asked.count()),
                    WORD + ":" + asked.file().key() + SHARED)));
        }
        if (open.size() > MAX_QUESTIONS) {
            text.line().say("and-others");
        }
        return new Content.Text(text.markup(), open.isEmpty() ? NextStep.day(call.texts()) : buttons, false);
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<ShownQuestion> asked = files.find(transaction, press)
                .flatMap(state -> press.argument().endsWith(SHARED)
                        ? questions.sharedBy(transaction, state)
                        : ShownQuestion.of(state));
        if (asked.isEmpty()) {
            return press.texts().get("state.ended");
        }
        // As a reply to the file's message, its rows go when the file is withdrawn.
        messages.put(
                transaction,
                new MessageRequest(
                        "answer:" + press.key(),
                        press.chatId(),
                        questions.text(asked.get(), press.texts()),
                        Optional.of(FileAddress.messageKey(asked.get().file(), press.chatId()))));
        return "";
    }
}
