package io.landfall.local.supervision;

import io.landfall.contract.message.Message;
import io.landfall.local.process.Probe;

/** Raises an alarm if a host of a swarm stays without the cloud folder. The job watches only that of the main host. */
final class MountWatch {
    /** About two minutes, which is enough to replace an rclone that hangs. */
    private static final int MAX_MISSES = 12;

    private final String host;
    private final Probe probe;
    private final Alarms alarms;
    private int misses;

    MountWatch(String host, Probe probe, Alarms alarms) {
        this.host = host;
        this.probe = probe;
        this.alarms = alarms;
    }

    void check() {
        String service = "process:mount-" + Alarms.idOf(host);
        misses = probe.answers() ? 0 : misses + 1;
        if (misses == 0) {
            alarms.end(service);
        } else if (misses >= MAX_MISSES) {
            alarms.raise(service, Message.of("service.mount.missing").with("host", host));
        }
    }
}
