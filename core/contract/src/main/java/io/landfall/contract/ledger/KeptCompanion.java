package io.landfall.contract.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A file that came with a file and is kept beside its untouched copy.
 *
 * @param name what the contract calls it
 * @param fileName path below {@code inbox/<dataset>/}; untrusted text
 * @param path below the HDFS root
 * @param bytes length
 * @param modified time of last change, by the inbox
 * @param sha256 in hex
 */
public record KeptCompanion(String name, String fileName, String path, long bytes, Instant modified, String sha256) {
    /** Name of the companion that holds corrected rows; no contract can declare it. */
    public static final String CORRECTIONS = "_corrections";

    /** The same companions as they came, without what was kept of them; corrections are left out. */
    public static List<KeptCompanion> seen(List<KeptCompanion> companions) {
        return companions.stream()
                .filter(companion -> !companion.name().equals(CORRECTIONS))
                .map(companion -> new KeptCompanion(
                        companion.name(), companion.fileName(), "", companion.bytes(), companion.modified(), ""))
                .toList();
    }

    /** The corrections among some companions. */
    public static Optional<KeptCompanion> corrections(List<KeptCompanion> companions) {
        return companions.stream()
                .filter(companion -> companion.name().equals(CORRECTIONS))
                .findFirst();
    }
}
