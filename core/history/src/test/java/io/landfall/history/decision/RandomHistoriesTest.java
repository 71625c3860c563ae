package io.landfall.history.decision;

import io.landfall.history.comparison.StoredTables;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays {@link RandomHistories} on {@link Decide} alone. */
class RandomHistoriesTest {
    @TempDir
    private Path folder;

    @Test
    void noRowOfAClosedPeriodChangesWithoutAnAcceptance() throws IOException {
        histories().assertClosedPeriodsStay(200);
    }

    @Test
    void countsTheRowsOfTheModel() throws IOException {
        histories().assertRowsOfTheModel(200);
    }

    @Test
    void countsWhatTheFolderHasOrNamesTheReason() throws IOException {
        histories().assertFoldersAgree(60);
    }

    @Test
    @Tag("long")
    void manyMoreFoldersAgree() throws IOException {
        histories().assertFoldersAgree(1_000);
    }

    @Test
    @Tag("long")
    void countsThemInManyMoreHistories() throws IOException {
        histories().assertRowsOfTheModel(1_000);
    }

    private RandomHistories histories() throws IOException {
        StoredTables tables = new StoredTables(folder);
        return new RandomHistories(contract -> new MemoryWriter(tables, contract));
    }
}
