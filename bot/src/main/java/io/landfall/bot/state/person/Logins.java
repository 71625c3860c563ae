package io.landfall.bot.state.person;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.text.SecretCode;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The browsers that are logged in, and the links of the chat that log one in. Only the hashes of their codes are kept. */
public final class Logins {
    /** How long a link of the chat can be used. */
    public static final Duration LINK = Duration.ofMinutes(10);

    /** How long a browser stays logged in. */
    public static final Duration SESSION = Duration.ofDays(30);

    private final Persons persons;
    private final Clock clock;

    public Logins(Persons persons, Clock clock) {
        this.persons = persons;
        this.clock = clock;
    }

    /** A browser that is logged in; its id is the hash of its code, and its name may be empty. */
    public record Login(String id, String browser, Instant since) {}

    /** Returns the code of a new link. */
    public SecretCode link(Transaction transaction, long personId) {
        return keep(transaction, personId, true, "");
    }

    /** Uses a link up, and returns whose it was. */
    public Optional<Person> useLink(Transaction transaction, SecretCode code) {
        Optional<Person> person = find(transaction, code, true);
        person.ifPresent(owner -> end(transaction, owner.id(), code.sha256()));
        return person;
    }

    /** Returns the code for the cookie of a browser. */
    public SecretCode begin(Transaction transaction, long personId, String browser) {
        return keep(transaction, personId, false, browser);
    }

    /** Who is logged in with a cookie. */
    public Optional<Person> person(Transaction transaction, SecretCode code) {
        return find(transaction, code, false);
    }

    /** The logins of a person, the newest first. */
    public List<Login> of(Transaction transaction, long personId) {
        return transaction.query(
                "select code_sha256, browser, ends_at from web_login where user_id = ? and not is_link and ends_at >= ? order by ends_at desc",
                row -> new Login(
                        row.getString(1),
                        row.getString(2),
                        Transaction.instant(row, "ends_at").orElseThrow().minus(SESSION)),
                personId,
                clock.instant());
    }

    /** Ends a login, if it is that person's. */
    public void end(Transaction transaction, long personId, String loginId) {
        transaction.update("delete from web_login where user_id = ? and code_sha256 = ?", personId, loginId);
    }

    public void endAll(Transaction transaction, long personId) {
        transaction.update("delete from web_login where user_id = ?", personId);
    }

    private SecretCode keep(Transaction transaction, long personId, boolean isLink, String browser) {
        SecretCode code = SecretCode.random();
        transaction.update("delete from web_login where ends_at < ?", clock.instant());
        transaction.update(
                "insert into web_login (code_sha256, user_id, ends_at, is_link, browser) values (?, ?, ?, ?, ?)",
                code.sha256(),
                personId,
                clock.instant().plus(isLink ? LINK : SESSION),
                isLink,
                browser);
        return code;
    }

    private Optional<Person> find(Transaction transaction, SecretCode code, boolean isLink) {
        return transaction
                .first(
                        "select user_id from web_login where code_sha256 = ? and ends_at >= ? and is_link = ?",
                        row -> row.getLong(1),
                        code.sha256(),
                        clock.instant(),
                        isLink)
                .flatMap(id -> persons.find(transaction, id));
    }
}
