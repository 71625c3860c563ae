package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * What the lines of a text are: {@code lines = headerRows + left out + read}. A record with line breaks in quotes counts once.
 *
 * @param header line in which the header starts, from 1; 0 if there is none
 * @param body first line below the header
 * @param skipped the records of the body that are no rows, by their first lines, such as {@code 7,20-22}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Lines(
        long header,
        int headerRows,
        long body,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String skipped,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<LeftOut> leftOut) {
    /** For formats in which every record is a row. */
    public static final Lines NONE = new Lines(0, 0, 1, "", List.of());

    /** Copies the list. */
    public Lines {
        leftOut = List.copyOf(leftOut);
    }
}
