package io.landfall.bot.page.account;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.SecretCode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Links with which one chooses a password, once: invitations, and those for people who forgot theirs. */
public final class AccountLinks {
    /** What a link's code follows. */
    static final String PATH = "/login/join/";

    /** How long a link for a new password can be used, and one of the command line. */
    static final Duration SHORT_LIFE = Duration.ofDays(1);

    /** In place of the admin who made a link. */
    static final long COMMAND_LINE = 0;

    /** In place of the admin who made a link: a start printed it, and it ends with the first admin. */
    static final long FIRST_START = -1;

    private final Clock clock;

    AccountLinks(Clock clock) {
        this.clock = clock;
    }

    /**
     * A link that was not used yet.
     *
     * @param id the hash of its code
     * @param personId whose password it sets; empty for an invitation, which gives the role and the datasets
     */
    public record Link(String id, Optional<Long> personId, Role role, List<String> datasets, Instant endsAt) {}

    SecretCode invite(Transaction transaction, Role role, List<String> datasets, Person admin) {
        SecretCode code = SecretCode.random();
        add(
                transaction,
                new Link(
                        code.sha256(),
                        Optional.empty(),
                        role,
                        datasets,
                        clock.instant().plus(Persons.INVITED)),
                admin.id());
        return code;
    }

    SecretCode forNewPassword(Transaction transaction, Person person, Person admin) {
        SecretCode code = SecretCode.random();
        add(
                transaction,
                new Link(
                        code.sha256(),
                        Optional.of(person.id()),
                        person.role(),
                        person.datasets(),
                        clock.instant().plus(SHORT_LIFE)),
                admin.id());
        return code;
    }

    /** A person has one link for a new password at most. */
    void add(Transaction transaction, Link link, long madeBy) {
        transaction.update(
                "delete from account_link where ends_at < ? or user_id = ?", clock.instant(), link.personId());
        transaction.update(
                "insert into account_link values (?, ?, ?, ?, ?, ?) on conflict do nothing",
                link.id(),
                link.personId(),
                link.role().name(),
                String.join(",", link.datasets()),
                link.endsAt(),
                madeBy);
    }

    Optional<Link> find(Transaction transaction, SecretCode code) {
        return transaction.first(
                "select * from account_link where code_sha256 = ? and ends_at >= ?",
                AccountLinks::read,
                code.sha256(),
                clock.instant());
    }

    List<Link> invitations(Transaction transaction) {
        return transaction.query(
                "select * from account_link where user_id is null and ends_at >= ? order by ends_at desc",
                AccountLinks::read,
                clock.instant());
    }

    void remove(Transaction transaction, String id) {
        transaction.update("delete from account_link where code_sha256 = ?", id);
    }

    void useUp(Transaction transaction, Link link) {
        remove(transaction, link.id());
        if (link.role() == Role.ADMIN) {
            transaction.update("delete from account_link where made_by = ?", FIRST_START);
        }
    }

    private static Link read(ResultSet row) throws SQLException {
        return new Link(
                row.getString("code_sha256"),
                Optional.ofNullable(row.getObject("user_id", Long.class)),
                Role.valueOf(row.getString("role")),
                Persons.datasets(row),
                Transaction.instant(row, "ends_at").orElseThrow());
    }
}
