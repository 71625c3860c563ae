package io.landfall.bot.state.person;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.SecretCode;
import io.landfall.contract.text.UntrustedText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The people who may use Landfall, and invitations for others. */
public final class Persons {
    /** How long an invitation can be used. */
    public static final Duration INVITED = Duration.ofDays(7);

    private static final int LONGEST_NAME = 100;

    private final Set<Long> firstAdmins;
    private final Clock clock;

    /**
     * Knows people.
     *
     * @param firstAdmins ids of those who are admins by the settings
     */
    public Persons(Set<Long> firstAdmins, Clock clock) {
        this.firstAdmins = Set.copyOf(firstAdmins);
        this.clock = clock;
    }

    /** Someone who may use Landfall. */
    public Optional<Person> find(Transaction transaction, long id) {
        return firstAdmins.contains(id)
                ? Optional.of(new Person(id, "", Role.ADMIN, List.of()))
                : transaction.first(
                        "select user_id, name, role, datasets from person where user_id = ?", Persons::read, id);
    }

    /** Those who are admins by the settings. */
    public List<Person> bySettings() {
        return firstAdmins.stream()
                .sorted()
                .map(id -> new Person(id, "", Role.ADMIN, List.of()))
                .toList();
    }

    /** All who were let in, by name. */
    public List<Person> letIn(Transaction transaction) {
        return transaction.query(
                "select user_id, name, role, datasets from person order by name, user_id", Persons::read);
    }

    /** Ids of the admins who have a chat. */
    public List<Long> admins(Transaction transaction) {
        List<Long> admins = new ArrayList<>(firstAdmins);
        letIn(transaction).stream()
                .filter(person -> person.role() == Role.ADMIN && !person.hasPassword())
                .map(Person::id)
                .forEach(admins::add);
        return admins;
    }

    /** Lets someone in, or changes what the person may do. */
    public void letIn(Transaction transaction, Person person) {
        revoke(transaction, person.id());
        transaction.update(
                "delete from api_token where made_by = ? and not ((? or role = 'VIEWER') and (? or dataset = any(?)))",
                person.id(),
                person.may(Role.SENDER, Optional.empty()),
                person.seesAll(),
                person.datasets().toArray(String[]::new));
        transaction.update(
                "insert into person (user_id, name, role, datasets) values (?, ?, ?, ?)",
                person.id(),
                UntrustedText.line(person.name(), LONGEST_NAME),
                person.role().name(),
                String.join(",", person.datasets()));
    }

    /** Lets someone out, who gets no more messages then; false if the person was not let in. */
    public boolean remove(Transaction transaction, long id) {
        for (String table : List.of("web_login", "account", "account_link")) {
            transaction.update("delete from " + table + " where user_id = ?", id);
        }
        transaction.update("delete from api_token where made_by = ?", id);
        return revoke(transaction, id);
    }

    /** Ends what a person has by the present role, such as the links that an admin gave out. */
    private static boolean revoke(Transaction transaction, long id) {
        transaction.update("delete from account_link where made_by = ?", id);
        transaction.update("delete from invitation where made_by = ?", id);
        transaction.update("delete from subscription where chat_id = ?", id);
        return transaction.update("delete from person where user_id = ?", id) > 0;
    }

    /** Notes the name of someone who asks to be let in. */
    public void request(Transaction transaction, long id, String name) {
        transaction.update("delete from access_request where user_id = ?", id);
        transaction.update(
                "insert into access_request (user_id, name) values (?, ?)", id, UntrustedText.line(name, LONGEST_NAME));
    }

    /** The name of someone who asked to be let in; may be empty. */
    public String requestedName(Transaction transaction, long id) {
        return transaction
                .first("select name from access_request where user_id = ?", row -> row.getString(1), id)
                .orElse("");
    }

    /** Makes an invitation. Returns its code, which is not kept. */
    public String invite(Transaction transaction, Role role, List<String> datasets, Person admin) {
        SecretCode code = SecretCode.random();
        transaction.update(
                "delete from invitation where made_at < ?", clock.instant().minus(INVITED));
        transaction.update(
                "insert into invitation (code_sha256, role, datasets, made_at, made_by) values (?, ?, ?, ?, ?)",
                code.sha256(),
                role.name(),
                String.join(",", datasets),
                clock.instant(),
                admin.id());
        return code.text();
    }

    /** Lets in who has an invitation, which is used up by that. */
    public Optional<Person> accept(Transaction transaction, String code, long id, String name) {
        String hash = new SecretCode(code).sha256();
        Optional<Person> invited = transaction.first(
                "select role, datasets from invitation where code_sha256 = ? and made_at >= ?",
                row -> new Person(id, name, Role.valueOf(row.getString("role")), datasets(row)),
                hash,
                clock.instant().minus(INVITED));
        if (invited.isPresent()) {
            transaction.update("delete from invitation where code_sha256 = ?", hash);
            letIn(transaction, invited.get());
        }
        return invited;
    }

    private static Person read(ResultSet row) throws SQLException {
        return new Person(
                row.getLong("user_id"), row.getString("name"), Role.valueOf(row.getString("role")), datasets(row));
    }

    /** Reads the column {@code datasets}. */
    public static List<String> datasets(ResultSet row) throws SQLException {
        String names = row.getString("datasets");
        return names.isEmpty() ? List.of() : List.of(names.split(","));
    }
}
