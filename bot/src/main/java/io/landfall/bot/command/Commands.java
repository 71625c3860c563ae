package io.landfall.bot.command;

import io.landfall.bot.database.Transaction;
import io.landfall.bot.incoming.Incoming;
import io.landfall.bot.incoming.IncomingHandler;
import io.landfall.bot.outgoing.Button;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.bot.person.CommandRecords;
import io.landfall.bot.person.Person;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the command or the button that is meant, and has it answered if the person may use it. Commands that change much are
 * carried out after another yes.
 */
public final class Commands implements IncomingHandler {
    private static final int MOST_ARGUMENTS = 10;

    /** Word of the button that says yes; it carries the key of the update with the command. */
    private static final String YES = "yes";

    private final List<BotCommand> commands;
    private final List<ButtonAction> buttons;
    private final DocumentAction documents;
    private final OutgoingMessages messages;
    private final CommandRecords records;
    private final Supplier<String> botName;

    /**
     * Takes all features.
     *
     * @param botName the bot's user name: in groups, commands may carry it behind {@code @}
     */
    public Commands(
            List<BotCommand> commands,
            List<ButtonAction> buttons,
            DocumentAction documents,
            OutgoingMessages messages,
            CommandRecords records,
            Supplier<String> botName) {
        this.commands = List.copyOf(commands);
        this.buttons = List.copyOf(buttons);
        this.documents = documents;
        this.messages = messages;
        this.records = records;
        this.botName = botName;
    }

    @Override
    public void answerText(Transaction transaction, String key, Incoming.TextMessage said, Person person) {
        List<String> words = List.of(said.text().strip().split("\\s+", MOST_ARGUMENTS));
        String[] addressed = words.get(0).toLowerCase(Locale.ROOT).split("@", 2);
        if (said.looksLikeCommand()
                && addressed.length == 2
                && !addressed[1].equals(botName.get().toLowerCase(Locale.ROOT))) {
            return;
        }
        String messageKey = "answer:" + key;
        Texts texts = messages.texts(transaction, said.chatId());
        if (said.document().isPresent()) {
            CommandCall sent = new CommandCall(key, person, said.chatId(), messageKey, List.of(), texts);
            messages.put(
                    transaction,
                    messageKey,
                    said.chatId(),
                    documents.answer(transaction, sent, said.document().get()));
            return;
        }
        if (said.otherAuthor().isPresent()) { // A person may forward a message without having read the command in it.
            messages.put(
                    transaction,
                    messageKey,
                    said.chatId(),
                    Content.Text.of(
                            texts.get("other-author." + said.otherAuthor().get().name())));
            return;
        }
        CommandCall asked =
                new CommandCall(key, person, said.chatId(), messageKey, words.subList(1, words.size()), texts);
        Content.Text answer = commands.stream()
                .filter(command -> addressed[0].equals("/" + command.word()))
                .findFirst()
                .map(command -> answer(transaction, command, asked, said.text()))
                .orElseGet(() -> Content.Text.of(new HtmlText(texts)
                        .say(words.get(0).startsWith("/") ? "unknown-command" : "only-commands", words.get(0))
                        .markup()));
        messages.put(transaction, messageKey, said.chatId(), answer);
    }

    private Content.Text answer(Transaction transaction, BotCommand command, CommandCall asked, String text) {
        if (!asked.person().may(command.role(), Optional.empty())) {
            records.refuse(transaction, asked.key(), asked.person().id(), text);
            return Content.Text.of(notPermitted(asked.texts(), command.role()));
        }
        if (!command.asksFirst(asked)) {
            return command.answer(transaction, asked);
        }
        transaction.update(
                "insert into unconfirmed (update_key, user_id, command) values (?, ?, ?)",
                asked.key(),
                asked.person().id(),
                text);
        return new Content.Text(
                new HtmlText(asked.texts())
                        .say("sure", text.strip(), command.purpose(asked.texts()))
                        .markup(),
                List.of(List.of(new Button(asked.texts().get("yes"), YES + ":" + asked.key()))),
                false);
    }

    /** Why a person can't do something. */
    public static String notPermitted(Texts texts, Role role) {
        return texts.get("not-permitted", role.word());
    }

    @Override
    public void answerButton(Transaction transaction, String key, Incoming.PressedButton pressed, Person person) {
        String[] parts = pressed.action().split(":", 2);
        ButtonCall press = new ButtonCall(
                key,
                person,
                pressed.chatId(),
                messages.keyOf(transaction, pressed.chatId(), pressed.messageId()),
                parts.length == 2 ? parts[1] : "",
                messages.texts(transaction, pressed.chatId()));
        String toast = parts[0].equals(YES) ? confirm(transaction, press) : press(transaction, parts[0], press);
        messages.put(transaction, "toast:" + key, pressed.chatId(), new Content.Toast(pressed.callbackId(), toast));
    }

    private String press(Transaction transaction, String word, ButtonCall press) {
        Optional<ButtonAction> action =
                buttons.stream().filter(button -> button.word().equals(word)).findFirst();
        if (action.isPresent() && !press.person().may(action.get().role(), Optional.empty())) {
            records.refuse(transaction, press.key(), press.person().id(), word + ":" + press.argument());
            return notPermitted(press.texts(), action.get().role());
        }
        return action.map(button -> button.press(transaction, press))
                .orElseGet(() -> press.texts().get("old-button"));
    }

    /** Only the one who gave the command can say yes to it, and only once. */
    private String confirm(Transaction transaction, ButtonCall press) {
        Optional<String> text = transaction.first(
                "select command from unconfirmed where update_key = ? and user_id = ?",
                row -> row.getString(1),
                press.argument(),
                press.person().id());
        if (text.isEmpty()) {
            return press.texts().get("not-yours");
        }
        transaction.update("delete from unconfirmed where update_key = ?", press.argument());
        List<String> words = List.of(text.get().strip().split("\\s+", MOST_ARGUMENTS));
        String word = words.get(0).toLowerCase(Locale.ROOT).split("@", 2)[0];
        CommandCall asked = new CommandCall(
                press.argument(),
                press.person(),
                press.chatId(),
                press.messageKey(),
                words.subList(1, words.size()),
                press.texts());
        commands.stream()
                .filter(command -> word.equals("/" + command.word()))
                .filter(command -> press.person().may(command.role(), Optional.empty()))
                .findFirst()
                .ifPresent(command -> messages.put(
                        transaction, press.messageKey(), press.chatId(), command.answer(transaction, asked)));
        return "";
    }
}
