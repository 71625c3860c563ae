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
 * @param columns of text: for each field the index of the contract's column, or -1; empty if the order is the contract's
 * @param sources of records: the file's name for each column that it names otherwise than declared
 * @param omissible how many fields a record may leave out at its end
 * @param cutLine a short last line that is rejected all the same, or 0
 * @param trailing whether records may have further fields that are blank
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Fields(
        int count,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> columns,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> sources,
        int omissible,
        long cutLine,
        boolean trailing) {
    /** Copies the collections. */
    public Fields {
        columns = List.copyOf(columns);
        sources = Map.copyOf(sources);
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
