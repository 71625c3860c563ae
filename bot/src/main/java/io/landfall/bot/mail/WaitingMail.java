package io.landfall.bot.mail;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A mail in the queue.
 *
 * @param due since when it could be sent; a pause of the account does not change it
 */
record WaitingMail(long number, String address, String subject, Content content, int attempts, Instant due) {
    /** Until three different mails have failed, the fault may be theirs and not the account's. */
    private static final String UNLIKE_THE_FAILED = """
            and content not in (select content from outgoing_mail where attempts > 0)
            and (select count(distinct content) from outgoing_mail where attempts > 0) < 3
            order by seq""";

    /** The same for addresses. One that mail has reached before is always worth a try. */
    private static final String TO_ANOTHER_ADDRESS = """
            and address not in (select address from outgoing_mail where attempts > 0)
            and ((select count(distinct address) from outgoing_mail where attempts > 0) < 3
                or address = any(string_to_array(?, ',')))
            order by seq""";

    /**
     * The mail to try now. Those that have failed go last. After an unclear refusal the newest goes first, since it is the least likely
     * to have the same fault.
     *
     * @param wasAddressRefused whether the last refusal came before the server saw the content
     * @param reached the addresses for which the server has taken mail
     */
    static Optional<WaitingMail> next(
            Transaction transaction, Instant now, boolean wasAddressRefused, Set<String> reached) {
        Optional<MailPause> pause = MailPause.find(transaction);
        if (pause.isEmpty()) {
            return first(transaction, "order by attempts, seq", now);
        }
        boolean isUnclear = pause.get().cause() == SmtpFailure.Kind.UNCLEAR;
        if (now.isBefore(pause.get().until())) {
            if (isUnclear && wasAddressRefused) {
                return first(transaction, TO_ANOTHER_ADDRESS, now, String.join(",", reached));
            }
            return isUnclear ? first(transaction, UNLIKE_THE_FAILED, now) : Optional.empty();
        }
        return first(transaction, isUnclear ? "order by attempts, seq desc" : "order by attempts, seq", now);
    }

    private static Optional<WaitingMail> first(Transaction transaction, String choice, Object... values) {
        return transaction.first(
                "select * from outgoing_mail where due_at <= ? " + choice + " limit 1",
                row -> new WaitingMail(
                        row.getLong("seq"),
                        row.getString("address"),
                        row.getString("subject"),
                        Json.read(row.getString("content"), Content.class),
                        row.getInt("attempts"),
                        Transaction.instant(row, "due_at").orElseThrow()),
                values);
    }

    /** Stays the same if the mail is repeated because the server's reply was lost, so that receivers can drop the copy. */
    UUID id() {
        return UUID.nameUUIDFromBytes((number + " " + due + " " + address).getBytes(StandardCharsets.UTF_8));
    }

    void remove(Transaction transaction) {
        transaction.update("delete from outgoing_mail where seq = ?", number);
    }

    void countAttempt(Transaction transaction, Instant next) {
        transaction.update("update outgoing_mail set attempts = attempts + 1, due_at = ? where seq = ?", next, number);
    }

    /** Replaces the attachments by their names; returns whether it had any. */
    boolean dropAttachments(Transaction transaction, Texts texts) {
        HtmlText note = new HtmlText(texts).say("unsent.attachments");
        String caption;
        if (content instanceof Content.Report report) {
            caption = report.caption();
            report.documents().forEach(document -> note.line().name(document.name()));
        } else if (content instanceof Content.Table table) {
            caption = table.caption();
            note.line().name(table.name());
        } else {
            return false;
        }
        transaction.update(
                "update outgoing_mail set content = ? where seq = ?",
                Json.text(Content.Text.of(caption + "\n\n" + note.markup())),
                number);
        return true;
    }
}
