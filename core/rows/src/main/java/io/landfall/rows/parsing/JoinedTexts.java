package io.landfall.rows.parsing;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.reading.Table;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Adds the texts of {@link Lines#continued()} to the rows above them. They are collected beforehand, since a row and its further lines
 * may lie in different batches or ranges.
 */
final class JoinedTexts implements BatchReader {
    private final BatchReader rows;
    private final Charset charset;

    /** By column, and by the line of the row. */
    private final Map<Integer, Map<Long, String>> texts;

    private JoinedTexts(BatchReader rows, Charset charset, Map<Integer, Map<Long, String>> texts) {
        this.texts = texts;
        this.rows = rows;
        this.charset = charset;
    }

    static boolean isNeededBy(RangeContext context) {
        return context.table()
                .filter(table -> !table.lines().continued().isEmpty())
                .isPresent();
    }

    static BatchReader of(RangeContext context, Container container, IoSupplier<BatchReader> rows) throws IOException {
        if (!isNeededBy(context)) {
            return rows.get();
        }
        Map<Integer, Map<Long, String>> texts = collect(context, container);
        return new JoinedTexts(rows.get(), Charset.forName(context.dialect().charset()), texts);
    }

    private static Map<Integer, Map<Long, String>> collect(RangeContext context, Container container)
            throws IOException {
        Table table = context.table().orElseThrow();
        SkippedLines continued = new SkippedLines(table.lines().continued());
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        Map<Integer, Map<Long, String>> texts = new HashMap<>();
        Row[] head = {new Row(0, List.of())};
        long[] left = {context.range().rows()};
        body(context, container, table).read(row -> {
            if (!skipped.contains(row.line())) {
                head[0] = row;
                return left[0]-- > 0;
            }
            for (int field = 0; continued.contains(row.line()) && field < context.fields(); field++) {
                if (context.columnOfField()[field] >= 0 && !row.isBlank(field)) {
                    Map<Long, String> column =
                            texts.computeIfAbsent(context.columnOfField()[field], any -> new HashMap<>());
                    column.put(
                            head[0].line(),
                            (column.getOrDefault(head[0].line(), head[0].text(field)) + " " + row.text(field))
                                    .stripLeading());
                }
            }
            return true;
        });
        return texts;
    }

    private static Grid body(RangeContext context, Container container, Table table) throws IOException {
        return context.isDelimited()
                ? new TextSource(
                                () -> container.open(table.entry()),
                                context.charset(),
                                table.syntax(),
                                context.contract().csv())
                        .grid(context.range().firstLine())
                : Formats.book(context.format(), container, table.entry())
                        .sheet(table.syntax())
                        .grid(
                                IntStream.range(0, context.fields()).toArray(),
                                table.lines().body(),
                                true);
    }

    @Override
    public SliceBatch next() throws IOException {
        SliceBatch batch = rows.next();
        texts.forEach((column, byLine) -> {
            Map<Integer, byte[]> joined = new HashMap<>();
            for (int row = 0; row < batch.rows(); row++) {
                String text = byLine.get(batch.line(row));
                if (text != null) {
                    joined.put(row, text.getBytes(charset));
                }
            }
            batch.replace(column, joined);
        });
        return batch;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
