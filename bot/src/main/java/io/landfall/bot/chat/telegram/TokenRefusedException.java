package io.landfall.bot.chat.telegram;

/** Telegram does not know the token. */
public final class TokenRefusedException extends Exception {
    /** Takes a message with the solution. */
    public TokenRefusedException(String message) {
        super(message);
    }
}
