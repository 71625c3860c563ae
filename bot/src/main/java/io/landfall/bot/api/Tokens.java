package io.landfall.bot.api;

import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.SecretCode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Keeps the hashes of tokens. A token works only while its maker may do the same. */
public final class Tokens {
    /** Lets people and scanners recognise one, and keeps a dash from its start. */
    private static final String PREFIX = "lf_";

    private final Persons persons;
    private final boolean hasLogins;
    private final Clock clock;

    /** Tokens that were made without a login don't work while the page has logins. */
    public Tokens(Persons persons, boolean hasLogins, Clock clock) {
        this.persons = persons;
        this.hasLogins = hasLogins;
        this.clock = clock;
    }

    /** Returns the token, which is not kept; empty if the person has one of this name. */
    public Optional<SecretCode> make(Transaction transaction, String dataset, Role role, String name, long maker) {
        SecretCode code = new SecretCode(PREFIX + SecretCode.random().text());
        int made = transaction.update(
                "insert into api_token values (?, ?, ?, ?, ?, ?, ?) on conflict do nothing",
                UUID.randomUUID().toString(),
                code.sha256(),
                dataset,
                role.name(),
                name,
                maker,
                clock.instant());
        return made == 0 ? Optional.empty() : Optional.of(code);
    }

    /** Finds a token, and notes the time. */
    Optional<Token> use(Transaction transaction, SecretCode code) {
        Optional<Token> token =
                working(transaction, "code_sha256", code.sha256()).stream().findFirst();
        token.ifPresent(found ->
                transaction.update("update api_token set used_at = ? where token_id = ?", clock.instant(), found.id()));
        return token;
    }

    /** An admin has all of a dataset, others their own. */
    List<Token> of(Transaction transaction, String dataset, Person person) {
        return working(transaction, "dataset", dataset).stream()
                .filter(token -> person.role() == Role.ADMIN || token.maker().id() == person.id())
                .toList();
    }

    void revoke(Transaction transaction, Token token) {
        transaction.update("delete from api_token where token_id = ?", token.id());
    }

    private List<Token> working(Transaction transaction, String column, String value) {
        return transaction
                .query(
                        "select * from api_token where " + column + " = ? order by made_at, name",
                        row -> read(transaction, row),
                        value)
                .stream()
                .flatMap(Optional::stream)
                .filter(token -> token.maker().may(token.role(), Optional.of(token.dataset())))
                .toList();
    }

    private Optional<Token> read(Transaction transaction, ResultSet row) throws SQLException {
        long id = row.getLong("made_by");
        Optional<Person> maker = id == Visitors.EVERYBODY.id() && !hasLogins
                ? Optional.of(Visitors.EVERYBODY)
                : persons.find(transaction, id);
        if (maker.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Token(
                row.getString("token_id"),
                row.getString("dataset"),
                Role.valueOf(row.getString("role")),
                row.getString("name"),
                maker.get(),
                Transaction.instant(row, "made_at").orElseThrow(),
                Transaction.instant(row, "used_at")));
    }
}
