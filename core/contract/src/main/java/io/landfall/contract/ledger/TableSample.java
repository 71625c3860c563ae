package io.landfall.contract.ledger;

import java.util.List;

/**
 * The first rows of a table as they are stored, and what its columns hold, for people.
 *
 * @param columns its columns, in the order of the values
 * @param rows the first rows, as texts; a missing value is empty
 * @param described how many of the first rows the columns are described by
 */
public record TableSample(List<Column> columns, List<List<String>> rows, long described) {
    /** More different values are not counted. */
    public static final int MOST_DIFFERENT = 1_000;

    public TableSample {
        columns = List.copyOf(columns);
        rows = rows.stream().map(List::copyOf).toList();
    }

    /**
     * What a column holds.
     *
     * @param name its name in Parquet
     * @param missing rows without a value
     * @param different how many different values there are, {@value #MOST_DIFFERENT} for that many and more
     * @param least the smallest number, day or time; empty for texts
     * @param most the largest one
     */
    public record Column(String name, long missing, int different, String least, String most) {}
}
