package io.landfall.rows.export;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.reading.Statement;
import io.landfall.rows.parsing.SliceBatch;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Where the rows of a file begin in it, which its parts don't store. Rows on consecutive lines take no space. */
public final class RowLines {
    /** Pairs of a row and its line, for each row that is not on the line after the row before. */
    private long[] starts = new long[2];

    private int size;
    private final NavigableMap<Long, String> sheets = new TreeMap<>();

    /** Adds rows that follow the known ones. */
    public void add(SliceBatch batch) {
        if (batch.rows() > 0) {
            addSheet(batch.firstRow(), batch.context().sheet());
        }
        for (int row = 0; row < batch.rows(); row++) {
            add(batch.firstRow() + row, batch.line(row));
        }
    }

    /** Adds the rows of a later range. */
    public RowLines followedBy(RowLines later) {
        for (int i = 0; i < later.size; i += 2) {
            add(later.starts[i], later.starts[i + 1]);
        }
        later.sheets.forEach(this::addSheet);
        return this;
    }

    private void add(long row, long line) {
        if (size == 0 || line - row != starts[size - 1] - starts[size - 2]) {
            starts = size == starts.length ? Arrays.copyOf(starts, 2 * size) : starts;
            starts[size++] = row;
            starts[size++] = line;
        }
    }

    private void addSheet(long row, String sheet) {
        if (sheets.isEmpty() || !sheets.lastEntry().getValue().equals(sheet)) {
            sheets.put(row, sheet);
        }
    }

    /** Where some rows begin, for a file that is no container of several. */
    public List<Statement.Place> places(RowSet rows) {
        Map<String, StringJoiner> spans = new LinkedHashMap<>();
        for (RowSet.Run run : rows.runs()) {
            for (long row = run.first(); row <= run.last(); row = nextBreak(row)) {
                long last = Math.min(run.last(), nextBreak(row) - 1);
                spans.computeIfAbsent(sheet(row), any -> new StringJoiner(","))
                        .add(line(row) + (last == row ? "" : "-" + line(last)));
            }
        }
        return spans.entrySet().stream()
                .map(sheet ->
                        new Statement.Place(0, sheet.getKey(), sheet.getValue().toString()))
                .toList();
    }

    boolean hasSheets() {
        return sheets.size() > 1;
    }

    /** Empty if the file has no sheets. */
    String sheet(long row) {
        Map.Entry<Long, String> sheet = sheets.floorEntry(row);
        return sheet == null ? "" : sheet.getValue();
    }

    long line(long row) {
        int start = start(row);
        return starts[start + 1] + row - starts[start];
    }

    /** The first later row that is not on the next line of the same sheet. */
    long nextBreak(long row) {
        int next = start(row) + 2;
        return Math.min(
                next < size ? starts[next] : Long.MAX_VALUE,
                Objects.requireNonNullElse(sheets.higherKey(row), Long.MAX_VALUE));
    }

    private int start(long row) {
        int low = 0;
        int high = size / 2 - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (starts[2 * middle] <= row) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return 2 * low;
    }
}
