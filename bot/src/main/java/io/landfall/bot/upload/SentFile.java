package io.landfall.bot.upload;

import io.landfall.bot.state.database.Transaction;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A file that was sent in a chat and is not in the inbox yet.
 *
 * @param path below its folder; external text
 * @param folder its dataset, or an empty text for a new one; absent until a person has chosen
 * @param sender for whom its account stands in that dataset
 */
record SentFile(
        long number,
        String key,
        long userId,
        long chatId,
        String messageKey,
        String fileId,
        String path,
        Optional<String> folder,
        Optional<String> sender) {

    /** The files that share a message, in their order. */
    static List<SentFile> ofMessage(Transaction transaction, String messageKey) {
        return transaction.query(
                "select * from sent_file where message_key = ? order by seq", SentFile::read, messageKey);
    }

    static SentFile read(ResultSet row) throws SQLException {
        return new SentFile(
                row.getLong("seq"),
                row.getString("update_key"),
                row.getLong("user_id"),
                row.getLong("chat_id"),
                row.getString("message_key"),
                row.getString("file_id"),
                row.getString("name"),
                Transaction.text(row, "folder"),
                Transaction.text(row, "sender"));
    }

    /** A path below the inbox. */
    static String place(String folder, String path) {
        return folder.isEmpty() ? path : folder + "/" + path;
    }

    boolean isUndecided() {
        return folder.isEmpty();
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
