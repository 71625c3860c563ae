package io.landfall.format.record;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The records of a reader as cells. Unreadable records have no cells, and are passed over. */
public record RecordGrid(IoSupplier<RecordReader> opener) implements Grid {
    @Override
    public void read(Taker taker) throws IOException {
        readAndCountUnreadable(taker);
    }

    /** Returns how many records were passed over; 0 if the taker stopped before the end. */
    public long readAndCountUnreadable(Taker taker) throws IOException {
        try (RecordReader reader = opener.get()) {
            Cells sink = new Cells(reader.fields().size());
            for (boolean more = true; more; sink.rows.clear()) {
                more = reader.read(sink);
                for (Row row : sink.rows) {
                    if (!taker.take(row)) {
                        return 0;
                    }
                }
            }
            return sink.unreadable;
        }
    }

    private static final class Cells implements RecordSink {
        private final List<Row> rows = new ArrayList<>();
        private final String[] cells;
        private long current;
        private long unreadable;

        Cells(int fields) {
            cells = new String[fields];
        }

        @Override
        public boolean isFull() {
            return !rows.isEmpty();
        }

        @Override
        public void begin(long line) {
            current = line;
            Arrays.fill(cells, "");
        }

        @Override
        public void value(int field, byte[] utf8, int offset, int length) {
            cells[field] = new String(utf8, offset, length, StandardCharsets.UTF_8);
        }

        @Override
        public void end(byte[] raw, int offset, int length) {
            rows.add(new Row(current, List.of(cells)));
        }

        @Override
        public void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length) {
            unreadable++;
        }
    }
}
