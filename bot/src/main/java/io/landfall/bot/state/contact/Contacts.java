package io.landfall.bot.state.contact;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.SecretCode;
import io.landfall.contract.text.UntrustedText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The contacts of senders, by dataset and name. They are no part of a contract, whose versions are kept forever. */
public final class Contacts {
    /** For so long an invitation can be accepted. */
    public static final Duration INVITED = Duration.ofDays(7);

    private static final int MAX_NAME_LENGTH = 100;

    private Contacts() {}

    /** A sender's contact; an empty one if nothing was set. */
    public static Contact of(Transaction transaction, String dataset, String sender) {
        return transaction
                .first("select * from contact where dataset = ? and sender = ?", Contacts::read, dataset, sender)
                .orElse(new Contact(dataset, sender, "", Optional.empty(), "", "", false, false));
    }

    /** Those that were set in a dataset, by sender. */
    public static Map<String, Contact> of(Transaction transaction, String dataset) {
        return transaction.query("select * from contact where dataset = ?", Contacts::read, dataset).stream()
                .collect(Collectors.toMap(Contact::sender, contact -> contact));
    }

    /** The senders that a Telegram account stands for, at most one in each dataset. */
    public static List<Contact> ofAccount(Transaction transaction, long userId) {
        return transaction.query(
                "select * from contact where telegram = ? and" + Datasets.NOT_DELETED + "order by dataset",
                Contacts::read,
                userId);
    }

    /** Those who get reminders. */
    public static List<Contact> reminded(Transaction transaction) {
        return transaction.query(
                "select * from contact where reminders and" + Datasets.NOT_DELETED + "order by dataset, sender",
                Contacts::read);
    }

    /** The senders of a dataset whose receipts were on at a time, and still are. */
    public static List<String> withReceipts(Transaction transaction, String dataset, Instant at) {
        return transaction.query(
                "select sender from contact where dataset = ? and receipts_since <= ? and" + Datasets.NOT_DELETED,
                row -> row.getString(1),
                dataset,
                at);
    }

    /** Saves all but the Telegram account. */
    public static void save(Transaction transaction, Contact contact, Instant now) {
        add(transaction, contact);
        transaction.update(
                "update contact set email = ?, language = ?, reminders = ?, receipts_since = case when ? then coalesce(receipts_since, ?) end where dataset = ? and sender = ?",
                contact.email(),
                contact.language(),
                contact.reminders(),
                contact.receipts(),
                now,
                contact.dataset(),
                contact.sender());
    }

    /** Makes an invitation in place of any earlier one, and turns receipts on: they are the only answer to a file in a chat. */
    public static SecretCode invite(Transaction transaction, Contact contact, Instant now) {
        SecretCode code = SecretCode.random();
        add(transaction, contact);
        transaction.update(
                "update contact set invitation_sha256 = ?, invited_at = ?, receipts_since = coalesce(receipts_since, ?) where dataset = ? and sender = ?",
                code.sha256(),
                now,
                now,
                contact.dataset(),
                contact.sender());
        return code;
    }

    /** Uses up an invitation. The account stops standing for any other sender of that dataset. */
    public static Optional<Contact> accept(
            Transaction transaction, SecretCode code, long userId, String name, Instant now) {
        return transaction
                .first(
                        "select * from contact where invitation_sha256 = ? and invited_at > ? and"
                                + Datasets.NOT_DELETED,
                        Contacts::read,
                        code.sha256(),
                        now.minus(INVITED))
                .flatMap(invited -> {
                    transaction.update(
                            "update contact set telegram = null, telegram_name = '' where dataset = ? and telegram = ?",
                            invited.dataset(),
                            userId);
                    return transaction.first(
                            "update contact set telegram = ?, telegram_name = ?, invitation_sha256 = null where invitation_sha256 = ? returning *",
                            Contacts::read,
                            userId,
                            UntrustedText.line(name, MAX_NAME_LENGTH),
                            code.sha256());
                });
    }

    /** Removes the Telegram account and any open invitation. */
    public static void disconnect(Transaction transaction, Contact contact) {
        transaction.update(
                "update contact set telegram = null, telegram_name = '', invitation_sha256 = null where dataset = ? and sender = ?",
                contact.dataset(),
                contact.sender());
    }

    /** Follows renamed senders, and forgets those that a contract no longer names, so that a later one of the same name inherits nothing. */
    public static void forgetOthers(Transaction transaction, DatasetContract contract) {
        for (String table : List.of("contact", "sender_link")) {
            for (Sender sender : contract.senders().all()) {
                for (String former : sender.allNames()) {
                    if (!former.equals(sender.name())) {
                        transaction.update(
                                "update " + table
                                        + " old set sender = ? where dataset = ? and sender = ? and not exists (select 1 from "
                                        + table + " where dataset = old.dataset and sender = ?)",
                                sender.name(),
                                contract.dataset(),
                                former,
                                sender.name());
                    }
                }
            }
            transaction.update(
                    "delete from " + table + " where dataset = ? and sender <> all(?)",
                    contract.dataset(),
                    contract.senders().names().toArray(String[]::new));
        }
    }

    private static void add(Transaction transaction, Contact contact) {
        transaction.update(
                "insert into contact (dataset, sender) values (?, ?) on conflict do nothing",
                contact.dataset(),
                contact.sender());
    }

    private static Contact read(ResultSet row) throws SQLException {
        return new Contact(
                row.getString("dataset"),
                row.getString("sender"),
                row.getString("email"),
                Optional.ofNullable(row.getObject("telegram", Long.class)),
                row.getString("telegram_name"),
                row.getString("language"),
                Transaction.instant(row, "receipts_since").isPresent(),
                row.getBoolean("reminders"));
    }
}
