package io.landfall.bot.chat.telegram;

/** A document that must not be or can't be sent to Telegram, now or later. */
public final class UndeliverableException extends Exception {
    public UndeliverableException(String message) {
        super(message);
    }
}
