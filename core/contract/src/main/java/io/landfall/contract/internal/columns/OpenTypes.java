package io.landfall.contract.internal.columns;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.OddValues;

/** The columns of a drafted contract whose type gives way to the values of a file. */
public final class OpenTypes {
    /** The property that lists the {@link #topic}s. */
    public static final String PROPERTY = "landfall.open";

    private static final String PREFIX = "type:";

    private OpenTypes() {}

    /** Says that a column has had no value, and is text only for the time being. */
    public static String topic(String column) {
        return PREFIX + column;
    }

    /** Whether an item of {@link #PROPERTY} is a {@link #topic}. */
    public static boolean isTopic(String item) {
        return item.startsWith(PREFIX);
    }

    /** Whether the first values of a column will give it its type. */
    public static boolean hasNoType(DatasetContract contract, Column column) {
        return column.type() instanceof ColumnType.Text
                && contract.reading().open().contains(topic(column.name()))
                && mayChange(contract, column);
    }

    /** In a key, or in a column with a pattern or a list of values, another kind of value is a mistake. */
    public static boolean mayChange(DatasetContract contract, Column column) {
        return contract.grows() && contract.reading().hasField(column) && isFree(contract, column);
    }

    /** Whether no key, pattern or list of values is about a column. */
    public static boolean isFree(DatasetContract contract, Column column) {
        return column.pattern().isEmpty()
                && column.allowed().isEmpty()
                && contract.fileRules().keys().stream().noneMatch(key -> key.contains(column.name()));
    }

    /** Whether a contract keeps a row for the sake of its other values. */
    public static boolean keepsRows(DatasetContract contract) {
        return contract.reading().oddValues() == OddValues.EMPTY;
    }
}
