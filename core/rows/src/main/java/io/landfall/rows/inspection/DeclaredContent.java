package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.LeftOut;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.text.TextCharset;
import io.landfall.reading.header.ColumnPresence;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile.Entry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a file from beginning to end as its contract declares it, and in no other way. */
final class DeclaredContent {
    private static final int BLOCK = 8 << 10;

    private final DatasetContract contract;
    private final long rangeBytes;
    private final List<Message> notes = new ArrayList<>();
    private LeftOut blankLines = new LeftOut(LeftOut.Kind.BLANK, 0, List.of());
    private boolean hasOtherNames;

    DeclaredContent(DatasetContract contract, long rangeBytes) {
        this.contract = contract;
        this.rangeBytes = rangeBytes;
    }

    /** Reads the entries, or refuses them. */
    Inspection inspect(Container container, List<Container.Entry> data) throws IOException {
        return contract.format() == FileFormat.CSV ? texts(container, data) : tables(container, data);
    }

    /** The empty lines of the last text. */
    LeftOut blankLines() {
        return blankLines;
    }

    /** Whether records lack a column, or have a name that is none. */
    boolean hasOtherNames() {
        return hasOtherNames;
    }

    private Inspection texts(Container container, List<Container.Entry> data) throws IOException {
        String charset = charset(container, data.get(0));
        String textCharset = TextCharset.isUtf16(charset) ? "UTF-8" : charset;
        boolean seekable = container.kind() == Container.Kind.PLAIN && textCharset.equals(charset);
        CsvDialect dialect = contract.csv().in(textCharset);
        TextInspection inspection = new TextInspection(contract, charset, textCharset);
        byte[] block = new byte[BLOCK];
        for (int i = 0; i < data.size(); i++) {
            Container.Entry entry = data.get(i);
            RecordScanner scanner = new RecordScanner(
                    dialect, seekable ? rangeBytes : Long.MAX_VALUE, i, inspection.rangeCount(), inspection.rowCount());
            try (InputStream in = TextCharset.utf8(container.open(entry.number()), charset)) {
                for (int length = in.read(block); length >= 0; length = in.read(block)) {
                    scanner.scan(block, 0, length);
                }
            }
            inspection.entry(entry.number(), entry.name(), seekable, scanner.finish());
            blankLines = scanner.blankLines();
        }
        return inspection.finish();
    }

    private String charset(Container container, Container.Entry entry) throws IOException {
        if (!contract.csv().charset().equals(CsvDialect.FIND_CHARSET)) {
            return TextCharset.find(
                    contract.csv().charset(), new ByteArrayInputStream(container.head(entry.number())), List.of());
        }
        List<String> words = contract.columns().stream().map(Column::source).toList();
        try (InputStream in = container.open(entry.number())) {
            return TextCharset.find(contract.csv().charset(), in, words);
        }
    }

    private Inspection tables(Container container, List<Container.Entry> data) throws IOException {
        List<Entry> entries = new ArrayList<>();
        List<RecordRange> ranges = new ArrayList<>();
        List<String> header = List.of();
        long rows = 0;
        for (int i = 0; i < data.size(); i++) {
            Container.Entry entry = data.get(i);
            try (RecordReader reader = Formats.open(contract, container, entry.number())) {
                long count = count(reader);
                header = reader.fields();
                List<Column> missing = contract.columns().stream()
                        .filter(column -> reader.missing().contains(column.source()))
                        .toList();
                List<Message> unexpected = reader.unexpected().stream()
                        .map(name -> Message.text("'" + name + "'"))
                        .toList();
                notes.addAll(ColumnPresence.check(missing, unexpected, present(header, missing), contract));
                entries.add(new Entry(entry.number(), entry.name(), false, 0, count));
                ranges.add(new RecordRange(i, i, 0, count, rows + 1, 1, count));
                rows += count;
                hasOtherNames |= !missing.isEmpty() || !unexpected.isEmpty();
            }
        }
        return new Inspection("UTF-8", header, entries, ranges, notes, List.of(), Optional.empty(), Map.of());
    }

    private static List<String> present(List<String> fields, List<Column> missing) {
        List<String> present = new ArrayList<>(fields);
        missing.forEach(column -> present.remove(column.source()));
        return present;
    }

    static long count(RecordReader reader) throws IOException {
        Counter counter = new Counter();
        while (reader.read(counter)) {
            counter.goOn();
        }
        return counter.rows;
    }

    private static final class Counter implements RecordSink {
        private static final long PORTION = 100_000;

        private long rows;
        private long fullAt = PORTION;

        void goOn() {
            fullAt = rows + PORTION;
        }

        @Override
        public boolean isFull() {
            return rows >= fullAt;
        }

        @Override
        public void begin(long line) {
            // only ends are counted
        }

        @Override
        public void value(int field, byte[] utf8, int offset, int length) {
            // only ends are counted
        }

        @Override
        public void end(byte[] raw, int offset, int length) {
            rows++;
        }

        @Override
        public void end(Supplier<String> raw) {
            rows++;
        }

        @Override
        public void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length) {
            rows++;
        }
    }
}
