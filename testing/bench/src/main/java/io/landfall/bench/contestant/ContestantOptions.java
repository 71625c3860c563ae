package io.landfall.bench.contestant;

import java.nio.file.Path;

/**
 * Options of a contestant's process.
 *
 * @param home root of the built tree
 * @param folder a folder of its own, for everything that it writes besides results
 * @param datasets folder with the contracts of all cases
 * @param threads how many threads or slots it uses
 * @param forJson whether it also takes the figures that only the JSON has
 * @param withSettling whether Landfall first gets other files that settle
 */
public record ContestantOptions(
        Path home, Path folder, Path datasets, int threads, boolean forJson, boolean withSettling) {
    /** For the tables alone. */
    public ContestantOptions(Path home, Path folder, Path datasets, int threads) {
        this(home, folder, datasets, threads, false, true);
    }
}
