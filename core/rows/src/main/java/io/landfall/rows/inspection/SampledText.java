package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordScanner;
import io.landfall.format.csv.TextGrid;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.text.EightBytes;
import io.landfall.format.text.TextCharset;
import io.landfall.format.value.TotalLabel;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.TextHead;
import io.landfall.reading.landed.Header;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.Findings;
import io.landfall.reading.layout.TableFinder;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.SkippedLines;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the layout of a large text from its head and tail, and its ranges, in one pass. It gives up wherever those two
 * don't settle everything; the whole file is examined then, which also says what is wrong with it.
 */
final class SampledText {
    /** The head is one block, and the tail one to two. */
    static final int BLOCK = 256 << 10;

    private static final int MIN_HEAD_ROWS = 10;
    private static final int MAX_CELLS = 10_000;
    private static final int KEPT_BLOCKS = 3;

    private final DatasetContract contract;
    private final long rangeBytes;
    private final long knownLength;
    private final Map<String, String> answers;
    private final Decisions decisions;
    private final TableFinder finder;
    private final Deque<Block> tail = new ArrayDeque<>();
    private Optional<Begun> begun = Optional.empty();
    private long position;
    private boolean needsProof;

    private record Begun(TableFinder.Matched matched, RecordScanner scanner) {}

    /** A block, and the record that has not ended in it. */
    private record Block(ByteBuffer bytes, long offset, long recordStart, long recordLine) {}

    /** A length of 0 means that it is not known. */
    SampledText(DatasetContract contract, long rangeBytes, long knownLength, Map<String, String> answers) {
        this.contract = contract;
        this.rangeBytes = rangeBytes;
        this.knownLength = knownLength;
        this.answers = answers;
        this.decisions = new Decisions(answers, Decisions.Asker.WAIT);
        this.finder = LayoutSearch.finder(contract, decisions);
    }

    /** Empty unless the text is longer than so many bytes. */
    Optional<Inspection> read(InputStream in, Container.Entry entry, boolean seekable, long minBytes)
            throws IOException {
        byte[] block = new byte[BLOCK];
        int length;
        do {
            length = in.readNBytes(block, 0, BLOCK);
            see(block, length);
        } while (length == BLOCK && begun.isPresent());
        return position > minBytes ? layout(entry, seekable) : Optional.empty();
    }

    /**
     * Whether what was {@linkplain #read read} holds only with a {@link LayoutProof}. A recorder that writes blank lines below its header
     * may write them between its rows too.
     */
    boolean needsProof() {
        return needsProof;
    }

    /** Takes the next {@link #BLOCK} bytes, or the last ones. */
    void see(byte[] block, int length) throws UnreadableFileException {
        begun = unlessUnreadable(() -> {
            Optional<Begun> text = position == 0 ? begin(block, length) : begun;
            if (text.isPresent() && length > 0) {
                scan(text.get().scanner(), block, length);
            }
            return text;
        });
        position += length;
    }

    private void scan(RecordScanner scanner, byte[] block, int length) throws UnreadableFileException {
        scanner.scan(block, 0, length);
        if (knownLength - position <= KEPT_BLOCKS * BLOCK) {
            ByteBuffer copy =
                    tail.size() == KEPT_BLOCKS ? tail.removeFirst().bytes().clear() : ByteBuffer.allocate(BLOCK);
            tail.add(new Block(copy.put(block, 0, length), position, scanner.recordStart(), scanner.recordLine()));
        }
    }

    /** Bad input gives no result. Only memory is read, so any other failure is a defect, for which the file is refused. */
    private <T> Optional<T> unlessUnreadable(IoSupplier<Optional<T>> step) throws UnreadableFileException {
        try {
            return step.get();
        } catch (UnreadableFileException e) {
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw InspectContent.defect(contract, e);
        }
    }

    private Optional<Begun> begin(byte[] block, int length) throws IOException {
        int end = length;
        while (end > 0 && block[end - 1] != '\n' && block[end - 1] != '\r') {
            end--;
        }
        byte[] head = Arrays.copyOf(block, Math.max(0, end - (end > 1 && block[end - 2] == '\r' ? 2 : 1)));
        if (Findings.needsWholeFile(answers)
                || contract.reading().marks().stream()
                        .anyMatch(mark -> mark.mark() != Mark.Kind.CHARSET && mark.mark() != Mark.Kind.DELIMITER)
                || contract.reading().unpivot().isPresent()
                || Container.kindOf(block, length) != Container.Kind.PLAIN) {
            return Optional.empty();
        }
        try (Container container = Container.open(new BytesOriginal(head), ContentLimits.DEFAULT)) {
            if (Formats.recognise(container, 0) != FileFormat.CSV) {
                return Optional.empty();
            }
        }
        if (contract.prefersDeclared() && hasDeclaredHeader(head)) {
            decisions.readAsDeclared();
        }
        TableFinder.Matched matched = finder.match(() -> new ByteArrayInputStream(head));
        TextHead found = matched.head();
        boolean isCharsetOpen =
                contract.csv().charset().equals(CsvDialect.FIND_CHARSET) && EightBytes.areAscii(head, 0, head.length);
        return found.text().isUnchanged()
                        && !isCharsetOpen
                        && !matched.reportsUnnamedColumn(contract)
                        && found.frame().below().size() > MIN_HEAD_ROWS
                ? Optional.of(
                        new Begun(matched, found.text().scanner(found.frame().bodyLine(), rangeBytes)))
                : Optional.empty();
    }

    private boolean hasDeclaredHeader(byte[] head) throws IOException {
        CsvDialect csv = contract.csv();
        try {
            String charset = TextCharset.find(
                    csv.charset(),
                    new ByteArrayInputStream(head),
                    contract.columns().stream().map(Column::source).toList());
            for (Row row : new TextSource(() -> new ByteArrayInputStream(head), charset, Syntax.of(csv), csv)
                    .grid(csv.header().skipLines() + 1L)
                    .first(1, 1)) {
                Header.check(row.cells().stream().map(csv.header().renaming()).toList(), contract);
            }
            return true;
        } catch (UnreadableFileException e) {
            return false;
        }
    }

    /** The result, unless the whole file must be examined. */
    Optional<Inspection> finish(Container.Entry entry, boolean seekable) throws UnreadableFileException {
        return layout(entry, seekable).filter(any -> !needsProof);
    }

    private Optional<Inspection> layout(Container.Entry entry, boolean seekable) throws UnreadableFileException {
        return begun.isPresent() ? unlessUnreadable(() -> finish(begun.get(), entry, seekable)) : Optional.empty();
    }

    private Optional<Inspection> finish(Begun text, Container.Entry entry, boolean seekable) throws IOException {
        TextHead head = text.matched().head();
        Frame frame = head.frame();
        RecordScanner.Scanned scanned = text.scanner().finish();
        int wanted = Math.max(5 * MIN_HEAD_ROWS, MAX_CELLS / frame.names().size());
        List<Row> last = lastRows(head.text().dialect(), wanted);
        if (last.isEmpty()) {
            return Optional.empty();
        }
        List<Row> rows = new ArrayList<>(
                frame.below().subList(0, Math.min(wanted, frame.below().size() - 1)));
        rows.addAll(last);
        Table table = finder.ofText(
                entry.number(),
                text.matched(),
                taker -> {
                    for (Row row : rows) {
                        if (!taker.take(row)) {
                            return;
                        }
                    }
                },
                text.scanner().blankLines(),
                true);
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        long firstFilled = frame.below().stream()
                .filter(row -> row.filled() > 0)
                .findFirst()
                .map(Row::line)
                .orElse(frame.bodyLine());
        needsProof = skipped.count(frame.bodyLine() + 1, firstFilled + 1) > 0;
        boolean isInterrupted = skipped.count(
                                firstFilled + 1, last.get(last.size() / 2).line())
                        > 0
                || table.lines().leftOut().stream()
                        .anyMatch(lines -> Set.of(
                                        LeftOut.Kind.SUBTOTAL, LeftOut.Kind.GROUP_HEADING, LeftOut.Kind.REPEATED_HEADER)
                                .contains(lines.kind()));
        if (isInterrupted
                || table.total()
                        .filter(total -> TotalLabel.of(total.label()) != TotalLabel.SURE)
                        .isPresent()) {
            return Optional.empty();
        }
        TableRanges tables = new TableRanges();
        tables.addText(entry.name(), head.text(), table, frame.names(), scanned, seekable);
        Map<String, String> used = new HashMap<>(decisions.used());
        answers.forEach((id, answer) -> {
            if (id.startsWith(Question.Kind.UNSEEN_ROWS.topic(""))) {
                used.put(id, answer);
            }
        });
        Inspection found = tables.inspection(
                        used,
                        decisions.notes(),
                        decisions.checks(),
                        text.matched().parameters())
                .needing(decisions.growth());
        List<Row> cells = Stream.of(frame.titles(), frame.header(), frame.units(), rows)
                .flatMap(List::stream)
                .toList();
        return Optional.of(SampleAudit.of(contract, found.layout().orElseThrow(), cells))
                .filter(audit -> audit.faults().isEmpty())
                .map(audit -> found.audited(decisions.checks(), Optional.of(audit.statement())));
    }

    private List<Row> lastRows(CsvDialect dialect, int wanted) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        tail.forEach(block -> all.write(block.bytes().array(), 0, block.bytes().position()));
        byte[] bytes = all.toByteArray();
        Block first = tail.getFirst();
        if (first.recordStart() <= first.offset() || bytes[bytes.length - 1] == TextSource.END_MARK) {
            return List.of();
        }
        int start = (int) (first.recordStart() - first.offset());
        int from = bytes[start - 1] == '\r' && bytes[start] == '\n' ? start + 1 : start;
        List<Row> rows = new TextGrid(
                        () -> new ByteArrayInputStream(bytes, from, bytes.length - from),
                        dialect,
                        0,
                        first.recordLine())
                .first(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return rows.subList(Math.max(0, rows.size() - wanted), rows.size());
    }
}
