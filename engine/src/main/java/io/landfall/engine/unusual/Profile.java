package io.landfall.engine.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.sender.Senders;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * A generation of a file with all that it is compared by.
 *
 * @param arrived the same for all generations with one content
 * @param modified when the file was last changed
 */
public record Profile(
        FileRef file, Optional<String> sender, Instant arrived, Instant modified, RowCounts rows, Figures figures) {
    /** The earliest first. */
    public static final Comparator<Profile> ORDER = Comparator.comparing(Profile::arrived)
            .thenComparing(Profile::modified)
            .thenComparing(profile -> profile.file().name())
            .thenComparingInt(profile -> profile.file().generation());

    private static final ColumnFigures ABSENT = new ColumnFigures(0, 0, 0, 1, 0, Map.of());

    /** Whether its contract had a column. */
    boolean has(Column column) {
        return figures.columns().containsKey(column.name());
    }

    ColumnFigures of(Column column) {
        return figures.columns().getOrDefault(column.name(), ABSENT);
    }

    double filledShare(Column column) {
        return (double) of(column).filled() / (double) figures.sampled();
    }

    /** The same after its sender may have been renamed. */
    public Profile underTodaysName(Senders senders) {
        return new Profile(file, sender.map(senders::nameOf), arrived, modified, rows, figures);
    }
}
