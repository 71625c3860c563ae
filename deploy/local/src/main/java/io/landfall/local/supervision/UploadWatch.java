package io.landfall.local.supervision;

import io.landfall.contract.message.Message;
import io.landfall.local.mount.PendingUploads;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Raises an alarm if files stay in rclone's cache. To the processes that wrote them, they seem to be in the cloud. */
final class UploadWatch {
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);
    private static final String SERVICE = "upload";

    private final PendingUploads uploads;
    private final Alarms alarms;
    private final Map<String, Instant> since = new TreeMap<>();

    UploadWatch(PendingUploads uploads, Alarms alarms) {
        this.uploads = uploads;
        this.alarms = alarms;
    }

    void check(Instant now) throws IOException {
        Set<String> pending = uploads.list();
        since.keySet().retainAll(pending);
        pending.forEach(file -> since.putIfAbsent(file, now));
        if (since.values().stream().anyMatch(now.minus(MAX_WAIT)::isAfter)) {
            alarms.raise(SERVICE, Message.of("service.upload.waiting"));
        } else {
            alarms.end(SERVICE);
        }
    }
}
