package io.landfall.bot.page.account;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The people who log in with a name and a password. Names differ by more than their case. */
final class Accounts {
    private static final Pattern NAME = Pattern.compile("(?=.*\\p{L})[\\p{L}\\p{M}\\p{N} .@_+'-]{1,60}");

    private final Persons persons;

    Accounts(Persons persons) {
        this.persons = persons;
    }

    record Account(long id, String hash) {}

    /** A name as it is kept, whichever keyboard it was typed on. */
    static String tidy(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC).strip().replaceAll("\\s+", " ");
    }

    static String key(String name) {
        return tidy(name).toLowerCase(Locale.ROOT);
    }

    static boolean isName(String name) {
        return NAME.matcher(tidy(name)).matches();
    }

    Optional<Account> named(Transaction transaction, String name) {
        return transaction.first(
                "select user_id, password_hash from account where name_key = ?",
                row -> new Account(row.getLong(1), row.getString(2)),
                key(name));
    }

    boolean hasAdmin(Transaction transaction) {
        return transaction.exists("select 1 from account join person using (user_id) where role = 'ADMIN'");
    }

    /** Lets in the person whom a link invites, under a name that is free. */
    Person create(Transaction transaction, AccountLinks.Link link, String name, String hash) {
        long id = transaction
                .first(
                        "insert into account values (nextval('account_id'), ?, ?) returning user_id",
                        row -> row.getLong(1),
                        key(name),
                        hash)
                .orElseThrow();
        Person person = new Person(id, tidy(name), link.role(), link.datasets());
        persons.letIn(transaction, person);
        return person;
    }

    /** Also ends the person's logins and links, which someone else may have. */
    void changePassword(Transaction transaction, long id, String hash) {
        transaction.update("update account set password_hash = ? where user_id = ?", hash, id);
        transaction.update("delete from web_login where user_id = ?", id);
        transaction.update("delete from account_link where user_id = ?", id);
    }
}
