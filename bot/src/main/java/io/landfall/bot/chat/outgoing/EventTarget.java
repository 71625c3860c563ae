package io.landfall.bot.chat.outgoing;

import io.landfall.contract.event.StageEvent;

/** Publishes an event; returns when it is stored durably, and throws if it isn't. */
@FunctionalInterface
public interface EventTarget {
    void publish(StageEvent event) throws InterruptedException;
}
