package io.landfall.bot.chat.command;

import io.landfall.bot.state.database.Transaction;

/** What a kind of button does. Its buttons carry {@code <word>:<argument>}. */
public interface ButtonAction extends Permitted {
    /** The word before the colon. */
    String word();

    /** Does it; returns a short notice for the user, empty for none. */
    String press(Transaction transaction, ButtonCall press);
}
