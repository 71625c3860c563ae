package io.landfall.bot.file.chat;

import io.landfall.bot.database.Database;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.file.FileState;
import io.landfall.bot.file.FileStates;
import io.landfall.bot.outgoing.Chats;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.contract.layout.FileRef;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One message for many files that come together: those after the first ten have none of their own. */
public final class Digests {
    private static final int MOST_MESSAGES = 10;
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    /** Files that go on coming begin a new message after this time. */
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(1);

    private final Database database;
    private final FileStates files;
    private final Datasets datasets;
    private final Chats chats;
    private final OutgoingMessages messages;

    /** Takes its parts. */
    public Digests(Database database, FileStates files, Datasets datasets, Chats chats, OutgoingMessages messages) {
        this.database = database;
        this.files = files;
        this.datasets = datasets;
        this.chats = chats;
        this.messages = messages;
    }

    private record Changed(String key, Instant beganAt, int reports) {}

    /** Decides how a file is shown that was seen for the first time. */
    void begin(Transaction transaction, FileState file, Instant seenAt) {
        transaction.update(
                "insert into first_seen (file_key, seen_at, digest_key) values (?, ?, ?)",
                file.file().key(),
                seenAt,
                file.needsContract() ? Optional.empty() : digest(transaction, file.file(), seenAt));
    }

    private static Optional<String> digest(Transaction transaction, FileRef file, Instant seenAt) {
        int together = transaction
                .first(
                        "select count(*) from first_seen where seen_at >= ?",
                        row -> row.getInt(1),
                        seenAt.minus(TOGETHER))
                .orElse(0);
        if (together < MOST_MESSAGES) {
            return Optional.empty();
        }
        Optional<String> open = transaction.first(
                "select digest_key from digest where began_at >= ? order by began_at desc fetch first 1 rows only",
                row -> row.getString(1),
                seenAt.minus(LONGEST));
        if (open.isEmpty()) {
            transaction.update(
                    "insert into digest (digest_key, began_at, reports, changed) values (?, ?, 0, true)",
                    file.key(),
                    seenAt);
        }
        return open.or(() -> Optional.of(file.key()));
    }

    /** Whether a generation was ever shown. */
    boolean knows(Transaction transaction, FileRef file) {
        return transaction.exists("select 1 from first_seen where file_key = ?", file.key());
    }

    /** Shows a generation where an earlier one was shown. */
    void takeOver(Transaction transaction, FileRef earlier, FileRef file) {
        transaction.update(
                "insert into first_seen values (?, ?, (select digest_key from first_seen where file_key = ?))",
                file.key(),
                Instant.EPOCH,
                earlier.key());
        transaction.update("update first_seen set digest_key = null where file_key = ?", earlier.key());
    }

    /** Notes a change of a file; whether it has no message of its own. */
    boolean change(Transaction transaction, FileRef file) {
        return change(transaction, file, 0);
    }

    /** Counts the report of a file; whether the file is one of many, whose reports are not sent one by one. */
    public boolean addReport(Transaction transaction, FileRef file) {
        if (change(transaction, file, 1)) {
            return true;
        }
        // The first ten of many have messages, but so many reports help as little.
        Optional<Instant> seenAt = transaction
                .first(
                        "select seen_at from first_seen where file_key = ?",
                        row -> Transaction.instant(row, "seen_at"),
                        file.key())
                .flatMap(seen -> seen);
        return seenAt.isPresent()
                && transaction.update(
                                "update digest set changed = true, reports = reports + 1"
                                        + " where began_at >= ? and began_at <= ?",
                                seenAt.get(),
                                seenAt.get().plus(TOGETHER))
                        > 0;
    }

    private static boolean change(Transaction transaction, FileRef file, int reports) {
        return transaction.update(
                        "update digest set changed = true, reports = reports + ? where digest_key ="
                                + " (select digest_key from first_seen where file_key = ?)",
                        reports,
                        file.key())
                > 0;
    }

    /** Shows what has changed; returns when to do it again. */
    public Duration showChanged() {
        database.change(transaction -> transaction
                .query(
                        "select digest_key, began_at, reports from digest where changed",
                        row -> new Changed(
                                row.getString("digest_key"),
                                Transaction.instant(row, "began_at").orElseThrow(),
                                row.getInt("reports")))
                .forEach(digest -> show(transaction, digest)));
        return BETWEEN_CHANGES;
    }

    private void show(Transaction transaction, Changed digest) {
        transaction.update("update digest set changed = false where digest_key = ?", digest.key());
        Map<Long, List<String>> wanted = new TreeMap<>();
        for (String dataset : files.datasets(transaction, digest.key())) {
            for (long chatId : chats.subscribed(transaction, digest.beganAt(), dataset)) {
                wanted.computeIfAbsent(chatId, any -> new ArrayList<>()).add(dataset);
            }
        }
        wanted.forEach((chatId, some) -> messages.put(
                transaction,
                "digest:" + digest.key() + ":" + chatId,
                chatId,
                DigestText.of(
                        files.digest(transaction, digest.key(), some),
                        datasets::title,
                        digest.reports(),
                        messages.texts(transaction, chatId))));
    }
}
