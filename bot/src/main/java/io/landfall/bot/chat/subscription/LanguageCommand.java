package io.landfall.bot.chat.subscription;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.Texts;
import java.util.List;

/** {@code /language}: a button for each language that a chat can be written to in. */
public final class LanguageCommand implements BotCommand, ButtonAction {
    private final OutgoingMessages messages;

    public LanguageCommand(OutgoingMessages messages) {
        this.messages = messages;
    }

    @Override
    public String word() {
        return "language";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        return choice(asked.texts());
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        messages.speak(transaction, press.chatId(), press.argument());
        Texts texts = messages.texts(transaction, press.chatId());
        messages.put(transaction, press.messageKey(), press.chatId(), choice(texts));
        return "";
    }

    /** Each language is called what its speakers call it. */
    private Content.Text choice(Texts texts) {
        List<Button> buttons = Texts.LANGUAGES.stream()
                .map(language -> new Button(
                        (language.equals(texts.language()) ? "✅ " : "▫️ ")
                                + Texts.in(language).get("language"),
                        word() + ":" + language))
                .toList();
        return new Content.Text(texts.get("language.choose"), List.of(buttons), false);
    }
}
