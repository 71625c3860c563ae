package io.landfall.job.control.files;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The record of a file that should not have come. It stays when everything else of the file is removed.
 *
 * @param file the generation that withdraws all older ones
 * @param reason who withdrew it, and why
 * @param at when
 * @param erased when copies and rows of the older generations were removed
 * @param versions the ids of the versions that it ended; releases up to 1.1 name none
 * @param accepted those of them that were accepted until then
 */
public record Withdrawal(
        FileRef file,
        String reason,
        Instant at,
        Optional<Instant> erased,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> versions,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> accepted) {
    public Withdrawal {
        versions = List.copyOf(versions);
        accepted = List.copyOf(accepted);
    }

    public boolean covers(Version version) {
        FileRef stored = version.stored().file();
        return versions.contains(version.id())
                || (stored.fileId().equals(file.fileId()) && stored.generation() < file.generation());
    }

    public Withdrawal erasedAt(Instant time) {
        return new Withdrawal(file, reason, at, Optional.of(time), versions, accepted);
    }
}
