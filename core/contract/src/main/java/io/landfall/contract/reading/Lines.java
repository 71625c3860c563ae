package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;

/**
 * What the lines of a text are: {@code lines = headerRows + left out + read}. A record with line breaks in quotes counts once.
 *
 * @param header line in which the header starts, from 1; 0 if there is none
 * @param body first line below the header
 * @param skipped the records of the body that are no rows, by their first lines, such as {@code 7,20-22}
 * @param groups for each level from the top, the line that names each group and its last line, such as {@code 4-9,10-12}
 * @param continued those of the skipped records whose texts are added to the row above, in the same notation
 * @param headings the name of each group in a text or above the header, by its line
 * @param rows of a fixed form with formulas: the line of each row, so that a check can name its cells
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Lines(
        long header,
        int headerRows,
        long body,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String skipped,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<LeftOut> leftOut,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> groups,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String continued,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> headings,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Long> rows) {
    /** For formats in which every record is a row. */
    public static final Lines NONE = new Lines(0, 0, 1, "", List.of());

    public Lines {
        leftOut = List.copyOf(leftOut);
        groups = List.copyOf(groups);
        headings = Map.copyOf(headings);
        rows = List.copyOf(rows);
    }

    /** Without the lines of its rows. */
    public Lines(
            long header,
            int headerRows,
            long body,
            String skipped,
            List<LeftOut> leftOut,
            List<String> groups,
            String continued,
            Map<String, String> headings) {
        this(header, headerRows, body, skipped, leftOut, groups, continued, headings, List.of());
    }

    /** Without groups. */
    public Lines(long header, int headerRows, long body, String skipped, List<LeftOut> leftOut) {
        this(header, headerRows, body, skipped, leftOut, List.of(), "", Map.of());
    }

    public Lines withRows(List<Long> lines) {
        return new Lines(header, headerRows, body, skipped, leftOut, groups, continued, headings, lines);
    }

    /** The groups of a level from 1; empty if it has none. */
    public String groupsAt(int level) {
        return level <= groups.size() ? groups.get(level - 1) : "";
    }
}
