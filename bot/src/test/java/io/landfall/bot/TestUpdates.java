package io.landfall.bot;

/** Updates as Telegram writes them. */
final class TestUpdates {
    private TestUpdates() {}

    /** A message of the person on the allow-list. */
    static String message(int updateId, String members) {
        return """
                {"update_id": %d, "message": {"message_id": %d, "date": 1, %s,
                  "chat": {"id": 1001, "type": "private"}, "from": {"id": 1001, "is_bot": false, "first_name": "A"}}}""".formatted(updateId, updateId + 1000, members);
    }

    /** A text of anybody, in a private chat. */
    static String text(int updateId, long user, String text) {
        return message(updateId, "\"text\": \"" + text + "\"").replace("1001,", user + ",");
    }

    /** A file of anybody, in a private chat. */
    static String document(int updateId, long user, String name) {
        return message(updateId, "\"document\": {\"file_id\": \"f\", \"file_name\": \"" + name + "\"}")
                .replace("1001,", user + ",");
    }

    /** Anybody presses a button. */
    static String press(int updateId, long user, int messageId, String action) {
        return press(updateId, messageId, action).replace("1001,", user + ",");
    }

    /** The same person presses a button. */
    static String press(int updateId, int messageId, String action) {
        return """
                {"update_id": %d, "callback_query": {"id": "c%d", "data": "%s", "chat_instance": "x",
                  "from": {"id": 1001, "is_bot": false, "first_name": "A"},
                  "message": {"message_id": %d, "date": 1, "text": "x", "chat": {"id": 1001, "type": "private"}}}}""".formatted(updateId, updateId, action, messageId);
    }
}
