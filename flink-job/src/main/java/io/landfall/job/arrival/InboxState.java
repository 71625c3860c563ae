package io.landfall.job.arrival;

import io.landfall.contract.event.EventData.MountState;
import java.util.List;
import java.util.Optional;

/**
 * The enumerator's state in checkpoints.
 *
 * @param files all files in the inbox
 * @param pending splits that are not assigned to a reader
 * @param nextSplit number of the next split
 * @param mount the state of the mount that was reported last
 * @param sentinelSeen whether the inbox ever had its sentinel file
 */
record InboxState(
        KnownFilesSnapshot files,
        List<InboxSplit> pending,
        long nextSplit,
        Optional<MountState> mount,
        boolean sentinelSeen) {
    /** The state before the first scan. */
    static final InboxState EMPTY = new InboxState(KnownFilesSnapshot.NONE, List.of(), 0, Optional.empty(), false);

    InboxState {
        pending = List.copyOf(pending);
    }
}
