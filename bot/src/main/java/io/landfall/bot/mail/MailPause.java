package io.landfall.bot.mail;

import io.landfall.bot.state.database.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The account's mail waits. The pause is stored until a mail gets through, so that it grows and survives a restart.
 *
 * @param since the first failure for this cause
 * @param until the next attempt
 */
record MailPause(SmtpFailure.Kind cause, Instant since, Instant until) {
    private static final String SINCE = "mail-paused:";
    private static final String UNTIL = "mail-resumes";
    private static final String SERVER = "mail-server:";
    private static final int GROWTH = 3;

    static Optional<MailPause> find(Transaction transaction) {
        return transaction.first(
                "select a.name, a.at as since, b.at as until from moment a, moment b where starts_with(a.name, ?) and b.name = ?",
                row -> new MailPause(
                        SmtpFailure.Kind.valueOf(row.getString("name").substring(SINCE.length())),
                        Transaction.instant(row, "since").orElseThrow(),
                        Transaction.instant(row, "until").orElseThrow()),
                SINCE,
                UNTIL);
    }

    /** Begins a pause, or extends that with the same cause. */
    static MailPause extend(Transaction transaction, SmtpFailure.Kind cause, Instant now) {
        Instant since = find(transaction)
                .filter(pause -> pause.cause() == cause)
                .map(MailPause::since)
                .orElse(now);
        Instant until = now.plus(length(cause, Duration.between(since, now).multipliedBy(GROWTH)));
        end(transaction);
        transaction.update("insert into moment (name, at) values (?, ?), (?, ?)", SINCE + cause, since, UNTIL, until);
        return new MailPause(cause, since, until);
    }

    static void end(Transaction transaction) {
        transaction.update("delete from moment where starts_with(name, ?) or name = ?", SINCE, UNTIL);
    }

    /** Allows an attempt at once if changed settings may have removed the cause. */
    static void afterStart(Transaction transaction, MailAccount account, Instant now) {
        String server = SERVER + account.server().toString().hashCode();
        boolean isAnother = !transaction.exists("select 1 from moment where name = ?", server);
        if (isAnother) {
            transaction.update("delete from moment where starts_with(name, ?)", SERVER);
            transaction.update("insert into moment (name, at) values (?, ?)", server, now);
        }
        if (isAnother || find(transaction).map(MailPause::cause).equals(Optional.of(SmtpFailure.Kind.ACCOUNT))) {
            transaction.update("update moment set at = ? where name = ?", now, UNTIL);
        }
    }

    private static Duration length(SmtpFailure.Kind cause, Duration grown) {
        return switch (cause) {
            case SERVER -> within(grown, Duration.ofSeconds(5), Duration.ofMinutes(5));
            case LIMIT -> within(grown, Duration.ofMinutes(15), Duration.ofHours(1));
            // Yandex blocks a mailbox for a day, and an attempt can extend that.
            case UNCLEAR -> within(grown, Duration.ofMinutes(15), Duration.ofHours(25));
            // Providers block an account after many wrong logins.
            case ACCOUNT -> Duration.ofHours(1);
            case TEMPORARY, ADDRESS, TOO_LARGE -> throw new IllegalArgumentException(cause + " concerns one mail");
        };
    }

    private static Duration within(Duration value, Duration min, Duration max) {
        return value.compareTo(min) < 0 ? min : Collections.min(List.of(value, max));
    }
}
