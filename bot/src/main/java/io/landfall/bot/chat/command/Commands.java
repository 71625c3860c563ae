package io.landfall.bot.chat.command;

import io.landfall.bot.chat.incoming.Incoming;
import io.landfall.bot.chat.incoming.IncomingHandler;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the command or the button that is meant, and has it answered if the person may use it. Commands that change much are
 * carried out after another yes.
 */
public final class Commands implements IncomingHandler {
    private static final int MAX_ARGUMENTS = 40;
    private static final int MAX_CHOICES = 10;
    private static final int MAX_LABEL_LENGTH = 60;

    /** Word of the button that says yes; it carries the key of the update with the command. */
    private static final String YES = "yes";

    /** Word of the buttons that choose among datasets with similar titles. */
    private static final String WHICH = "which";

    private final List<BotCommand> commands;
    private final List<ButtonAction> buttons;
    private final DocumentAction documents;
    private final Datasets datasets;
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
            Datasets datasets,
            OutgoingMessages messages,
            CommandRecords records,
            Supplier<String> botName) {
        this.commands = List.copyOf(commands);
        this.buttons = List.copyOf(buttons);
        this.documents = documents;
        this.datasets = datasets;
        this.messages = messages;
        this.records = records;
        this.botName = botName;
    }

    @Override
    public void answerText(Transaction transaction, String key, Incoming.TextMessage said, Person person) {
        List<String> words = List.of(said.text().strip().split("\\s+", MAX_ARGUMENTS));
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
            documents.answer(transaction, sent, said.document().get());
            return;
        }
        if (said.text().isEmpty()) {
            messages.put(transaction, messageKey, said.chatId(), Content.Text.of(texts.get("chat.photo")));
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
        Content.Text answer = command(addressed[0])
                .map(command -> answer(transaction, command, asked, said.text()))
                .orElseGet(() -> new Content.Text(
                        new HtmlText(texts)
                                .say(words.get(0).startsWith("/") ? "unknown-command" : "only-commands", words.get(0))
                                .markup(),
                        NextStep.day(texts),
                        false));
        messages.put(transaction, messageKey, said.chatId(), answer);
    }

    private Optional<BotCommand> command(String typed) {
        return commands.stream()
                .filter(command -> typed.equals("/" + command.word()))
                .findFirst();
    }

    private Content.Text answer(Transaction transaction, BotCommand command, CommandCall asked, String text) {
        if (!asked.person().may(command.role(), Optional.empty())) {
            records.refuse(transaction, asked.key(), asked.person().id(), text);
            return Content.Text.of(notPermitted(asked.texts(), command.role()));
        }
        List<TypedDataset> meant = command.takesDataset() ? readings(command, asked) : List.of();
        if (meant.isEmpty()) {
            return carryOut(transaction, command, asked);
        }
        return meant.size() == 1 && meant.get(0).isWhole()
                ? carryOut(transaction, command, asked.with(meant.get(0).arguments()))
                : askWhich(transaction, command, asked, meant);
    }

    private List<TypedDataset> readings(BotCommand command, CommandCall asked) {
        List<TypedDataset> all = TypedDataset.in(
                asked.arguments(),
                datasets.all().stream()
                        .filter(known -> asked.person().sees(known.dataset()))
                        .toList());
        List<TypedDataset> understood = all.stream()
                .filter(one -> command.understands(asked.with(one.arguments())))
                .toList();
        return understood.isEmpty()
                ? all.stream().filter(TypedDataset::isWhole).limit(1).toList()
                : understood;
    }

    private static Content.Text askWhich(
            Transaction transaction, BotCommand command, CommandCall asked, List<TypedDataset> meant) {
        List<List<Button>> choices = new ArrayList<>();
        for (TypedDataset one : meant.subList(0, Math.min(MAX_CHOICES, meant.size()))) {
            String key = asked.key() + "#" + choices.size();
            keep(transaction, key, command, asked.with(one.arguments()));
            String title = one.dataset().title();
            boolean isShared = meant.stream()
                            .filter(other -> other.dataset().title().equals(title))
                            .count()
                    > 1;
            String label = UntrustedText.line(title, MAX_LABEL_LENGTH)
                    + (isShared || title.isEmpty() ? " (" + one.dataset().dataset() + ")" : "");
            choices.add(List.of(new Button(label, WHICH + ":" + key)));
        }
        return new Content.Text(asked.texts().get("chat.which"), choices, false);
    }

    /** Keeps a command until a button is pressed. */
    private static void keep(Transaction transaction, String key, BotCommand command, CommandCall asked) {
        String text = ("/" + command.word() + " " + String.join(" ", asked.arguments())).strip();
        transaction.update(
                "insert into unconfirmed values (?, ?, ?)", key, asked.person().id(), text);
    }

    private Content.Text carryOut(Transaction transaction, BotCommand command, CommandCall asked) {
        if (!command.asksFirst(asked)) {
            return command.answer(transaction, asked);
        }
        keep(transaction, asked.key(), command, asked);
        String text = TypedDataset.shown(command, asked.arguments(), datasets);
        return new Content.Text(
                new HtmlText(asked.texts())
                        .say("sure", text, command.purpose(asked.texts()))
                        .markup(),
                List.of(List.of(new Button(asked.texts().get("yes"), YES + ":" + asked.key()))),
                false);
    }

    /** Why a person can't do something. */
    public static String notPermitted(Texts texts, Role role) {
        return texts.get("not-permitted", texts.role(role));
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
        String toast = switch (parts[0]) {
            case YES, WHICH -> confirm(transaction, press);
            case NextStep.RUN -> run(transaction, press);
            default -> press(transaction, parts[0], press);
        };
        messages.put(transaction, "toast:" + key, pressed.chatId(), new Content.Toast(pressed.callbackId(), toast));
    }

    /** The same checks apply as if the person had typed the command. */
    private String run(Transaction transaction, ButtonCall press) {
        String typed = "/" + press.argument();
        List<String> words = List.of(typed.split(" ", MAX_ARGUMENTS));
        Optional<BotCommand> command = command(words.getFirst());
        if (command.isEmpty()) {
            return press.texts().get("old-button");
        }
        CommandCall asked = press.asCommand().with(words.subList(1, words.size()));
        messages.put(transaction, asked.messageKey(), press.chatId(), answer(transaction, command.get(), asked, typed));
        return "";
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
        String key = press.argument().split("#", 2)[0];
        boolean isYes = key.equals(press.argument());
        transaction.update("delete from unconfirmed where split_part(update_key, '#', 1) = ?", key);
        List<String> words = List.of(text.get().strip().split("\\s+", MAX_ARGUMENTS));
        String word = words.get(0).toLowerCase(Locale.ROOT).split("@", 2)[0];
        CommandCall asked = new CommandCall(
                key, press.person(), press.chatId(), press.messageKey(), words.subList(1, words.size()), press.texts());
        command(word)
                .filter(command -> press.person().may(command.role(), Optional.empty()))
                .ifPresent(command -> messages.put(
                        transaction,
                        press.messageKey(),
                        press.chatId(),
                        isYes ? command.answer(transaction, asked) : carryOut(transaction, command, asked)));
        return "";
    }
}
