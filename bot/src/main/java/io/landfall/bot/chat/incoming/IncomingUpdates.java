package io.landfall.bot.chat.incoming;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.json.Json;
import io.landfall.contract.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * What people sent, each once, until it was answered. An update is the same when its number and its content are the
 * same: Telegram may begin again with smaller numbers.
 */
final class IncomingUpdates {
    private static final Duration KEPT = Duration.ofDays(30);

    private final Clock clock;

    IncomingUpdates(Clock clock) {
        this.clock = clock;
    }

    /** A stored update with the key that all that follows from it is named after. */
    record Stored(String key, Incoming incoming) {}

    /** Keeps an update unless it is known. An edit that leaves the file as it was, such as a new caption, gets no answer. */
    void keep(Transaction transaction, Incoming incoming, boolean isEdit) {
        String key = incoming.updateId() + "-" + digest(Json.bytes(incoming));
        if (!transaction.exists("select 1 from incoming_update where update_key = ?", key)) {
            boolean repeats = isEdit && incoming instanceof Incoming.TextMessage edit && hasSameFile(transaction, edit);
            byte[] body = Json.bytes(repeats ? new Incoming.Other(incoming.updateId()) : incoming);
            transaction.update(
                    "insert into incoming_update (update_key, received_at, body) values (?, ?, ?)",
                    key,
                    clock.instant(),
                    new String(body, StandardCharsets.UTF_8));
        }
    }

    private static boolean hasSameFile(Transaction transaction, Incoming.TextMessage edit) {
        // Searched as text, since PostgreSQL's JSON functions refuse a message with a NUL character.
        List<Incoming> newestFirst = transaction.query(
                "select body from incoming_update where body ~ ? order by seq desc",
                row -> Json.read(row.getString("body"), Incoming.class),
                "\"messageId\":" + edit.messageId() + "[,}]");
        for (Incoming earlier : newestFirst) {
            if (earlier instanceof Incoming.TextMessage said && said.chatId() == edit.chatId()) {
                Optional<String> file = said.document().flatMap(Incoming.Document::uniqueId);
                return file.isPresent() && file.equals(edit.document().flatMap(Incoming.Document::uniqueId));
            }
        }
        return false;
    }

    /** The oldest update that was not answered. */
    Optional<Stored> next(Transaction transaction) {
        List<Stored> oldest = transaction.query(
                "select update_key, body from incoming_update where processed_at is null order by seq"
                        + " fetch first 1 rows only",
                row -> new Stored(row.getString("update_key"), Json.read(row.getString("body"), Incoming.class)));
        return oldest.stream().findFirst();
    }

    /** Writes down that an update was answered, or why it can't be. */
    void done(Transaction transaction, String key, Optional<String> problem) {
        transaction.update(
                "update incoming_update set processed_at = ?, problem = ? where update_key = ?",
                clock.instant(),
                problem,
                key);
    }

    /** Forgets what was answered long ago. */
    void forgetOld(Transaction transaction) {
        transaction.update(
                "delete from incoming_update where processed_at < ?",
                clock.instant().minus(KEPT));
    }

    private static String digest(byte[] body) {
        return HexFormat.of().formatHex(Sha256.newDigest().digest(body), 0, 6);
    }
}
