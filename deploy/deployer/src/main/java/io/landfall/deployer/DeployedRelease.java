package io.landfall.deployer;

import java.util.List;
import java.util.Optional;

/**
 * What runs or shall run.
 *
 * @param release id of a {@link Release}
 * @param own whether the release is the one that came with the deployer; a newer deployer replaces it with its own
 * @param rescaled parallel instances of each stage, if it was asked for; as the settings say otherwise
 */
public record DeployedRelease(String release, boolean own, Optional<Integer> rescaled) {

    /**
     * Whether a deployer starts this release instead of the one that it came with. An admin's choice holds until an upgrade to a
     * version that has not run here yet.
     */
    boolean staysUnder(String deployersRelease, List<DeployedRelease> history) {
        if (own) {
            return release.equals(deployersRelease);
        }
        return history.stream().anyMatch(earlier -> version(earlier.release).equals(version(deployersRelease)));
    }

    private static String version(String release) {
        return release.replaceFirst("-[^-]*$", "");
    }

    /** Arguments of the job's main method. */
    List<String> arguments() {
        return rescaled.map(count -> List.of("LANDFALL_PARALLELISM=" + count)).orElse(List.of());
    }

    /** Parallel instances of each stage. */
    int parallelism(int setting) {
        return rescaled.orElse(setting);
    }
}
