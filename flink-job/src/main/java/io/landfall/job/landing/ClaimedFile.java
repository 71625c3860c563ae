package io.landfall.job.landing;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.arrival.ArrivalNotice.CompanionFile;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A version of a file that owns a generation.
 *
 * @param file the generation
 * @param bytes length, by the inbox
 * @param modified time of last change, by the inbox
 * @param arrivedAt when it was found to be complete
 * @param checksum what its sidecar file says, as {@code sha256:<hex>} or {@code md5:<hex>}
 * @param companions files that came with it
 * @param lastingAnswers those of its folder when it was claimed, by the ids of their questions
 */
public record ClaimedFile(
        FileRef file,
        long bytes,
        Instant modified,
        Instant arrivedAt,
        Optional<String> checksum,
        List<CompanionFile> companions,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> lastingAnswers) {
    public ClaimedFile {
        companions = List.copyOf(companions);
        lastingAnswers = Map.copyOf(lastingAnswers);
    }

    public static ClaimedFile of(FileRef file, SettledFile settled, LastingAnswers answers) {
        return new ClaimedFile(
                file,
                settled.bytes(),
                settled.modified(),
                settled.settledAt(),
                settled.checksum(),
                settled.companions(),
                answers.forFile(file.name()));
    }

    /** Whether it is the version that lies in the inbox. */
    public boolean isVersion(SettledFile settled) {
        return bytes == settled.bytes()
                && modified.equals(settled.modified())
                && companions.equals(settled.companions());
    }

    /** Whether the ledger entry is of the version that lies in the inbox. A zip may have brought more companions. */
    public static boolean isVersion(SettledFile settled, LedgerEntry entry) {
        List<CompanionFile> companions = entry.companions().stream()
                .map(kept -> new CompanionFile(kept.name(), kept.fileName(), kept.bytes(), kept.modified()))
                .toList();
        return entry.bytes() == settled.bytes()
                && entry.modified().equals(settled.modified())
                && companions.containsAll(settled.companions());
    }

    /** Its companions, of which nothing is kept. */
    public List<KeptCompanion> companionsSeen() {
        return companions.stream()
                .map(companion -> new KeptCompanion(
                        companion.companion(), companion.name(), "", companion.bytes(), companion.modified(), ""))
                .toList();
    }
}
