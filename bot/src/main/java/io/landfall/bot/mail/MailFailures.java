package io.landfall.bot.mail;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.text.UntrustedText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Mail that could not be sent. Each address is reported in the chats once, and stays on the pages until a mail reaches it. */
public final class MailFailures {
    /** In place of an address: the account, and so all mail. */
    static final String ALL = "";

    private static final int MAX_REASON_LENGTH = 200;

    private final Chats chats;
    private final OutgoingMessages messages;

    public MailFailures(Chats chats, OutgoingMessages messages) {
        this.chats = chats;
        this.messages = messages;
    }

    /**
     * The last failure of an address.
     *
     * @param key of its text
     * @param until when the pause of all mail ends
     */
    public record Failure(String address, String reason, String key, Optional<Instant> until) {
        public boolean affects(String other) {
            return !other.isEmpty() && (address.equals(ALL) || address.equals(other));
        }

        /** What happened and what to do, as plain text. */
        public String inWords(Texts texts) {
            return texts.get(key, until.map(texts::moment).orElse(address), reason);
        }
    }

    /** Those that have not ended. */
    public static List<Failure> open(Transaction transaction) {
        Optional<MailPause> pause = MailPause.find(transaction);
        return transaction.query(
                "select address, reason from mail_failure order by address",
                row -> failure(row.getString(1), row.getString(2), pause));
    }

    private static Failure failure(String address, String reason, Optional<MailPause> pause) {
        if (!address.equals(ALL)) {
            return new Failure(address, reason, "unsent.address", Optional.empty());
        }
        // Release 1.1 stored no pause; its mail is tried at once.
        SmtpFailure.Kind cause = pause.map(MailPause::cause).orElse(SmtpFailure.Kind.ACCOUNT);
        Instant until = pause.map(MailPause::until).orElseGet(Instant::now);
        return new Failure(ALL, reason, "unsent." + cause.name().toLowerCase(Locale.ROOT), Optional.of(until));
    }

    /** Ends the failure of an address that works again or is no longer used; returns whether it had one. */
    public static boolean end(Transaction transaction, String address) {
        return transaction.update("delete from mail_failure where address = ?", address) > 0;
    }

    Texts texts() {
        return messages.texts();
    }

    /** Shows a failure on the pages only. */
    static Failure keep(Transaction transaction, String address, String reason) {
        String line = UntrustedText.line(reason, MAX_REASON_LENGTH);
        end(transaction, address);
        transaction.update("insert into mail_failure values (?, ?)", address, line);
        return failure(address, line, MailPause.find(transaction));
    }

    void report(Transaction transaction, String address, String reason, Instant now) {
        boolean isKnown = transaction.exists("select 1 from mail_failure where address = ?", address);
        Failure failure = keep(transaction, address, reason);
        for (long chat : isKnown ? List.<Long>of() : chats.subscribed(transaction, now)) {
            Texts texts = messages.texts(transaction, chat);
            messages.put(
                    transaction,
                    "unsent:" + UUID.randomUUID(),
                    chat,
                    Content.Text.of(new HtmlText(texts)
                            .text("⚠️ ")
                            .sentence(failure.inWords(texts))
                            .markup()));
        }
    }
}
