package io.landfall.bot.state.event;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.StageEvent;

/** A feature's reaction to events. It receives all events and ignores those of other features. */
@FunctionalInterface
public interface EventReaction {
    /**
     * Takes an event; what changes goes into the transaction. An event may come again after years, also after newer ones:
     * then it must change nothing.
     */
    void react(Transaction transaction, StageEvent event);
}
