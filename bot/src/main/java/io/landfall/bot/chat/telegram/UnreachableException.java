package io.landfall.bot.chat.telegram;

/** Telegram could not be asked; another try may succeed. */
public final class UnreachableException extends Exception {
    public UnreachableException(String message, Throwable cause) {
        super(message, cause);
    }
}
