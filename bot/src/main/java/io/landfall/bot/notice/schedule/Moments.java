package io.landfall.bot.notice.schedule;

import io.landfall.bot.state.database.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** When things were done last, by name. */
final class Moments {

    Optional<Instant> find(Transaction transaction, String name) {
        return transaction.first(
                "select at from moment where name = ?",
                row -> Transaction.instant(row, "at").orElseThrow(),
                name);
    }

    void keep(Transaction transaction, String name, Instant at) {
        remove(transaction, name);
        transaction.update("insert into moment (name, at) values (?, ?)", name, at);
    }

    void remove(Transaction transaction, String name) {
        transaction.update("delete from moment where name = ?", name);
    }

    /** Names that begin so. */
    List<String> names(Transaction transaction, String begin) {
        return transaction.query(
                "select name from moment where substring(name from 1 for ?) = ? order by name",
                row -> row.getString("name"),
                begin.length(),
                begin);
    }

    /** What is kept under a name; this moment if nothing was yet. What happened before the first look is not news. */
    Instant first(Transaction transaction, String name, Instant now) {
        Optional<Instant> known = find(transaction, name);
        if (known.isEmpty()) {
            keep(transaction, name, now);
        }
        return known.orElse(now);
    }
}
