package io.landfall.audit;

import io.landfall.format.record.Grid;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * All that the audit learns of one text or sheet.
 *
 * @param entry its number in the container, from 0
 * @param sheet empty for a text
 * @param cells all its records from the first line on, with merged cells in each of their rows
 * @param rowCount how many lines are stored or rejected
 */
public record AuditedTable(
        int entry, String sheet, Columns columns, Grid cells, Rows.Source rows, long rowCount, Decided decided) {

    /**
     * What the contract says of the fields.
     *
     * @param delimiter of a text; otherwise 0
     * @param mayHaveSums false for recordings and fixed forms, whose lines are all rows
     */
    public record Columns(List<Field> fields, char delimiter, boolean mayHaveSums) {

        public Columns {
            fields = List.copyOf(fields);
        }
    }

    /**
     * What people said about it.
     *
     * @param marked the lines that a mark or a setting of the contract leaves out
     * @param answered the lines that an answer leaves out
     * @param likeAnswered the lines that an answer about another file leaves out. It explains none that looks like a row
     * @param rows the lines that a mark or an answer calls rows
     * @param fills whether empty cells are said to stand for the value above them
     * @param columns whether the fields that belong to the table are said
     */
    public record Decided(
            LongPredicate marked,
            LongPredicate answered,
            LongPredicate likeAnswered,
            LongPredicate rows,
            boolean fills,
            boolean columns) {

        public static final Decided NOTHING =
                new Decided(line -> false, line -> false, line -> false, line -> false, false, false);
    }
}
