package io.landfall.job.arrival;

import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.ArrivalNotice.MountSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the state of the mount and decides which changes to report. Scans give LIVE, EMPTY or DEAD; STALE follows from
 * the time since the last response.
 */
final class MountStateTracker {
    private static final Duration LEAST_SILENCE = Duration.ofSeconds(30);
    private static final int STEADY_SCANS = 3;

    private final Duration silence;
    private @Nullable MountState reported;
    private @Nullable Message detail;
    private Message newDetail = Message.NONE;
    private int steady;

    /**
     * Continues from the state that was reported last.
     *
     * @param scanInterval the mount is STALE after ten intervals without a response, but at least 30 s
     */
    MountStateTracker(Duration scanInterval, Optional<MountState> reported) {
        Duration tenScans = scanInterval.multipliedBy(10);
        this.silence = tenScans.compareTo(LEAST_SILENCE) > 0 ? tenScans : LEAST_SILENCE;
        this.reported = reported.orElse(null);
    }

    /** The state that was reported last. */
    Optional<MountState> reported() {
        return Optional.ofNullable(reported);
    }

    /** Processes a finished scan. If only the detail changes, it is reported after three equal scans. */
    Optional<MountSeen> scanned(ScanReport report) {
        // The first scan after a restart is reported, too: the inbox may be another folder now.
        if (report.mount() != reported || detail == null) {
            return notice(report.mount(), report.detail(), report.at());
        }
        steady = report.detail().equals(newDetail) ? steady + 1 : 1;
        newDetail = report.detail();
        if (newDetail.equals(detail) || steady < STEADY_SCANS) {
            return Optional.empty();
        }
        return notice(report.mount(), report.detail(), report.at());
    }

    /** Checks whether the mount has become STALE. */
    Optional<MountSeen> tick(Instant lastAnswer, Instant now) {
        Duration quiet = Duration.between(lastAnswer, now);
        if (reported == MountState.STALE || quiet.compareTo(silence) <= 0) {
            return Optional.empty();
        }
        return notice(MountState.STALE, Message.of("inbox.stale").with("seconds", quiet.toSeconds()), now);
    }

    private Optional<MountSeen> notice(MountState state, Message what, Instant at) {
        reported = state;
        detail = what;
        newDetail = what;
        steady = 0;
        return Optional.of(new MountSeen(state, what, at));
    }
}
