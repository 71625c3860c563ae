package io.landfall.bot.page.account;

import io.javalin.http.Context;
import io.landfall.bot.text.Texts;
import io.landfall.contract.text.SecretCode;
import java.text.Normalizer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;

/**
 * Hashes and checks passwords with Argon2id, and limits wrong tries. It does one at a time: each takes much memory, and tries
 * that run side by side would pass the limit.
 */
final class Passwords {
    static final int MIN_LENGTH = 10;
    static final Duration WINDOW = Duration.ofMinutes(15);

    private static final int MAX_LENGTH = 200;
    private static final int MIN_DIFFERENT_CHARACTERS = 5;
    private static final int MAX_TRIES_OF_NAME = 5;
    private static final int MAX_TRIES_OF_CLIENT = 30;
    private static final int MAX_WAITING = 16;
    private static final int MEMORY_KIB = 19 * 1024;

    private final Argon2PasswordEncoder argon2 = new Argon2PasswordEncoder(16, 32, 1, MEMORY_KIB, 2);
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final List<WrongTry> wrong = new ArrayList<>();
    private final Clock clock;

    Passwords(Clock clock) {
        this.clock = clock;
    }

    enum Verdict {
        RIGHT,
        WRONG,
        TOO_MANY
    }

    /** Has the hash of the name, which may be very long, or a password in the wrong field. */
    private record WrongTry(String name, String client, Instant at) {}

    /** Why a new password is refused. */
    static Optional<String> problem(String password, String again, String name, Texts texts) {
        int length = password.codePointCount(0, password.length());
        if (length < MIN_LENGTH || length > MAX_LENGTH) {
            return Optional.of(texts.get("account.length", MIN_LENGTH, MAX_LENGTH));
        }
        if (password.codePoints().distinct().count() < MIN_DIFFERENT_CHARACTERS
                || password.matches("\\d+")
                || Accounts.key(password).equals(Accounts.key(name))) {
            return Optional.of(texts.get("account.weak"));
        }
        return password.equals(again) ? Optional.empty() : Optional.of(texts.get("account.differ"));
    }

    synchronized String hash(String password) {
        return argon2.encode(Normalizer.normalize(password, Normalizer.Form.NFKC));
    }

    /** A name without an account gets the same answers in the same time. */
    Verdict check(Context context, String name, String password, Optional<Accounts.Account> account) {
        if (!waiting.tryAcquire()) {
            return Verdict.TOO_MANY;
        }
        try {
            return checkInTurn(new WrongTry(hidden(name), client(context), clock.instant()), password, account);
        } finally {
            waiting.release();
        }
    }

    private synchronized Verdict checkInTurn(WrongTry attempt, String password, Optional<Accounts.Account> account) {
        wrong.removeIf(old -> !old.at().plus(WINDOW).isAfter(attempt.at()));
        if (wrong.stream().filter(old -> old.name().equals(attempt.name())).count() >= MAX_TRIES_OF_NAME
                || wrong.stream()
                                .filter(old -> old.client().equals(attempt.client()))
                                .count()
                        >= MAX_TRIES_OF_CLIENT) {
            return Verdict.TOO_MANY;
        }
        if (account.isEmpty()) {
            hash(password);
        } else if (argon2.matches(
                Normalizer.normalize(password, Normalizer.Form.NFKC),
                account.get().hash())) {
            wrong.removeIf(old -> old.name().equals(attempt.name()));
            return Verdict.RIGHT;
        }
        wrong.add(attempt);
        return Verdict.WRONG;
    }

    /** Lets a person try again who has chosen a new password. */
    synchronized void forgetTries(String name) {
        String hidden = hidden(name);
        wrong.removeIf(old -> old.name().equals(hidden));
    }

    private static String hidden(String name) {
        return new SecretCode(Accounts.key(name)).sha256();
    }

    /** A proxy on this machine or in a private network is believed about the address that it added last. */
    private static String client(Context context) {
        String forwarded = context.header("X-Forwarded-For");
        boolean isNear = context.ip().matches("(127|10|192\\.168|172\\.(1[6-9]|2\\d|3[01]))\\..*|\\[?[0:]+:1]?");
        return forwarded != null && isNear ? hidden(forwarded.substring(forwarded.lastIndexOf(',') + 1)) : context.ip();
    }
}
