package io.landfall.bot.state.contact;

import java.util.Optional;

/**
 * How a sender of a dataset is reached, and with what.
 *
 * @param email empty if there is none
 * @param telegram the id of their account, which is also that of their chat
 * @param telegramName the account's name when it accepted the invitation; external text
 * @param language empty if none was chosen
 */
public record Contact(
        String dataset,
        String sender,
        String email,
        Optional<Long> telegram,
        String telegramName,
        String language,
        boolean receipts,
        boolean reminders) {
    /** Whether there is an address or a chat. */
    public boolean isReachable() {
        return !email.isEmpty() || telegram.isPresent();
    }
}
