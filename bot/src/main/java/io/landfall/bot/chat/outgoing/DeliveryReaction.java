package io.landfall.bot.chat.outgoing;

import io.landfall.bot.state.database.Transaction;

/** Is called for each delivery, in the transaction that records it. */
public interface DeliveryReaction {
    /** A message was sent for the first time. */
    void sent(Transaction transaction, OutgoingMessage message);

    /** A message was given up. */
    void dropped(Transaction transaction, OutgoingMessage message, String problem);
}
