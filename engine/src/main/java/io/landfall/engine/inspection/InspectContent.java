package io.landfall.engine.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Glob;
import io.landfall.engine.inspection.Inspection.EntryCompanion;
import io.landfall.engine.inspection.LandedFile.Entry;
import io.landfall.format.RecordReaders;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.TextCharset;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a landed file of any format from beginning to end, and says what it is made of. */
public final class InspectContent {
    /** Each is a range with parts of its own, which takes about 30 ms. */
    private static final int MOST_FILES = 2_000;

    private static final int BLOCK = 1 << 20;

    /** A longer companion in a zip would have to be held in memory whole. */
    private static final int MAX_COMPANION_BYTES = 64 << 20;

    private final DatasetContract contract;
    private final long rangeBytes;
    private final List<EntryCompanion> companions = new ArrayList<>();
    private final List<Message> notes = new ArrayList<>();

    public InspectContent(DatasetContract contract, long rangeBytes) {
        this(contract, rangeBytes, Map.of());
    }

    /** Inspects with answers, by the ids of their questions. */
    public InspectContent(DatasetContract contract, long rangeBytes, Map<String, String> answers) {
        this.contract = contract;
        this.rangeBytes = rangeBytes;
    }

    /**
     * Reads the file.
     *
     * @throws UnreadableFileException if it is not what the contract says
     * @throws IOException if HDFS fails
     */
    public Inspection inspect(Original original) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            List<Container.Entry> data = data(container);
            return contract.format() == FileFormat.CSV ? texts(container, data) : tables(container, data);
        }
    }

    /** The entries with rows; companions are kept, and what is neither is noted. */
    private List<Container.Entry> data(Container container) throws IOException {
        if (container.kind() != Container.Kind.ZIP) {
            return container.entries();
        }
        List<Container.Entry> others = new ArrayList<>();
        for (Container.Entry entry : container.entries()) {
            Optional<Companion> companion = contract.arrival().companions().stream()
                    .filter(each -> entry.name().endsWith(each.suffix()))
                    .findFirst();
            if (companion.isPresent()) {
                companions.add(new EntryCompanion(companion.get(), entry.name(), content(container, entry)));
            } else {
                others.add(entry);
            }
        }
        List<Glob> globs = contract.arrival().include().stream().map(Glob::of).toList();
        List<Container.Entry> matching =
                others.stream().filter(entry -> isIncluded(globs, entry.name())).toList();
        List<Container.Entry> data = matching.isEmpty() ? others : matching;
        if (data.isEmpty()) {
            throw new UnreadableFileException("no-entries", Message.of("zip.empty"));
        }
        if (data.size() > MOST_FILES) {
            throw new UnreadableFileException(
                    "too-many-entries",
                    Message.of("zip.many-files").with("files", data.size()).with("max", MOST_FILES));
        }
        if (data.size() < others.size()) {
            notes.add(Message.of("note.zip-left-out")
                    .with("files", others.size() - data.size())
                    .with("patterns", contract.arrival().include()));
        }
        return data;
    }

    private static boolean isIncluded(List<Glob> globs, String name) {
        String fileName = name.substring(name.lastIndexOf('/') + 1);
        return globs.stream().anyMatch(glob -> glob.matches(fileName) || glob.matches(name));
    }

    private static byte[] content(Container container, Container.Entry entry) throws IOException {
        try (InputStream in = container.open(entry.number())) {
            byte[] content = in.readNBytes(MAX_COMPANION_BYTES + 1);
            if (content.length > MAX_COMPANION_BYTES) {
                throw new UnreadableFileException(
                        "companion",
                        Message.of("companion.long-in-zip")
                                .with("file", entry.name())
                                .with("megabytes", MAX_COMPANION_BYTES >> 20));
            }
            return content;
        }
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
        }
        return inspection.finish(companions, notes);
    }

    private String charset(Container container, Container.Entry entry) throws IOException {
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
            try (RecordReader reader = RecordReaders.open(contract, container, entry.number())) {
                Counter counter = new Counter();
                while (reader.read(counter)) {
                    counter.goOn();
                }
                header = reader.fields();
                List<Column> missing = contract.columns().stream()
                        .filter(column -> reader.missing().contains(column.source()))
                        .toList();
                List<Message> unexpected = reader.unexpected().stream()
                        .map(name -> Message.text("'" + name + "'"))
                        .toList();
                notes.addAll(Header.check(missing, unexpected, present(header, missing), contract));
                entries.add(new Entry(entry.number(), entry.name(), false, 0, counter.rows));
                ranges.add(new RecordRange(i, i, 0, counter.rows, rows + 1, 1, counter.rows));
                rows += counter.rows;
            }
        }
        return new Inspection("UTF-8", header, entries, ranges, notes, companions, Optional.empty(), Map.of());
    }

    private static List<String> present(List<String> fields, List<Column> missing) {
        List<String> present = new ArrayList<>(fields);
        missing.forEach(column -> present.remove(column.source()));
        return present;
    }

    /** Counts records. */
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
        public void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length) {
            rows++;
        }
    }
}
