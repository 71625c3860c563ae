package io.landfall.bot.mail;

import io.landfall.bot.database.Database;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.outgoing.Chats;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.telegram.DocumentSource;
import io.landfall.bot.telegram.UndeliverableException;
import io.landfall.bot.worker.Backoff;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.text.UntrustedText;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports, alarms, receipts and reminders by e-mail. What is to be sent is kept in the database until a server has taken it. If
 * the process dies just then, the mail comes twice.
 */
public final class Mails {
    private static final Logger LOG = LoggerFactory.getLogger(Mails.class);
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** With growing pauses of at most a minute: a day. */
    private static final int MOST_TRIES = 1_440;

    private static final int LONGEST_SUBJECT = 200;

    /** A mail that has failed so often, for some minutes, is reported while it still waits. */
    private static final int MAX_SILENT_TRIES = 12;

    /** Providers block an account after many wrong logins. */
    private static final Duration ACCOUNT_PAUSE = Duration.ofHours(1);

    private final Database database;
    private final Optional<MailAccount> account;
    private final Optional<SmtpClient> client;
    private final MailFailures failures;
    private final Clock clock;
    private final Signal queued = new Signal();
    private volatile Instant pausedUntil = Instant.MIN;

    /** Sends nothing if there is no account. */
    public Mails(
            Database database,
            Optional<MailAccount> account,
            DocumentSource documents,
            LedgerFiles tables,
            MailFailures failures,
            Clock clock) {
        this.database = database;
        this.account = account;
        this.client = account.map(known -> new SmtpClient(known, documents, tables));
        this.failures = failures;
        this.clock = clock;
    }

    private record Waiting(long number, String address, String subject, Content content, int attempts) {}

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
        if (!MailAccount.isAddress(address)) {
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
        Optional<Waiting> next = account.isEmpty() || clock.instant().isBefore(pausedUntil)
                ? Optional.empty()
                : database.inTransaction(transaction -> transaction.first(
                        "select * from outgoing_mail where due_at <= ? order by seq fetch first 1 rows only",
                        row -> new Waiting(
                                row.getLong("seq"),
                                row.getString("address"),
                                row.getString("subject"),
                                Json.read(row.getString("content"), Content.class),
                                row.getInt("attempts")),
                        clock.instant()));
        if (next.isEmpty()) {
            return IDLE;
        }
        Waiting mail = next.get();
        try {
            client.orElseThrow().send(mail.address(), mail.subject(), mail.content());
            remove(mail);
            database.change(transaction -> {
                MailFailures.end(transaction, mail.address());
                MailFailures.end(transaction, MailFailures.ALL);
            });
        } catch (UndeliverableException e) {
            LOG.error("the mail \"{}\" to {} is given up: {}", mail.subject(), mail.address(), e.getMessage());
            remove(mail);
        } catch (MessagingException | IOException e) {
            failed(mail, SmtpFailure.of(e));
        }
        return Duration.ZERO;
    }

    private void remove(Waiting mail) {
        database.change(transaction -> transaction.update("delete from outgoing_mail where seq = ?", mail.number()));
    }

    private void failed(Waiting mail, SmtpFailure failure) {
        if (failure.kind() == SmtpFailure.Kind.ACCOUNT) {
            pausedUntil = clock.instant().plus(ACCOUNT_PAUSE);
            LOG.error(
                    "the mail server refuses the account, so all mail waits until {}: {}",
                    pausedUntil,
                    failure.reason());
            report(MailFailures.ALL, failure);
        } else if (failure.kind() == SmtpFailure.Kind.MAIL || mail.attempts() >= MOST_TRIES) {
            LOG.error("the mail \"{}\" to {} is given up: {}", mail.subject(), mail.address(), failure.reason());
            report(mail.address(), failure);
            remove(mail);
        } else {
            postpone(mail, failure);
        }
    }

    private void report(String address, SmtpFailure failure) {
        database.change(transaction -> failures.report(transaction, address, failure.reason(), clock.instant()));
    }

    private void postpone(Waiting mail, SmtpFailure failure) {
        if (mail.attempts() == MAX_SILENT_TRIES) {
            report(mail.address(), failure);
        }
        Duration pause = Backoff.after(mail.attempts() + 1);
        LOG.warn("the mail \"{}\" to {} waits: {}", mail.subject(), mail.address(), failure.reason());
        database.change(transaction -> transaction.update(
                "update outgoing_mail set attempts = attempts + 1, due_at = ? where seq = ?",
                clock.instant().plus(pause),
                mail.number()));
    }
}
