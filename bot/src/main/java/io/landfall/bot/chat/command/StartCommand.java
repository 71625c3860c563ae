package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.Subscription;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData.Dataset;
import java.util.List;
import java.util.Optional;

/** {@code /start}: greets and lists the datasets. */
public final class StartCommand implements BotCommand {
    private static final int MOST = 20;

    private final Datasets datasets;
    private final Chats chats;

    public StartCommand(Datasets datasets, Chats chats) {
        this.datasets = datasets;
        this.chats = chats;
    }

    @Override
    public String word() {
        return "start";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        HtmlText text = new HtmlText(asked.texts()).say("start").line().line();
        List<Dataset> watched = datasets.seenBy(transaction, asked.person());
        text.say("start.watched").line();
        for (Dataset dataset : watched.subList(0, Math.min(MOST, watched.size()))) {
            text.say("start.dataset", dataset.title(), datasets.folder(dataset.dataset()))
                    .line();
        }
        if (watched.size() > MOST) {
            text.say("start.more", watched.size() - MOST).line();
        }
        if (watched.isEmpty()) {
            text.say("start.none").line();
        }
        Subscription subscription = chats.subscription(transaction, asked.chatId());
        text.line()
                .say(
                        subscription.all()
                                ? "start.all"
                                : subscription.datasets().isEmpty() ? "start.nothing" : "start.some")
                .text(" ")
                .say("start.then");
        if (asked.person().may(Role.SENDER, Optional.empty())) {
            text.line().line().say("help.files");
        }
        return new Content.Text(text.markup(), NextStep.day(asked.texts()), false);
    }
}
