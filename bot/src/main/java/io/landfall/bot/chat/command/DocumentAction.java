package io.landfall.bot.chat.command;

import io.landfall.bot.chat.incoming.Incoming;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;

/** What is done with a file that a person sends. */
@FunctionalInterface
public interface DocumentAction {
    /** Answers it, and begins what is to be done with it in the same transaction. */
    Content.Text answer(Transaction transaction, CommandCall sent, Incoming.Document document);
}
