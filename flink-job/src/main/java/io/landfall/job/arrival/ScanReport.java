package io.landfall.job.arrival;

import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.Instant;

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
record ScanReport(
        MountState mount,
        Message detail,
        long present,
        long waiting,
        Duration longestWait,
        long errors,
        Duration took,
        Instant at) {}
