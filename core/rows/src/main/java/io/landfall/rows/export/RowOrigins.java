package io.landfall.rows.export;

import io.landfall.rows.storage.encoding.EncoderBuffers;
import io.landfall.rows.storage.encoding.NumberColumnEncoder;
import io.landfall.rows.storage.encoding.TextColumnEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageWriter;

/** The rows of a row group that count, each with its file, sheet and line. */
final class RowOrigins {
    private static final int PAGE_ROWS = 20_000;
    private static final int DICTIONARY_BYTES = 1 << 20;
    private static final int[] CONSECUTIVE = IntStream.range(0, PAGE_ROWS).toArray();

    private final BitSet counting = new BitSet();
    private final List<Run> runs = new ArrayList<>();

    /** Rows that count and are on consecutive lines. */
    private record Run(CountingFile file, long firstRow, int rows) {}

    /** Adds the rows of a file, which have some places among the row numbers of the group. */
    void add(CountingFile file, long[] numbers, int from, int to) {
        for (int first = from; first < to; ) {
            int end = first + 1;
            if (!file.ended().contains(numbers[first])) {
                long limit = file.lines().nextBreak(numbers[first]);
                while (end < to
                        && end - first < PAGE_ROWS
                        && numbers[end] == numbers[end - 1] + 1
                        && numbers[end] < limit
                        && !file.ended().contains(numbers[end])) {
                    end++;
                }
                counting.set(first, end);
                runs.add(new Run(file, numbers[first], end - first));
            }
            first = end;
        }
    }

    /** Their places in the group. */
    BitSet counting() {
        return counting;
    }

    void writeFiles(ColumnDescriptor column, PageWriter pages) throws IOException {
        writeOfFiles(column, pages, file -> file.version().name());
    }

    /** Writes one text for all rows of each file. */
    void writeOfFiles(ColumnDescriptor column, PageWriter pages, Function<CountingFile, String> text)
            throws IOException {
        writeTexts(column, pages, run -> text.apply(run.file()));
    }

    void writeSheets(ColumnDescriptor column, PageWriter pages) throws IOException {
        writeTexts(column, pages, run -> run.file().lines().sheet(run.firstRow()));
    }

    private void writeTexts(ColumnDescriptor column, PageWriter pages, Function<Run, String> text) throws IOException {
        TextColumnEncoder encoder = new TextColumnEncoder(column, new EncoderBuffers(PAGE_ROWS), DICTIONARY_BYTES);
        encoder.begin(pages);
        for (Run run : runs) {
            encoder.appendConstant(text.apply(run).getBytes(StandardCharsets.UTF_8), run.rows());
        }
        encoder.finish();
    }

    void writeLines(ColumnDescriptor column, PageWriter pages) throws IOException {
        NumberColumnEncoder encoder = new NumberColumnEncoder(column, new EncoderBuffers(PAGE_ROWS), 0);
        encoder.begin(pages);
        for (Run run : runs) {
            encoder.appendNumbers(run.file().lines().line(run.firstRow()), CONSECUTIVE, run.rows());
        }
        encoder.finish();
    }
}
