package io.landfall.drafting.value;

import java.util.List;

/**
 * A drafted column.
 *
 * @param name its name in Parquet
 * @param header its header in the file; empty if it has none
 * @param position number of its field from 1 if the header does not identify it, else 0
 * @param unit unit of measure from the header; empty if there is none
 * @param required whether a row means nothing without it
 * @param remark what was seen, for people; empty if there is nothing to say
 * @param values what distinguishes them
 * @param nullWords words for a missing value
 * @param aliases other headers
 * @param unpivot its key in {@code landfall.unpivot}; empty if it has none
 * @param fitnessAsCategory see {@code DraftTotals.fitnessAsCategory}
 */
public record ColumnDraft(
        String name,
        String header,
        int position,
        String unit,
        DeclaredType type,
        boolean required,
        String remark,
        Values values,
        List<String> nullWords,
        List<String> aliases,
        String unpivot,
        int fitnessAsCategory) {

    public ColumnDraft as(String logicalType, String otherUnit) {
        DeclaredType other = DeclaredType.of(logicalType);
        String seen = type.logicalType().equals("string") ? "" : remark;
        return new ColumnDraft(
                name, header, position, otherUnit, other, required, seen, values, nullWords, aliases, unpivot, 0);
    }

    /** What is special about the values of a column. */
    public enum Values {
        /** Nothing. */
        ANY,
        /** There are none. */
        NONE,
        /** Each is there once. */
        UNIQUE,
        /** The same, and the header calls it a key. */
        KEY,
        /** Numbers with a percent sign. */
        PERCENTS,
        /** A few texts, each of them often. */
        CHOICES,
        /** Cells that show a fraction as a percentage. */
        FRACTIONS,
        /** The name of a group. Such columns are in the order of their levels. */
        GROUP,
        /** The name of the sheet. */
        SHEET
    }

    /**
     * A type as a contract declares it.
     *
     * @param logicalType such as {@code number}
     * @param format pattern of a date or timestamp; empty for the default
     * @param language of month names; empty for the default
     * @param physicalType such as {@code decimal(18,2)}; empty for the default
     */
    public record DeclaredType(String logicalType, String format, String language, String physicalType) {
        public static DeclaredType of(String logicalType) {
            return new DeclaredType(logicalType, "", "", "");
        }
    }
}
