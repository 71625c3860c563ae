package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.internal.summary.Summaries;
import java.util.List;
import java.util.Optional;

/**
 * The columns that a dataset is summed up by ({@code landfall.overview}), declared or guessed.
 *
 * @param time its dates say which period a row belongs to
 * @param sums the amounts and quantities, which are added up wherever totals are shown; the dataset's total first
 * @param category totals are shown for each of its values
 * @param summaries the numbers that are not plainly added up; its type is internal
 */
public record OverviewColumns(
        @Harmless Optional<String> time,
        @Harmless List<String> sums,
        @Harmless Optional<String> category,
        Summaries summaries) {

    /** Rows are only counted, by their arrival. */
    public static final OverviewColumns NONE = new OverviewColumns(Optional.empty(), List.of(), Optional.empty());

    static final String PROPERTY = "landfall.overview";

    public OverviewColumns {
        sums = List.copyOf(sums);
    }

    /** With plain sums only. */
    public OverviewColumns(Optional<String> time, List<String> sums, Optional<String> category) {
        this(time, sums, category, Summaries.NONE);
    }

    /** The column whose sum is the dataset's total. */
    public Optional<String> total() {
        return sums.stream().findFirst();
    }

    /** The columns that can be added up. */
    public static List<Column> numbers(List<Column> columns) {
        return columns.stream().filter(column -> column.type().isNumber()).toList();
    }

    /** The columns that rows can be grouped by. */
    public static List<Column> categories(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.type() instanceof ColumnType.Text || column.type() instanceof ColumnType.Int64)
                .toList();
    }
}
