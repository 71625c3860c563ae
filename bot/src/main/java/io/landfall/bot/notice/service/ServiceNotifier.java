package io.landfall.bot.notice.service;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import java.util.Optional;

/** Sends a message when a service stops, keeps failing or works again. The bot can report its own absence only when that
 * is over. */
public final class ServiceNotifier implements EventReaction {
    static final String BOT = "bot";

    private final Services services;
    private final Datasets datasets;
    private final Mails mails;
    private final Chats chats;
    private final OutgoingMessages messages;

    public ServiceNotifier(Services services, Datasets datasets, Mails mails, Chats chats, OutgoingMessages messages) {
        this.services = services;
        this.datasets = datasets;
        this.mails = mails;
        this.chats = chats;
        this.messages = messages;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (!(event.data() instanceof EventData.ServiceChanged changed)) {
            return;
        }
        Optional<Services.Service> before = services.find(transaction, changed.service());
        if (before.isPresent() && before.get().changedAt().isAfter(event.time())) {
            return;
        }
        Services.Service now = new Services.Service(changed.service(), changed.state(), changed.coded(), event.time());
        ServiceState known = before.map(Services.Service::state).orElse(ServiceState.RUNNING);
        Message shown = before.map(Services.Service::detail).orElse(Message.NONE);
        // A long message and its text are shortened differently.
        String shownText = shown.equals(changed.coded()) ? changed.detail() : shown.english();
        if (!changed.differsFrom(known, shownText)) {
            return;
        }
        services.keep(transaction, now);
        if (changed.service().equals(BOT) && changed.state() != ServiceState.RUNNING) {
            return;
        }
        mails.put(
                transaction,
                event.time(),
                "Landfall: " + ServiceText.headline(now, this::title, messages.texts()),
                Content.Text.of(ServiceText.change(now, this::title, messages.texts())));
        for (long chatId : chats.subscribed(transaction, event.time())) {
            Texts texts = messages.texts(transaction, chatId);
            String html = ServiceText.change(now, this::title, texts);
            messages.put(
                    transaction,
                    "service:" + event.id() + ":" + chatId,
                    chatId,
                    now.name().startsWith(ServiceText.FILES)
                            ? NextStep.toLate(html, texts)
                            : NextStep.toStatus(html, texts));
        }
    }

    private String title(String dataset) {
        return NextStep.label(datasets.title(dataset));
    }
}
