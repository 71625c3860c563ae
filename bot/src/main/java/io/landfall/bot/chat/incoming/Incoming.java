package io.landfall.bot.chat.incoming;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.Optional;

/** The part of an update that the bot uses; nothing else is stored. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Incoming.TextMessage.class, name = "text"),
    @JsonSubTypes.Type(value = Incoming.PressedButton.class, name = "button"),
    @JsonSubTypes.Type(value = Incoming.Membership.class, name = "membership"),
    @JsonSubTypes.Type(value = Incoming.Moved.class, name = "moved"),
    @JsonSubTypes.Type(value = Incoming.Other.class, name = "other")
})
public sealed interface Incoming {
    int updateId();

    /**
     * A message of text, or with a file.
     *
     * @param date when, seconds since 1970
     * @param text the message's text, or the name of its file; empty for a photo, video or voice message; external text
     * @param otherAuthor why the sender is not the author; empty if the sender is
     * @param userName what the sender is called; external text
     * @param language the tag of the sender's language
     * @param topic where it was written in a forum; 0 for the general one
     */
    record TextMessage(
            int updateId,
            int date,
            long userId,
            long chatId,
            int messageId,
            String text,
            Optional<OtherAuthor> otherAuthor,
            Optional<String> userName,
            Optional<String> language,
            Optional<Document> document,
            Optional<Integer> topic)
            implements Incoming {
        /** Whether the sender wrote a command. The name of a file never is one. */
        public boolean looksLikeCommand() {
            return document.isEmpty() && text.stripLeading().startsWith("/");
        }
    }

    /**
     * A file that a person sent.
     *
     * @param fileId by which Telegram gives its bytes
     * @param name its name; external text
     * @param uniqueId the same in all updates with this file, unlike {@code fileId}
     */
    record Document(String fileId, String name, long bytes, Optional<String> uniqueId) {}

    /** How a person can send a text that another person or a program wrote. */
    enum OtherAuthor {
        /** It was forwarded. */
        FORWARDED,
        /** Another bot wrote it, and the person chose it from that bot's offers. */
        VIA_BOT,
        /** It speaks for a group or a channel: Telegram does not say who wrote it. */
        FOR_CHAT
    }

    /**
     * A press of a button.
     *
     * @param callbackId Telegram's name of the press
     * @param messageId the message above the button
     * @param action what the button carries; a client may send anything here
     */
    record PressedButton(
            int updateId,
            String callbackId,
            long userId,
            long chatId,
            int messageId,
            String action,
            Optional<Integer> topic)
            implements Incoming {}

    /**
     * The bot was let in or thrown out.
     *
     * @param member whether it may talk there now
     */
    record Membership(int updateId, int date, long userId, long chatId, boolean member) implements Incoming {}

    /** A group has become a supergroup, which has another id. */
    record Moved(int updateId, long oldId, long newId) implements Incoming {}

    /** Anything else: a sticker, an update that could not be read. */
    record Other(int updateId) implements Incoming {}
}
