package io.landfall.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.landfall.engine.history.rows.StoredTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays seeded histories against {@link HistoryModel}. {@code -Dhistories=n} plays more or fewer. */
class RandomHistoriesTest {
    private static final int MAX_FAILURES = 8;

    @Test
    void countsTheRowsOfTheModel(@TempDir Path folder) throws Exception {
        List<String> failures = new ArrayList<>();
        StoredTables tables = new StoredTables(folder);
        for (int seed = 0; seed < Integer.getInteger("histories", 1_000) && failures.size() < MAX_FAILURES; seed++) {
            RandomHistory history = new RandomHistory(tables, seed);
            Throwable failure = catchThrowable(history::play);
            if (failure != null) {
                failures.add("\nseed " + seed + ": " + String.join("\n  ", history.story) + "\n" + failure + " at "
                        + Arrays.stream(failure.getStackTrace()).limit(3).toList());
            }
        }
        assertThat(failures).isEmpty();
    }
}
