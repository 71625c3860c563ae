package io.landfall.collect.handover;

import java.time.Duration;
import java.util.List;

/** Carries commands from the collector to a test. */
public interface CommandTopic extends AutoCloseable {
    /** The collector's end, which the caller closes. */
    JobCommands sender();

    /** The JSON of the new commands that have this key; empty if none arrives in time. */
    List<byte[]> poll(String key, Duration timeout) throws InterruptedException;

    @Override
    void close();
}
