package io.landfall.bot.state.database;

import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A message in a table: its English text in one column, and its JSON in the column {@code coded}. */
public final class MessageColumns {
    private MessageColumns() {}

    /** The value for the column {@code coded}. */
    public static String coded(Message message) {
        return Json.text(message);
    }

    /** Reads the message of a row; either column may be null. */
    public static Message read(ResultSet row, String textColumn) throws SQLException {
        return Transaction.text(row, "coded")
                .map(json -> Json.read(json, Message.class))
                .orElse(Message.NONE)
                .beside(Transaction.text(row, textColumn).orElse(""));
    }
}
