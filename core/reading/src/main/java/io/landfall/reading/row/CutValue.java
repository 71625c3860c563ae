package io.landfall.reading.row;

import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;

/** Notices a text that ends inside its last number: it has no line end, and fewer decimals than all other rows have. */
public final class CutValue {
    private long rows;
    private int usual;
    private int last;

    /** Adds the end of the next row. */
    public void add(String text) {
        usual = rows == 1 || usual == last ? last : 0;
        rows++;
        int start = text.length();
        while (start > 0 && Character.isDigit(text.charAt(start - 1))) {
            start--;
        }
        last = start > 0 && ".,".indexOf(text.charAt(start - 1)) >= 0 ? text.length() - start : 0;
    }

    /** Whether the last row may turn out to be {@linkplain #isShort short}, after further rows. */
    public boolean mayBecomeShort() {
        return rows == 0 || last > 0;
    }

    /** Whether the last row alone has fewer decimals. */
    public boolean isShort() {
        return rows > 2 && last < usual;
    }

    void note(Row row, Decisions decisions) {
        if (isShort() && !row.ended() && row.text(row.size() - 1).matches("[-+\\d.,]*")) {
            decisions.note(Message.of("recording.cut")
                    .with("line", row.line())
                    .with("value", Decisions.shown(row.text(row.size() - 1))));
        }
    }
}
