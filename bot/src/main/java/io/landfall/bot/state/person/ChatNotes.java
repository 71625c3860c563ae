package io.landfall.bot.state.person;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * What the chat remembers from one update to the next, as JSON of one type. Notes share the table of unconfirmed commands, so that
 * release 1.3 can still open the database. Their keys have a prefix, and they never begin like a command.
 */
public final class ChatNotes<T> {
    private final String prefix;
    private final Class<T> type;

    /** The kind and a key together have at most 63 characters. */
    public ChatNotes(String kind, Class<T> type) {
        this.prefix = kind + ":";
        this.type = type;
    }

    /** Adds or replaces a note. */
    public void put(Transaction transaction, String key, long userId, T note) {
        transaction.update(
                "insert into unconfirmed (update_key, user_id, command) values (?, ?, ?)"
                        + " on conflict (update_key) do update set user_id = excluded.user_id, command = excluded.command",
                prefix + key,
                userId,
                Json.text(note));
    }

    public Optional<T> find(Transaction transaction, String key) {
        return where(transaction, "update_key = ?", prefix + key).stream().findFirst();
    }

    public List<T> all(Transaction transaction) {
        return where(transaction, "starts_with(update_key, ?)", prefix);
    }

    public List<T> ofPerson(Transaction transaction, long userId) {
        return where(transaction, "starts_with(update_key, ?) and user_id = ?", prefix, userId);
    }

    public void remove(Transaction transaction, String key) {
        transaction.update("delete from unconfirmed where update_key = ?", prefix + key);
    }

    private List<T> where(Transaction transaction, String condition, Object... arguments) {
        return transaction.query(
                "select command from unconfirmed where " + condition,
                row -> Json.read(row.getString(1), type),
                arguments);
    }
}
