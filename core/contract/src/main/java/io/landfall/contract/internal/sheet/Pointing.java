package io.landfall.contract.internal.sheet;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;

/**
 * What a person says about a place in one file. It becomes a mark, which finds that place in other files by its content.
 * In JSON all members but the kind may be left out.
 *
 * @param sheet a {@link SheetView.Tab#name()}; empty for the first
 * @param lines as in {@link SheetView.Line#number()}; of a header or a range only the lowest and the highest count
 * @param columns indexes into {@link SheetView.Line#cells()}; of a range only the lowest and the highest count
 */
public record Pointing(
        Kind kind,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String sheet,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Long> lines,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> columns,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String value) {
    /** Sorts the lists. */
    public Pointing {
        lines = lines.stream().distinct().sorted().toList();
        columns = columns.stream().distinct().sorted().toList();
    }

    /** What can be said. A later pointing replaces an earlier one that it contradicts. */
    public enum Kind {
        /** Read the sheet, too. */
        READ_SHEET,
        /** Read the sheet and no other. */
        ONLY_SHEET,
        /** Do not read the sheet. */
        LEAVE_SHEET,
        /** The value names the charset of a text. */
        CHARSET,
        /** The value is one character, or {@code spaces} for any number of them, {@code aligned} for fixed places, or {@code ruled} for those of a ruler. */
        DELIMITER,
        /** From the line on, the header stands down the side, and each column is a row. Later pointings mean the transposed grid. */
        TRANSPOSED,
        /** The lines are the header. */
        HEADER,
        /** The table has no header. */
        NO_HEADER,
        /** The table has only these columns and these lines. Without columns, or without lines, those stay as they are. */
        RANGE,
        /** The rows begin with the line. */
        FIRST_ROW,
        /** The rows end with the line. */
        LAST_ROW,
        /** Lines like these are sums of rows. */
        SUBTOTAL,
        /** Lines like these name the group of the rows below them. The groups become a column. */
        GROUP,
        /** Lines like these are no rows. */
        NO_DATA,
        /** Lines like these are rows. */
        DATA,
        /** One cell above the header becomes a column. */
        TITLE_COLUMN,
        /** One cell above the header has the date of the file. */
        TITLE_DATE,
        /** One cell above the header names the sender. */
        TITLE_SENDER,
        /** A form of one table gets all sections of the file. */
        SECTIONS,
        /** Removes the mark whose {@link SheetView.MarkInForce#id()} is the value. */
        UNMARK
    }
}
