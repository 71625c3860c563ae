package io.landfall.job.arrival;

import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Summary of one scan of the inbox.
 *
 * @param mount LIVE, EMPTY or DEAD
 * @param detail details for people; unchanged as long as the state is unchanged
 * @param present number of known files
 * @param waiting number of settled files that wait for something
 * @param longestWait longest waiting time; zero if no file waits
 * @param errors number of folders and files that could not be read
 * @param took duration of the scan
 * @param at end of the scan
 */
public record ScanReport(
        MountState mount,
        Message detail,
        long present,
        long waiting,
        Duration longestWait,
        long errors,
        Duration took,
        Instant at) {

    /** The same findings, after a scan that had nothing to list. */
    ScanReport repeated(Instant now) {
        return new ScanReport(mount, detail, present, waiting, longestWait, 0, Duration.ZERO, now);
    }

    /** This report on some folders, with what the last scan of all found in the others. */
    ScanReport completedBy(ScanReport whole) {
        return new ScanReport(
                mount,
                errors == 0 ? whole.detail() : detail,
                present,
                Math.max(waiting, whole.waiting()),
                Collections.max(List.of(longestWait, whole.longestWait())),
                errors,
                took,
                at);
    }
}
