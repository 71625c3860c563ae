package io.landfall.drafting.sample;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.reading.Lines;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.TextHead;
import io.landfall.reading.layout.TableFinder;
import io.landfall.reading.layout.WrittenOnce;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a draft reads in place of a large text: its first and last records, records from even places between, and those with a cell
 * that is {@linkplain SeenCells unusual}. So one value with more decimals among millions is in it.
 */
final class ShortText {
    private static final int DELIMITER_BYTES = 8 << 10;

    /** A row may be a sum if it lacks one in so many of the cells that all first rows have. */
    private static final int FEW_CELLS = 3;

    private final PickRecords.Picked picked;
    private final TextHead head;
    private final Lines lines;
    private final List<Row> rows;

    private ShortText(PickRecords.Picked picked, TextHead head, Lines lines, List<Row> rows) {
        this.lines = lines;
        this.picked = picked;
        this.head = head;
        this.rows = rows;
    }

    /** Empty if the text must be read whole. */
    static Optional<ShortText> of(Container container, int entry, String charset, SampleSize size, Decisions decisions)
            throws IOException {
        Optional<TextSource> start = isSmall(container, size) ? Optional.empty() : start(container, entry, charset);
        Optional<PickRecords.Picked> picked = start.isEmpty()
                ? Optional.empty()
                : pick(container, entry, start.get().dialect(), size);
        if (picked.isEmpty()) {
            return Optional.empty();
        }
        TextHead head = TextHead.guess(picked.get()::open, charset, decisions);
        return head.text().syntax().equals(start.orElseThrow().syntax())
                ? of(picked.get(), head, decisions)
                : Optional.empty();
    }

    /** The same without a search for the header; also empty unless the text begins with the plain header of another table. */
    static Optional<ShortText> like(FoundTable other, Container container, SampleSize size, Decisions decisions)
            throws IOException {
        Optional<PickRecords.Picked> picked =
                isSmall(container, size) ? Optional.empty() : pick(container, 0, other.dialect(), size);
        Optional<TextHead> head = picked.isEmpty() ? Optional.empty() : other.headOf(picked.get()::open, decisions);
        return head.isPresent() && head.get().text().isUnchanged()
                ? of(picked.orElseThrow(), head.get(), decisions)
                : Optional.empty();
    }

    private static boolean isSmall(Container container, SampleSize size) throws IOException {
        return container.kind() == Container.Kind.PLAIN && container.length() <= size.wholeBytes();
    }

    private static Optional<PickRecords.Picked> pick(
            Container container, int entry, CsvDialect dialect, SampleSize size) throws IOException {
        // The rows of a compressed text are not read again, so a short one is read whole also among many.
        SampleSize own = container.kind() == Container.Kind.PLAIN ? size : size.alone();
        try (InputStream in = container.open(entry);
                SecondHalf half = container.kind() == Container.Kind.PLAIN
                        ? SecondHalf.of(container.seekable(entry), SecondHalf.MIN_BYTES)
                        : SecondHalf.ofStream()) {
            return new PickRecords(own, container.length()).read(in, dialect, half);
        }
    }

    /** Its first lines with their delimiter; empty if there are no others, or if its bytes can't be split as they are. */
    private static Optional<TextSource> start(Container container, int entry, String charset) throws IOException {
        TextEnds start = new TextEnds(container, entry, DELIMITER_BYTES);
        if (start.isWhole()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                            TextHead.likeliest(start.head(), charset, new Decisions(Map.of(), Decisions.Asker.ASSUME)))
                    .filter(TextSource::isUnchanged);
        } catch (UnreadableFileException e) {
            return Optional.empty(); // the whole text is refused with its own reason, or can be read after all
        }
    }

    /** Only all rows show which lines are sums, and what a row takes from those above it. So no line between may look like that. */
    private static Optional<ShortText> of(PickRecords.Picked picked, TextHead head, Decisions decisions)
            throws IOException {
        Frame frame = head.frame();
        Grid body = Excerpt.of(head.text().grid(frame.bodyLine()), Long.MAX_VALUE, true)
                .grid();
        Lines lines = TableFinder.linesOfSample(body, frame);
        List<Row> rows = new ArrayList<>();
        TableFinder.withoutSkipped(body, lines).read(rows::add);
        ShortText text = new ShortText(picked, head, lines, rows);
        boolean isPlain = !rows.isEmpty()
                && lines.groups().isEmpty()
                && new SkippedLines(lines.skipped())
                                .count(
                                        rows.get(0).line(),
                                        rows.get(rows.size() - 1).line())
                        == 0
                && text.hasFullRows()
                && WrittenOnce.settle(frame, lines, field -> true, decisions).isEmpty();
        return isPlain ? Optional.of(text) : Optional.empty();
    }

    private boolean hasFullRows() {
        int[] filled = IntStream.range(0, head.frame().names().size())
                .filter(field -> rows.stream().takeWhile(this::isInHead).noneMatch(row -> row.isBlank(field)))
                .toArray();
        return rows.stream()
                .allMatch(row ->
                        FEW_CELLS * IntStream.of(filled).filter(row::isBlank).count() < filled.length);
    }

    private boolean isInHead(Row row) {
        return row.line() <= picked.headLines();
    }

    TextHead head() {
        return head;
    }

    /** The lines of its picked text that are no rows. */
    Lines lines() {
        return lines;
    }

    /** The rows that were picked. */
    Grid rows() {
        return new Excerpt(rows, List.of(), true, rows.size()).grid();
    }

    /** The rows of the whole text. */
    Grid allRows(TextSource.Bytes whole) {
        TextSource text = head.text();
        Grid records = new TextSource(whole, text.charset(), text.syntax(), text.declared())
                .grid(rows.get(0).line());
        long count = rows.size() + picked.omitted();
        return taker -> {
            long[] left = {count};
            records.read(row -> taker.take(row) && --left[0] > 0);
        };
    }

    boolean isRepeated(int field) {
        return picked.repeated().get(field);
    }

    /** The first and the last of its rows, as those of the whole text. */
    Excerpt ofWhole(Excerpt own) {
        List<Row> all = Stream.concat(own.head().stream(), own.tail().stream()).toList();
        return new Excerpt(
                own.head().stream().takeWhile(this::isInHead).toList(),
                List.copyOf(all.subList(Math.max(0, all.size() - Excerpt.TAIL_ROWS), all.size())),
                false,
                own.rows() + picked.omitted());
    }
}
