package io.landfall.local.supervision;

import io.landfall.contract.message.Message;
import io.landfall.local.mount.KeptCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Raises an alarm for new kept copies. It lasts until a person has removed all of them. */
final class KeptCopiesWatch {
    static final String SERVICE = "kept";

    private final KeptCopies kept;
    private final String service;
    private final String place;
    private final Alarms alarms;
    private Set<Path> reported = Set.of();

    /** The place is the folder as an admin finds it, which differs from its path in a container. */
    KeptCopiesWatch(KeptCopies kept, String service, String place, Alarms alarms) {
        this.kept = kept;
        this.service = service;
        this.place = place;
        this.alarms = alarms;
    }

    void check() throws IOException {
        Set<Path> copies = kept.list();
        if (copies.isEmpty()) {
            alarms.end(service);
        } else if (!reported.containsAll(copies)) {
            alarms.renew(
                    service,
                    Message.of("service.upload.kept")
                            .with("files", copies.size())
                            .with("folder", place));
        }
        reported = copies;
    }
}
