package io.landfall.bot.chat.outgoing;

import java.time.Duration;

/** What came of an attempt to deliver a message. */
public sealed interface DeliveryResult {

    /**
     * People see it.
     *
     * @param messageId Telegram's number of the message; 0 for what has none
     */
    record Done(int messageId) implements DeliveryResult {}

    /**
     * The chat takes no more for a while.
     *
     * @param pause how long Telegram asks to wait
     */
    record RateLimited(Duration pause) implements DeliveryResult {}

    /** Telegram could not be reached, or is ill; another attempt may succeed. */
    record Unreachable(String problem) implements DeliveryResult {}

    /** What is to be sent is not there; it may come, and other messages need not wait. */
    record Postponed(String problem) implements DeliveryResult {}

    /** The chat accepts no messages: the bot was blocked, removed, or never started. */
    record ChatClosed(String problem) implements DeliveryResult {}

    /** The group has become a supergroup with this id. */
    record Moved(long chatId) implements DeliveryResult {}

    /** This message will never be taken. */
    record Refused(String problem) implements DeliveryResult {}
}
