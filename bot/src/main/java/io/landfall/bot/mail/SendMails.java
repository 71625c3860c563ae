package io.landfall.bot.mail;

import io.landfall.bot.chat.telegram.UndeliverableException;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.worker.Backoff;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the queue from one thread, and decides after a failure whether the mail waits, all mail waits, or the mail is given up. */
final class SendMails {
    static final Duration IDLE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(SendMails.class);

    /** Between the mails of a mailbox; Microsoft 365 takes 30 a minute. A relay without a login has its own queue. */
    private static final Duration PACE = Duration.ofSeconds(2);

    private static final Duration MAX_WAIT = Duration.ofDays(7);
    private static final int MIN_TRIES = 5;

    /** After so many tries, which take some minutes, a mail is reported and tried less often. */
    private static final int QUICK_TRIES = 12;

    private static final Duration SLOW_RETRY = Duration.ofMinutes(15);
    private static final Duration MAX_SILENT_OUTAGE = Duration.ofMinutes(5);

    /** A mail that passes so soon after a refusal shows that the account was not blocked. */
    private static final Duration SOON = Duration.ofMinutes(1);

    private final Database database;
    private final MailAccount account;
    private final SmtpClient client;
    private final MailFailures failures;
    private final Clock clock;
    private final Map<Long, Instant> refusedAt = new HashMap<>();
    private final Set<String> reached = new HashSet<>();

    /** Mails that were refused just before another one passed. The next refusal is final, unless a pause begins before it. */
    private final Set<Long> refusedAlone = new HashSet<>();

    private Optional<WaitingMail> taken = Optional.empty();
    private Instant notBefore = Instant.MIN;
    private boolean hasStarted;
    private boolean wasAddressRefused;

    SendMails(Database database, MailAccount account, SmtpClient client, MailFailures failures, Clock clock) {
        this.database = database;
        this.account = account;
        this.client = client;
        this.failures = failures;
        this.clock = clock;
    }

    /** Returns how long there will be nothing to do. */
    Duration sendNext() {
        Instant now = clock.instant();
        if (!hasStarted) {
            database.change(transaction -> MailPause.afterStart(transaction, account, now));
            hasStarted = true;
        }
        taken.ifPresent(this::sent); // The database failed after the server had taken it.
        if (now.isBefore(notBefore)) {
            return Duration.between(now, notBefore);
        }
        Optional<WaitingMail> next =
                database.inTransaction(transaction -> WaitingMail.next(transaction, now, wasAddressRefused, reached));
        if (next.isEmpty()) {
            client.disconnect();
            return IDLE;
        }
        WaitingMail mail = next.get();
        notBefore = account.user().isPresent() ? now.plus(PACE) : Instant.MIN;
        try {
            client.send(mail);
            taken = next;
            sent(mail);
        } catch (UndeliverableException e) {
            database.change(transaction -> giveUp(transaction, mail, String.valueOf(e.getMessage())));
        } catch (MessagingException | IOException e) {
            wasAddressRefused = e.getCause() instanceof SMTPAddressFailedException;
            database.change(transaction -> failed(transaction, mail, SmtpFailure.of(e)));
        }
        return Duration.ZERO;
    }

    private void sent(WaitingMail mail) {
        database.change(transaction -> {
            mail.remove(transaction);
            MailFailures.end(transaction, mail.address());
            resume(transaction);
        });
        taken = Optional.empty();
        reached.add(mail.address());
        refusedAt.values().removeIf(clock.instant().minus(SOON)::isAfter);
        refusedAlone.addAll(refusedAt.keySet());
        refusedAlone.remove(mail.number());
        refusedAt.clear();
    }

    private static void resume(Transaction transaction) {
        MailFailures.end(transaction, MailFailures.ALL);
        MailPause.end(transaction);
    }

    private void failed(Transaction transaction, WaitingMail mail, SmtpFailure failure) {
        switch (failure.kind()) {
            case TEMPORARY -> postpone(transaction, mail, failure);
            case ADDRESS -> giveUp(transaction, mail, failure.reason());
            case TOO_LARGE -> {
                LOG.warn("the mail \"{}\" to {} is too large: {}", mail.subject(), mail.address(), failure.reason());
                if (!mail.dropAttachments(transaction, failures.texts())) {
                    failed(transaction, mail, new SmtpFailure(SmtpFailure.Kind.UNCLEAR, failure.reason(), false));
                }
            }
            case UNCLEAR -> {
                if (refusedAlone.remove(mail.number())) {
                    giveUp(transaction, mail, failure.reason());
                } else {
                    refusedAt.put(mail.number(), clock.instant());
                    pause(transaction, mail, failure);
                }
            }
            case LIMIT, SERVER, ACCOUNT -> pause(transaction, mail, failure);
        }
    }

    private void pause(Transaction transaction, WaitingMail mail, SmtpFailure failure) {
        Instant now = clock.instant();
        refusedAlone.clear();
        MailPause pause = MailPause.extend(transaction, failure.kind(), now);
        LOG.warn("mail waits until {}: {}", pause.until(), failure.reason());
        if (failure.kind() == SmtpFailure.Kind.UNCLEAR && mail.attempts() > 0) {
            // Otherwise one refused mail would be reported again after each mail that passes.
            MailFailures.keep(transaction, MailFailures.ALL, failure.reason());
        } else if (failure.kind() != SmtpFailure.Kind.SERVER
                || now.isAfter(pause.since().plus(MAX_SILENT_OUTAGE))) {
            failures.report(transaction, MailFailures.ALL, failure.reason(), now);
        }
        if (failure.isOfAnyMail() || failure.kind() == SmtpFailure.Kind.ACCOUNT) {
            return; // It keeps its place in the queue.
        }
        if (mail.attempts() >= MIN_TRIES && now.isAfter(mail.due().plus(MAX_WAIT))) {
            giveUp(transaction, mail, failure.reason());
        } else {
            mail.countAttempt(transaction, mail.due());
        }
    }

    private void postpone(Transaction transaction, WaitingMail mail, SmtpFailure failure) {
        if (mail.attempts() >= QUICK_TRIES + MAX_WAIT.dividedBy(SLOW_RETRY)) {
            giveUp(transaction, mail, failure.reason());
            return;
        }
        if (mail.attempts() == QUICK_TRIES) {
            failures.report(transaction, mail.address(), failure.reason(), clock.instant());
        }
        LOG.warn("the mail \"{}\" to {} waits: {}", mail.subject(), mail.address(), failure.reason());
        Duration delay = mail.attempts() < QUICK_TRIES ? Backoff.after(mail.attempts() + 1) : SLOW_RETRY;
        mail.countAttempt(transaction, clock.instant().plus(delay));
    }

    private void giveUp(Transaction transaction, WaitingMail mail, String reason) {
        LOG.error("the mail \"{}\" to {} is given up: {}", mail.subject(), mail.address(), reason);
        failures.report(transaction, mail.address(), reason, clock.instant());
        mail.remove(transaction);
        if (!transaction.exists("select 1 from outgoing_mail limit 1")) {
            resume(transaction);
        }
    }
}
