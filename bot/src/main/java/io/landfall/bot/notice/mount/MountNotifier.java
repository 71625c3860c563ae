package io.landfall.bot.notice.mount;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.event.StageEvent;
import java.util.Optional;

/** Sends a message when the mount fails or works again. A mount that works from the start causes none. */
public final class MountNotifier implements EventReaction {
    private final Mounts mounts;
    private final Mails mails;
    private final Chats chats;
    private final OutgoingMessages messages;

    public MountNotifier(Mounts mounts, Mails mails, Chats chats, OutgoingMessages messages) {
        this.mounts = mounts;
        this.mails = mails;
        this.chats = chats;
        this.messages = messages;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (!(event.data() instanceof EventData.MountChanged changed)) {
            return;
        }
        Optional<Mounts.Mount> before = mounts.current(transaction);
        if (before.isPresent() && before.get().changedAt().isAfter(event.time())) {
            return;
        }
        Mounts.Mount now = new Mounts.Mount(changed.path(), changed.state(), changed.coded(), event.time());
        mounts.keep(transaction, now);
        MountState known = before.map(Mounts.Mount::state).orElse(MountState.LIVE);
        if (known == changed.state()) {
            return;
        }
        mails.put(
                transaction,
                event.time(),
                "Landfall: " + MountText.title(now.state(), messages.texts()),
                Content.Text.of(MountText.change(now, messages.texts())));
        for (long chatId : chats.subscribed(transaction, event.time())) {
            Texts texts = messages.texts(transaction, chatId);
            messages.put(
                    transaction,
                    "mount:" + event.id() + ":" + chatId,
                    chatId,
                    NextStep.toStatus(MountText.change(now, texts), texts));
        }
    }
}
