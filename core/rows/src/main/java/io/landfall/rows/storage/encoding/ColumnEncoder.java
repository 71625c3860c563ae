package io.landfall.rows.storage.encoding;

import io.landfall.rows.batch.ColumnVector;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageWriter;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.Type.Repetition;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one column of a Parquet row group batch by batch, and passes complete pages to parquet-java. There is one
 * subclass per physical type. Columns start with a dictionary and continue without it if it saves nothing on the first
 * page or grows too large.
 */
public abstract sealed class ColumnEncoder permits NumberColumnEncoder, TextColumnEncoder, BooleanColumnEncoder {
    private @Nullable PageWriter pages;
    private final PrimitiveType type;
    private final boolean optional;
    private final int pageRows;
    private final EncoderBuffers scratch;

    /** Number of missing values in the open page. */
    private int[] missing = new int[64];

    private int missingCount;
    private int rows;
    private int values;
    private long bytes;

    /**
     * Creates an empty column.
     *
     * @param scratch buffers that are shared by the columns of a thread
     */
    ColumnEncoder(ColumnDescriptor column, EncoderBuffers scratch) {
        this.type = column.getPrimitiveType();
        this.optional = type.getRepetition() == Repetition.OPTIONAL;
        this.pageRows = scratch.numbers().length;
        this.scratch = scratch;
    }

    /** Resets the column for another row group. */
    public final void begin(PageWriter writer) {
        pages = writer;
        rows = 0;
        values = 0;
        missingCount = 0;
        bytes = 0;
        forget();
    }

    /** Discards the values of the open page and the dictionary. */
    abstract void forget();

    public final void append(ColumnVector vector, int[] selection, int selected) throws IOException {
        for (int from = 0; from < selected; ) {
            int to = from + Math.min(selected - from, pageRows - rows);
            if (vector.hasMissing()) {
                appendPresent(vector, selection, from, to);
            } else {
                take(vector, selection, from, to);
                rows += to - from;
                values += to - from;
            }
            endFullPage();
            from = to;
        }
    }

    private void appendPresent(ColumnVector vector, int[] selection, int from, int to) {
        boolean[] isMissing = vector.missing();
        int[] present = scratch.selection(to - from);
        int found = 0;
        for (int n = from; n < to; n++) {
            int row = selection[n];
            if (isMissing[row]) {
                addMissing(rows + n - from);
            } else {
                present[found++] = row;
            }
        }
        take(vector, present, 0, found);
        rows += to - from;
        values += found;
    }

    private void addMissing(int row) {
        if (missingCount == missing.length) {
            missing = Arrays.copyOf(missing, missingCount * 2);
        }
        missing[missingCount++] = row;
    }

    /** Starts adding rows that all have a value. Returns how many fit into the open page. */
    public final int begin(int wanted) {
        int taken = Math.min(wanted, pageRows - rows);
        rows += taken;
        values += taken;
        return taken;
    }

    /** Writes the open page if it is full. */
    final void endFullPage() throws IOException {
        if (rows == pageRows) {
            endPage();
        }
    }

    /** Adds the values of some selected rows, none of which are missing. */
    abstract void take(ColumnVector vector, int[] selection, int from, int to);

    /** Encodes the values of the open page and discards them. */
    abstract Encoding encode(LittleEndianBuffer out);

    /** Statistics of the open page's values. */
    abstract Statistics<?> statistics();

    /** The dictionary, if pages use one. */
    abstract Optional<DictionaryPage> dictionary();

    final EncoderBuffers scratch() {
        return scratch;
    }

    final PrimitiveType type() {
        return type;
    }

    /** Bytes written so far, before compression. */
    public final long bytes() {
        return bytes;
    }

    /** Writes the open page and the dictionary. */
    public final void finish() throws IOException {
        if (rows > 0) {
            endPage();
        }
        Optional<DictionaryPage> dictionary = dictionary();
        if (dictionary.isPresent()) {
            writer().writeDictionaryPage(dictionary.get());
        }
    }

    private void endPage() throws IOException {
        Statistics<?> statistics = statistics();
        statistics.incrementNumNulls(rows - values);
        LittleEndianBuffer page = scratch.page();
        page.clear();
        if (optional) {
            page.putInt(0);
            if (values == rows) {
                RunLengthEncoder.encodeRun(1, rows, 1, page);
            } else {
                RunLengthEncoder.encode(levels(), rows, 1, page);
            }
            page.setInt(0, page.size() - Integer.BYTES);
        }
        Encoding encoding = encode(page);
        bytes += page.size();
        writer().writePage(page.content(), rows, rows, statistics, Encoding.RLE, Encoding.RLE, encoding);
        rows = 0;
        values = 0;
        missingCount = 0;
    }

    private PageWriter writer() {
        return Objects.requireNonNull(pages, "begin() comes first");
    }

    private int[] levels() {
        int[] levels = scratch.numbers();
        Arrays.fill(levels, 0, rows, 1);
        for (int n = 0; n < missingCount; n++) {
            levels[missing[n]] = 0;
        }
        return levels;
    }
}
