package io.landfall.bot.mail;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.telegram.DocumentSource;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.text.UntrustedText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reports, alarms, receipts and reminders by e-mail. What is to be sent is kept in the database until a server has taken it. If
 * the process dies just then, the mail comes twice.
 */
public final class Mails {
    private static final int LONGEST_SUBJECT = 200;

    private final Optional<MailAccount> account;
    private final Optional<SendMails> sender;
    private final Clock clock;
    private final Signal queued = new Signal();

    /** Sends nothing if there is no account. */
    public Mails(
            Database database,
            Optional<MailAccount> account,
            DocumentSource documents,
            LedgerFiles tables,
            MailFailures failures,
            Clock clock) {
        this.account = account;
        this.sender = account.map(
                known -> new SendMails(database, known, new SmtpClient(known, documents, tables), failures, clock));
        this.clock = clock;
    }

    /**
     * Wants a mail to every address.
     *
     * @param happened when what it says happened; what is long ago is not sent
     * @param subject external text
     * @param content a text, or the documents of a report
     */
    public void put(Transaction transaction, Instant happened, String subject, Content content) {
        if (account.isEmpty() || happened.isBefore(clock.instant().minus(Chats.RECENT))) {
            return;
        }
        everyone(transaction).forEach(address -> putTo(transaction, address, subject, content));
    }

    /** The addresses that get all reports and alarms. */
    public Set<String> everyone(Transaction transaction) {
        Set<String> addresses = new TreeSet<>(added(transaction));
        account.ifPresent(known -> addresses.addAll(known.to()));
        return addresses;
    }

    /** Is raised when there is a new mail. */
    public Signal signal() {
        return queued;
    }

    /** Wants a mail to one address, with a text, a report or a table. */
    public void putTo(Transaction transaction, String address, String subject, Content content) {
        if (areOn()) {
            transaction.afterCommit(queued::raise);
            transaction.update(
                    "insert into outgoing_mail (address, subject, content, due_at) values (?, ?, ?, ?)",
                    address,
                    UntrustedText.line(subject, LONGEST_SUBJECT),
                    Json.text(content),
                    clock.instant());
        }
    }

    /** Whether mail can be sent at all. */
    public boolean areOn() {
        return account.isPresent();
    }

    /** Addresses that were added beside those of the settings. */
    public List<String> added(Transaction transaction) {
        return transaction.query("select address from mail_address order by address", row -> row.getString(1));
    }

    /** Sends to an address from now on, or no more; whether it is one. */
    public boolean change(Transaction transaction, String address, boolean isWanted) {
        if (!MailAccount.isAddress(address) && (isWanted || !added(transaction).contains(address))) {
            return false;
        }
        MailFailures.end(transaction, address);
        transaction.update("delete from mail_address where address = ?", address);
        if (isWanted) {
            transaction.update("insert into mail_address (address) values (?)", address);
        }
        return true;
    }

    /** How many mails wait to be sent. */
    public long waiting(Transaction transaction) {
        return transaction
                .first("select count(*) from outgoing_mail", row -> row.getLong(1))
                .orElse(0L);
    }

    /** Sends the next mail; returns how long there will be nothing to do. */
    public Duration sendNext() {
        return sender.map(SendMails::sendNext).orElse(SendMails.IDLE);
    }
}
