package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Header;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile.Entry;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Puts the tables of a file together, with their ranges. Lines that a layout leaves out are in a range, but are no rows. */
final class TableRanges {
    private static final int BLOCK = 64 << 10;

    private final List<Table> tables = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<RecordRange> ranges = new ArrayList<>();
    private FileFormat format = FileFormat.CSV;
    private String charset = "UTF-8";
    private List<String> header = List.of();
    private long rows;

    /** Cuts a file by its pinned layout. */
    static Inspection pinned(DatasetContract contract, Container container, TableLayout layout, long rangeBytes)
            throws IOException {
        TableRanges all = new TableRanges();
        for (Table table : layout.tables()) {
            if (layout.format() != FileFormat.CSV) {
                all.addRecords(contract, container, layout.format(), table);
                continue;
            }
            TextSource text = new TextSource(
                    () -> container.open(table.entry()), layout.charsetOf(table), table.syntax(), contract.csv());
            boolean seekable = container.kind() == Container.Kind.PLAIN && text.isUnchanged();
            List<String> names = IntStream.of(table.fields().columnOfField())
                    .mapToObj(column ->
                            column < 0 ? "" : contract.columns().get(column).source())
                    .toList();
            all.addText(
                    container.entries().get(table.entry()).name(),
                    text,
                    table,
                    names,
                    scanned(text, table.lines().body(), seekable ? rangeBytes : Long.MAX_VALUE)
                            .finish(),
                    seekable);
        }
        return all.inspection(layout.answers(), List.of(), List.of(), Map.of())
                .audited(layout.checks(), layout.statement());
    }

    static RecordScanner scanned(TextSource text, long body, long rangeBytes) throws IOException {
        RecordScanner scanner = text.scanner(body, rangeBytes);
        byte[] block = new byte[BLOCK];
        try (InputStream in = text.open()) {
            for (int length = in.read(block); length >= 0; length = in.read(block)) {
                scanner.scan(block, 0, length);
            }
        }
        return scanner;
    }

    void addText(
            String name,
            TextSource text,
            Table table,
            List<String> names,
            RecordScanner.Scanned scanned,
            boolean seekable)
            throws UnreadableFileException {
        List<RecordRange> found = scanned.ranges();
        if (text.declared().trailer().isPresent()) {
            TextInspection.checkTrailer(
                    text.declared().trailer().get(),
                    Header.fields(scanned.trailer(), text.dialect()),
                    found.stream().mapToLong(RecordRange::rows).sum());
        }
        begin(name, FileFormat.CSV, text.charset(), names);
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        for (int i = 0; i < found.size(); i++) {
            RecordRange range = found.get(i);
            add(
                    range.start(),
                    range.end(),
                    range.firstLine(),
                    range.rows()
                            - skipped.count(
                                    range.firstLine(),
                                    i + 1 < found.size() ? found.get(i + 1).firstLine() : Long.MAX_VALUE),
                    table);
        }
        tables.add(text.charset().equals(charset) ? table : table.in(text.charset()));
        entries.add(new Entry(table.entry(), name, seekable, scanned.start(), scanned.end()));
    }

    void addRecords(DatasetContract contract, Container container, FileFormat own, Table table) throws IOException {
        String name = container.entries().get(table.entry()).name();
        long count = own.hasSheets()
                ? Formats.book(own, container, table.entry())
                                .sheet(table.syntax())
                                .lines(table.lines().body())
                                .count()
                        - new SkippedLines(table.lines().skipped()).count(0, Long.MAX_VALUE)
                : count(contract, container, own, table);
        begin(
                name,
                own,
                charset,
                contract.columns().stream()
                        .map(column -> table.fields().sources().getOrDefault(column.name(), column.source()))
                        .toList());
        add(0, count, 1, count, table);
        tables.add(table);
        entries.add(new Entry(table.entry(), name, false, 0, count));
    }

    List<Table> tables() {
        return tables;
    }

    /** The format of the tables so far. */
    Optional<FileFormat> format() {
        return Optional.of(format).filter(any -> !tables.isEmpty());
    }

    private static long count(DatasetContract contract, Container container, FileFormat own, Table table)
            throws IOException {
        try (RecordReader reader = Formats.open(contract, container, own, table)) {
            return DeclaredContent.count(reader);
        }
    }

    private void begin(String name, FileFormat own, String ownCharset, List<String> names)
            throws UnreadableFileException {
        if (tables.isEmpty()) {
            format = own;
            charset = ownCharset;
            header = names;
        } else if (own != format) {
            throw new UnreadableFileException(
                    "entries-differ",
                    Message.of("reading.entries-differ")
                            .with("file", name)
                            .with("found", own.title())
                            .with("first", format.title()));
        }
    }

    private void add(long start, long end, long firstLine, long records, Table table) {
        long count = records * table.fields().rowsPerRecord();
        ranges.add(new RecordRange(ranges.size(), entries.size(), start, end, rows + 1, firstLine, count));
        rows += count;
    }

    Inspection inspection(
            Map<String, String> answers, List<Message> notes, List<Check> checks, Map<String, String> parameters) {
        return new Inspection(
                charset,
                header,
                entries,
                ranges,
                notes,
                List.of(),
                Optional.of(new TableLayout(format, charset, tables, answers, "", checks)),
                parameters);
    }
}
