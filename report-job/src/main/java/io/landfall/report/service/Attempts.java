package io.landfall.report.service;

import io.landfall.contract.json.Json;
import java.io.UncheckedIOException;

/**
 * The attempts to create a report for an event. They are committed to Kafka with the event's offset, so that attempts
 * that crash the process count too.
 *
 * @param failed number of failed attempts
 * @param running whether another attempt is running
 * @param published whether a failing service was reported
 */
record Attempts(int failed, boolean running, boolean published) {
    static final Attempts NONE = new Attempts(0, false, false);

    /** Storage for the attempts of one report. */
    interface Store {

        /** The last stored attempts, possibly of an earlier process. */
        Attempts last();

        /** Stores the attempts durably. */
        void keep(Attempts attempts) throws InterruptedException;
    }

    /** Parses the result of {@link #text}. Invalid text counts as no attempts. */
    static Attempts of(String text) {
        try {
            return text.isEmpty() ? NONE : Json.read(text, Attempts.class);
        } catch (UncheckedIOException e) {
            return NONE;
        }
    }

    String text() {
        return equals(NONE) ? "" : Json.text(this);
    }

    /** The state after a crash: a running attempt counts as failed. */
    Attempts interrupted() {
        return new Attempts(failed + (running ? 1 : 0), false, published);
    }

    /** The state after a regular shutdown: a running attempt doesn't count. */
    Attempts cancelled() {
        return new Attempts(failed, false, published);
    }
}
