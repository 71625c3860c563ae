package io.landfall.contract.message;

import io.landfall.contract.json.Json;

/** The reason of a row in a quarantine part. */
public final class StoredReason {
    private StoredReason() {}

    /**
     * Reads it from the row's columns.
     *
     * @param reason the English text
     * @param coded the message in JSON; empty for a part of 1.0, which lacks the column
     */
    public static Message read(String reason, String coded) {
        if (coded.isEmpty()) {
            return Message.uncodedFaults(reason);
        }
        Message message = Json.read(coded, Message.class);
        return Message.isKnown(message) ? message : Message.text(reason);
    }
}
