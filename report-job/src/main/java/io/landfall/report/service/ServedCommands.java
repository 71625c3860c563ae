package io.landfall.report.service;

import io.landfall.contract.event.StageEvent;
import java.io.IOException;

/** The records of commands that have their reply. A command that is sent again under the same id is another record. */
public interface ServedCommands {
    /** Whether this record was added. */
    boolean contains(StageEvent command) throws IOException;

    /** Adds a record; it is durable when this returns. */
    void add(StageEvent command) throws IOException;
}
