package io.landfall.engine.draft;

import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects the first rows of a sheet, from which its header is found as that of a text. */
final class SheetSample implements RecordSink {
    /** How many columns are looked at. */
    static final int COLUMNS = 200;

    private static final int MOST_ROWS = 1_000;

    private final String[] cells = new String[COLUMNS];
    private final List<TextSample.Row> rows = new ArrayList<>();
    private long line;
    private int width;

    /** The rows, all with the same number of cells. */
    TextSample rows() {
        return TextSample.of(rows.stream()
                .map(row -> new TextSample.Row(row.line(), row.cells().subList(0, width)))
                .toList());
    }

    @Override
    public boolean isFull() {
        return rows.size() == MOST_ROWS;
    }

    @Override
    public void begin(long rowOfSheet) {
        line = rowOfSheet;
        Arrays.fill(cells, "");
    }

    @Override
    public void value(int field, byte[] utf8, int offset, int length) {
        cells[field] = new String(utf8, offset, length, StandardCharsets.UTF_8);
        width = length == 0 ? width : Math.max(width, field + 1);
    }

    @Override
    public void end(byte[] raw, int offset, int length) {
        if (!isFull()) {
            rows.add(new TextSample.Row((int) line, List.of(cells)));
        }
    }

    @Override
    public void malformed(long lineOfRow, String rule, Message reason, byte[] raw, int offset, int length) {
        // It says nothing of the header.
    }
}
