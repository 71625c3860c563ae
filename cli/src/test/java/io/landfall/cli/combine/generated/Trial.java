package io.landfall.cli.combine.generated;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** One generated file, and how {@code combine} read it. */
record Trial(long seed, Set<Habit> habits, boolean clean, Score score) {
    /** Writes the file into a subfolder that is named after the seed, and combines that. */
    static Trial run(long seed, Path root) throws IOException {
        GeneratedFile file = new GeneratedFile(seed);
        Path folder = root.resolve(Long.toString(seed));
        file.writeTo(folder);
        return new Trial(seed, file.habits(), file.isClean(), Score.of(file.rows(), Reading.of(folder)));
    }

    boolean is(Score.Outcome outcome) {
        return score.outcome() == outcome;
    }

    boolean isDoubted() {
        return !score.doubts().isEmpty();
    }

    /** Whether the file is read wrongly, or is doubted although it is clean. */
    boolean failed() {
        return !is(Score.Outcome.RIGHT) || (clean && isDoubted());
    }

    String describe() {
        return (seed + " " + score.outcome() + (clean ? " clean " : " ") + habits + " | "
                        + String.join("; ", score.faults()) + " | " + String.join("; ", score.doubts()))
                .replaceAll("\\s+", " ");
    }
}
