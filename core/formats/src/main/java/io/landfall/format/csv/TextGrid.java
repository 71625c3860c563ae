package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.text.TextCharset;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The cells of a delimited text, by the parser that also reads its rows. What follows a quote that is never closed is one
 * misquoted record without cells.
 *
 * @param skipLines lines to pass over, whatever quotes they have
 * @param firstLine number of the line after those
 */
public record TextGrid(TextSource.Bytes bytes, CsvDialect dialect, long skipLines, long firstLine) implements Grid {
    /** More is no table but a mistaken delimiter, or an attack on memory. A longer record is cut behind one more. */
    public static final int MAX_FIELDS = 20_000;

    private static final int[] ALL_FIELDS = IntStream.rangeClosed(0, MAX_FIELDS).toArray();
    private static final int BLOCK = 32 << 10;
    private static final int MARK_BYTES = 3;

    @Override
    public void read(Taker taker) throws IOException {
        try (InputStream in = new BufferedInputStream(bytes.open())) {
            skipStart(in);
            CsvParser parser = new CsvParser(dialect, ALL_FIELDS, firstLine);
            Cells sink = new Cells(dialect);
            while (true) {
                sink.end += in.readNBytes(sink.data, sink.end, sink.data.length - sink.end);
                boolean isEnd = sink.end < sink.data.length;
                int parsed = parser.parse(sink, 0, sink.end, isEnd);
                for (Row row : sink.rows) {
                    if (!taker.take(row)) {
                        return;
                    }
                }
                if (isEnd || sink.end - parsed > RecordScanner.MAX_RECORD_BYTES) {
                    if (parsed < sink.end) {
                        byte last = sink.data[sink.end - 1];
                        taker.take(new Row(parser.line(), List.of(), true, last == '\n' || last == '\r'));
                    }
                    return;
                }
                sink.keepFrom(parsed);
            }
        }
    }

    private void skipStart(InputStream in) throws IOException {
        in.mark(MARK_BYTES);
        byte[] start = in.readNBytes(MARK_BYTES);
        if (!TextCharset.hasMarkOfUtf8(start, start.length)) {
            in.reset();
        }
        for (long left = skipLines; left > 0; ) {
            int next = in.read();
            if (next == '\r') {
                in.mark(1);
                if (in.read() != '\n') {
                    in.reset();
                }
            }
            left -= next == '\r' || next == '\n' || next < 0 ? 1 : 0;
        }
    }

    private static final class Cells implements FieldSink {
        /** Bounds the rows in memory after a long record has made the buffer grow. */
        private static final int MAX_GROWTH = 1 << 20;

        private final CsvDialect dialect;
        private final Charset charset;
        private final List<Row> rows = new ArrayList<>();
        private final List<String> cells = new ArrayList<>();
        private byte[] data = new byte[BLOCK];
        private int end;

        Cells(CsvDialect dialect) {
            this.dialect = dialect;
            this.charset = Charset.forName(dialect.charset());
        }

        void keepFrom(int start) {
            end -= start;
            data = Arrays.copyOfRange(data, start, start + end + Math.max(BLOCK, Math.min(end, MAX_GROWTH)));
            rows.clear();
            cells.clear();
        }

        @Override
        public byte[] data() {
            return data;
        }

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public void field(int column, int start, int length, boolean escaped) {
            if (column == 0) {
                cells.clear();
            }
            cells.add(
                    escaped
                            ? new String(CsvParser.unescaped(data, start, length, dialect), charset)
                            : new String(data, start, length, charset));
        }

        @Override
        public void endRow(int recordStart, int recordLength, int fields, long line) {
            add(line, false, recordStart + recordLength);
        }

        @Override
        public void endMisquoted(int recordStart, int recordLength, int fields, long line) {
            add(line, true, recordStart + recordLength);
        }

        private void add(long line, boolean misquoted, int recordEnd) {
            rows.add(new Row(line, List.copyOf(cells), misquoted, recordEnd < end));
            cells.clear();
        }
    }
}
