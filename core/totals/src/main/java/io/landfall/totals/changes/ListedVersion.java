package io.landfall.totals.changes;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.util.Optional;
import java.util.Set;

/**
 * What has become of a version that a change is about.
 *
 * @param file the two halves of its id, and its name of today
 * @param path the file id of that name
 * @param isKept whether it is neither erased nor expired
 */
public record ListedVersion(FileRef file, String path, FileStatus status, boolean isKept) {
    public static ListedVersion of(Version then, DatasetState state) {
        Optional<Version> now = state.version(then.id());
        String[] id = then.id().split("-g", 2);
        return new ListedVersion(
                new FileRef(
                        then.stored().file().dataset(),
                        id[0],
                        Integer.parseInt(id[1]),
                        now.orElse(then).name()),
                now.orElse(then).path(),
                now.map(state::status).orElse(FileStatus.EXPIRED),
                now.filter(version -> version.status() != Decision.Status.ERASED)
                        .isPresent());
    }

    public boolean canCountAgain() {
        return isKept
                && Set.of(FileStatus.REPLACED, FileStatus.LEFT_OUT, FileStatus.WITHDRAWN)
                        .contains(status);
    }

    /** Such as "version 2, now replaced". */
    public Message inWords() {
        Message now = switch (isKept ? status : FileStatus.EXPIRED) {
            case COUNTS, AMBER -> Message.of("history.now.counts");
            case WAITS -> Message.of("history.now.waits");
            case REPLACED -> Message.of("history.now.replaced");
            case LEFT_OUT -> Message.of("history.now.left-out");
            case WITHDRAWN -> Message.of("history.now.withdrawn");
            case EXPIRED -> Message.of("history.now.not-kept");
            case FAILED, COPY, COPY_OF_WITHDRAWN, RENAMED, CORRECTION ->
                throw new IllegalStateException(status + " is the state of a path");
        };
        return Message.of("history.version").with("number", file.generation()).with("state", now);
    }
}
