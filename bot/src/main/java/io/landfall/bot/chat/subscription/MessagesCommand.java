package io.landfall.bot.chat.subscription;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.chat.outgoing.Subscription;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code /messages}: a button for each dataset switches the messages about its files on and off. */
public final class MessagesCommand implements BotCommand, ButtonAction {
    private static final int MOST_BUTTONS = 40;
    private static final int LONGEST_LABEL = 40;
    private static final String ALL = "*";
    private static final String NONE = "-";

    private final Datasets datasets;
    private final Chats chats;
    private final OutgoingMessages messages;

    public MessagesCommand(Datasets datasets, Chats chats, OutgoingMessages messages) {
        this.datasets = datasets;
        this.chats = chats;
        this.messages = messages;
    }

    @Override
    public String word() {
        return "messages";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        return choice(chats.subscription(transaction, asked.chatId()), seen(asked.person()), asked.texts());
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        List<Dataset> seen = seen(press.person());
        Set<String> names = seen.stream().map(Dataset::dataset).collect(Collectors.toSet());
        Subscription chosen;
        if (press.argument().equals(NONE)) {
            chosen = Subscription.NONE;
        } else if (press.argument().equals(ALL)) {
            chosen = press.person().seesAll() ? Subscription.ALL : new Subscription(false, names);
        } else if (names.contains(press.argument())) {
            // In a group, others may see more than this person.
            List<String> all = datasets.all().stream().map(Dataset::dataset).toList();
            chosen = chats.subscription(transaction, press.chatId()).toggled(press.argument(), all);
        } else {
            return press.texts().get("messages.gone");
        }
        chats.subscribe(transaction, press.chatId(), chosen);
        messages.put(transaction, press.messageKey(), press.chatId(), choice(chosen, seen, press.texts()));
        return "";
    }

    private List<Dataset> seen(Person person) {
        return datasets.all().stream()
                .filter(dataset -> person.sees(dataset.dataset()))
                .toList();
    }

    private Content.Text choice(Subscription chosen, List<Dataset> seen, Texts texts) {
        List<List<Button>> buttons = new ArrayList<>();
        seen.stream()
                .filter(dataset -> Button.fits(word() + ":" + dataset.dataset()))
                .limit(MOST_BUTTONS)
                .forEach(dataset -> buttons.add(List.of(new Button(
                        (chosen.has(dataset.dataset()) ? "✅ " : "▫️ ")
                                + UntrustedText.line(dataset.title(), LONGEST_LABEL),
                        word() + ":" + dataset.dataset()))));
        buttons.add(List.of(
                new Button(texts.get("messages.all"), word() + ":" + ALL),
                new Button(texts.get("messages.none"), word() + ":" + NONE)));
        return new Content.Text(texts.get("messages"), buttons, false);
    }
}
