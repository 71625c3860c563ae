package io.landfall.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.engine.history.rows.StoredTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays seeded histories against {@link HistoryModel}. {@code -Dhistories=n} plays more or fewer, and {@code -Dseed=n} begins at another. */
class RandomHistoriesTest {
    private static final int MAX_FAILURES = 8;

    @Test
    void noRowOfAClosedPeriodChangesWithoutAnAcceptance(@TempDir Path folder) throws Exception {
        StoredTables tables = new StoredTables(folder);
        AtomicInteger acceptances = new AtomicInteger();
        int first = Integer.getInteger("seed", 0);
        int count = Integer.getInteger("histories", 200);
        for (int seed = first; seed < first + count; seed++) {
            RandomHistory history = new RandomHistory(tables, seed);
            Throwable failure = catchThrowable(() -> acceptances.addAndGet(history.playWithClosing()));
            assertThat(failure)
                    .as("seed %d: %s", seed, String.join("\n  ", history.story))
                    .isNull();
        }
        assertThat(acceptances).hasValueGreaterThanOrEqualTo(count / 2);
    }

    @Test
    void countsTheRowsOfTheModel(@TempDir Path folder) throws Exception {
        play(folder, 200);
    }

    @Test
    @Tag("long")
    void countsThemInManyMoreHistories(@TempDir Path folder) throws Exception {
        play(folder, 1_000);
    }

    /** Goes on after the minimum until each answer was given. */
    private static void play(Path folder, int minimum) throws Exception {
        Set<Doubt.Answer> answers = EnumSet.complementOf(EnumSet.of(Doubt.Answer.KEEP));
        List<String> failures = new ArrayList<>();
        Set<Doubt.Answer> given = new HashSet<>();
        StoredTables tables = new StoredTables(folder);
        int first = Integer.getInteger("seed", 0);
        for (int seed = first;
                seed < first + Integer.getInteger("histories", 1_000) && failures.size() < MAX_FAILURES;
                seed++) {
            if (seed >= first + Integer.getInteger("histories", minimum) && given.containsAll(answers)) {
                break;
            }
            RandomHistory history = new RandomHistory(tables, seed);
            Throwable failure = catchThrowable(history::play);
            given.addAll(history.given);
            if (failure != null) {
                failures.add("\nseed " + seed + ": " + String.join("\n  ", history.story) + "\n" + failure + " at "
                        + Arrays.stream(failure.getStackTrace()).limit(3).toList());
            }
        }
        assertThat(failures).isEmpty();
        if (System.getProperty("histories") == null) {
            assertThat(given).hasSameElementsAs(answers);
        }
    }
}
