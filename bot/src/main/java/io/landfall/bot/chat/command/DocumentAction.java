package io.landfall.bot.chat.command;

import io.landfall.bot.chat.incoming.Incoming;
import io.landfall.bot.state.database.Transaction;

/** What is done with a file that a person sends. */
@FunctionalInterface
public interface DocumentAction {
    /** Answers it, in a new message or in that of files sent with it, and begins what is to be done with it in the same transaction. */
    void answer(Transaction transaction, CommandCall sent, Incoming.Document document);
}
