package io.landfall.bot.chat.telegram;

/** Telegram does not know the token. */
public final class TokenRefusedException extends Exception {
    public TokenRefusedException(String message) {
        super(message);
    }
}
