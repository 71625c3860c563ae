package io.landfall.rows.batch;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A row that goes to quarantine, with everything that is wrong with it.
 *
 * @param row row number in the file, from 1, without the header
 * @param line line number of its start, from 1
 * @param faults the rules that it breaks, in the order of the columns; at least one
 * @param raw the whole record as it is in the file
 * @param sheet the name of its sheet; empty if it has none
 */
public record RejectedRow(long row, long line, List<Fault> faults, String raw, String sheet) {

    public RejectedRow {
        faults = List.copyOf(faults);
    }

    /**
     * A rule that a row breaks.
     *
     * @param column name of the column; empty if the row as a whole is invalid
     * @param rule the rule, such as {@code required} or {@code pattern}
     * @param value the invalid text; empty if it is missing
     * @param reason message for the file's sender, from {@code RejectionMessages}
     */
    public record Fault(String column, String rule, String value, Message reason) {

        /** Files repeat their wrong values, so the stages remember what they worked out for so many faults. */
        public static final int MAX_REMEMBERED = 128;

        /** The rule's key in counts: {@code <column>:<rule>}. */
        public String key() {
            return column + ":" + rule;
        }
    }

    /** The first fault, by which the row is counted. */
    public Fault first() {
        return faults.get(0);
    }

    public String column() {
        return first().column();
    }

    public String rule() {
        return first().rule();
    }

    public String value() {
        return first().value();
    }

    public String key() {
        return first().key();
    }

    public String keys() {
        return faults.size() == 1 ? key() : faults.stream().map(Fault::key).collect(Collectors.joining(", "));
    }

    /** What is wrong with the row, for its sender. */
    public Message coded() {
        Message reason = faults.size() == 1
                ? first().reason()
                : Message.all(faults.stream().map(Fault::reason).toList());
        return sheet.isEmpty()
                ? reason
                : Message.of("sheet.row")
                        .with("sheet", sheet)
                        .with("line", line)
                        .with("reason", reason);
    }

    /** The same in English. */
    public String reason() {
        return coded().english();
    }
}
