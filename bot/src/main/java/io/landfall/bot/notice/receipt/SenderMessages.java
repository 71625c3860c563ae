package io.landfall.bot.notice.receipt;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.MessageRequest;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.Texts;
import java.util.Optional;
import java.util.UUID;

/** Queues a message to a sender's address and to their chat. */
public final class SenderMessages {
    private final Mails mails;
    private final OutgoingMessages messages;

    /** Takes both queues. */
    public SenderMessages(Mails mails, OutgoingMessages messages) {
        this.mails = mails;
        this.messages = messages;
    }

    /** In the language that was chosen for the sender, or else that of their chat, or else that of the settings. */
    public Texts texts(Transaction transaction, Contact contact) {
        return contact.language().isEmpty()
                ? contact.telegram()
                        .map(chat -> messages.texts(transaction, chat))
                        .orElseGet(messages::texts)
                : Texts.in(contact.language());
    }

    public boolean reach(Contact contact) {
        return contact.telegram().isPresent()
                || (mails.areOn() && !contact.email().isEmpty());
    }

    /** A workbook is attached to the mail, and follows the text in the chat, where captions are short. */
    public void put(
            Transaction transaction, Contact contact, String subject, String html, Optional<Content.Table> workbook) {
        if (!contact.email().isEmpty()) {
            mails.putTo(
                    transaction,
                    contact.email(),
                    subject,
                    workbook.<Content>map(table ->
                                    new Content.Table(table.name(), table.path(), html + "\n\n" + table.caption()))
                            .orElse(Content.Text.of(html)));
        }
        contact.telegram().ifPresent(chat -> {
            String key = "sender:" + UUID.randomUUID();
            messages.put(transaction, key, chat, Content.Text.of(html));
            workbook.ifPresent(table ->
                    messages.put(transaction, new MessageRequest(key + ":rows", chat, table, Optional.of(key))));
        });
    }
}
