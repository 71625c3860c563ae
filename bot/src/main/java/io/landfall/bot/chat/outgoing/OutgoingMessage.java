package io.landfall.bot.chat.outgoing;

import java.util.Optional;

/**
 * A message that waits to be sent or changed.
 *
 * @param key the same for the same message, however often it is wanted
 * @param chatId where it goes
 * @param content newest wanted content
 * @param replyTo key of the message that it answers
 * @param version grows with each change of the content
 * @param messageId Telegram's number once it was sent
 * @param attempts failures in a row
 * @param topic where it goes in a forum; empty for the general one
 */
public record OutgoingMessage(
        String key,
        long chatId,
        Content content,
        Optional<String> replyTo,
        int version,
        Optional<Integer> messageId,
        int attempts,
        Optional<Integer> topic) {
    /** Whether it has documents, which may take long. */
    public boolean isUpload() {
        return content instanceof Content.Report || content instanceof Content.Table;
    }
}
