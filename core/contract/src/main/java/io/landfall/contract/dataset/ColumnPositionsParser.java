package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.Phases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses {@code landfall.position}: columns that are found by field number, not by name. */
final class ColumnPositionsParser {
    /** The property that holds the field number. */
    static final String POSITION = "landfall.position";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final FileFormat format;
    private final boolean header;
    private final List<Integer> positions = new ArrayList<>();

    ColumnPositionsParser(ContractDocument document, ContractProblems problems, FileFormat format, boolean header) {
        this.document = document;
        this.problems = problems;
        this.format = format;
        this.header = header;
    }

    /** The field number of a column, from 1; 0 if the column is found by name. */
    int of(int column) {
        return positions.get(column);
    }

    /** Parses the positions of all columns. Without a header, columns without a position are numbered in order. The date of a file has no field. */
    void read(JsonPointer columns, List<CustomProperties> properties, Optional<String> dateColumn) {
        Map<Integer, Integer> owners = new HashMap<>();
        for (int i = 0; i < properties.size(); i++) {
            JsonPointer place = properties.get(i).value(POSITION);
            int position = document.at(place).asInt(0);
            positions.add(position);
            Integer owner = position == 0 ? null : owners.putIfAbsent(position, i);
            if (owner != null) {
                problems.value(place, position + " is the position of properties[" + owner + "] too");
            }
            if (position != 0 && !CsvDialectParser.hasHeader(format)) {
                problems.value(place, "is supported for landfall.format: csv and xlsx only; leave it out");
            }
        }
        if (header || !CsvDialectParser.hasHeader(format)) {
            return;
        }
        boolean none = owners.isEmpty();
        int field = 0;
        for (int i = 0; i < positions.size(); i++) {
            if (dateColumn.isPresent()
                    && dateColumn.equals(document.text(columns.appendIndex(i).appendProperty("name")))) {
                continue;
            }
            CustomProperties own = properties.get(i);
            if (ContractKeys.SOURCES.stream()
                            .anyMatch(key ->
                                    !document.at(own.value(key.property())).isMissingNode())
                    || Stream.of(Formula.PROPERTY, Phases.PROPERTY).anyMatch(own.values()::containsKey)) {
                continue;
            }
            if (none) {
                positions.set(i, ++field);
            } else if (positions.get(i) == 0) {
                problems.missing(
                        columns.appendIndex(i),
                        POSITION,
                        "is missing: the files have no header, and other columns have a position; give each column one,"
                                + " or none");
            }
        }
    }
}
