package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which field of a record is which column.
 *
 * @param count fields of a complete record
 * @param columns of text and sheets: for each field the index of the contract's column, or -1; empty if the order is the contract's
 * @param sources of records: the file's name for each column that it names otherwise than declared
 * @param omissible how many fields a record may leave out at its end
 * @param cutLine a short last line that is rejected all the same, or 0
 * @param trailing whether records may have further fields that are blank
 * @param periods of a cross table: the period of each field that fills the column of values, in their order
 * @param mergedOnce of a sheet: the fields in which a number that is merged over several rows is 0 in all but the first
 * @param filledDown the columns of the contract whose empty cells get the value above them, in the order of their fields. Only a date
 *     reaches into the next group of an earlier one
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Fields(
        int count,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> columns,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> sources,
        int omissible,
        long cutLine,
        boolean trailing,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> periods,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> mergedOnce,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> filledDown) {
    public Fields {
        columns = List.copyOf(columns);
        sources = Map.copyOf(sources);
        periods = List.copyOf(periods);
        mergedOnce = List.copyOf(mergedOnce);
        filledDown = List.copyOf(filledDown);
    }

    /** With empty cells that stay empty. */
    public Fields(
            int count,
            List<Integer> columns,
            Map<String, String> sources,
            int omissible,
            long cutLine,
            boolean trailing,
            List<String> periods,
            List<Integer> mergedOnce) {
        this(count, columns, sources, omissible, cutLine, trailing, periods, mergedOnce, List.of());
    }

    /** With each merged cell as the value of all its rows. */
    public Fields(
            int count,
            List<Integer> columns,
            Map<String, String> sources,
            int omissible,
            long cutLine,
            boolean trailing,
            List<String> periods) {
        this(count, columns, sources, omissible, cutLine, trailing, periods, List.of());
    }

    /** Of a table that is no cross table. */
    public Fields(
            int count,
            List<Integer> columns,
            Map<String, String> sources,
            int omissible,
            long cutLine,
            boolean trailing) {
        this(count, columns, sources, omissible, cutLine, trailing, List.of());
    }

    /** The same fields in a cross table. */
    public Fields withPeriods(List<String> found) {
        return new Fields(count, columns, sources, omissible, cutLine, trailing, found, mergedOnce, filledDown);
    }

    /** The same with other {@link #mergedOnce}. */
    public Fields withMergedOnce(List<Integer> fields) {
        return new Fields(count, columns, sources, omissible, cutLine, trailing, periods, fields, filledDown);
    }

    /** The same with other {@link #filledDown}. */
    public Fields withFilledDown(List<Integer> filled) {
        return new Fields(count, columns, sources, omissible, cutLine, trailing, periods, mergedOnce, filled);
    }

    /** How many rows a record gives. */
    public int rowsPerRecord() {
        return Math.max(1, periods.size());
    }

    /** Fields that every record has. */
    public static Fields of(int[] columnOfField) {
        boolean inOrder = IntStream.range(0, columnOfField.length).allMatch(field -> columnOfField[field] == field);
        return new Fields(
                columnOfField.length,
                inOrder ? List.of() : IntStream.of(columnOfField).boxed().toList(),
                Map.of(),
                0,
                0,
                false);
    }

    /** For each field the index of the contract's column, or -1. */
    public int[] columnOfField() {
        return IntStream.range(0, count)
                .map(field -> columns.isEmpty() ? field : columns.get(field))
                .toArray();
    }
}
