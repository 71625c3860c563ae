package io.landfall.rows.stored;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.parquet.schema.PrimitiveType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of files one file after the other. Small files share parts in any order, so a shared part is read once for as many
 * of the next files as fit the memory. A file's own parts are streamed.
 */
public final class OrderedRows {
    /** What a cell takes in memory, without the bytes of its text. */
    private static final int BYTES_PER_CELL = 32;

    private final Hdfs hdfs;
    private final RowShape shape;
    private final List<LedgerEntry> files;
    private final Part.Kind kind;
    private final long memory;
    private final Set<String> next = new HashSet<>();
    private final Map<String, Map<String, List<Block>>> shared = new HashMap<>();

    /** Reads one kind of parts, and keeps about so many bytes of them. */
    public OrderedRows(Hdfs hdfs, RowShape shape, List<LedgerEntry> files, Part.Kind kind, long memory) {
        this.hdfs = hdfs;
        this.shape = shape;
        this.files = files;
        this.kind = kind;
        this.memory = memory;
    }

    /** Takes the number that a row has in its file, and its values, which it may keep. */
    public interface Taker {
        void take(long number, @Nullable Object[] values) throws IOException;
    }

    /**
     * Passes some rows of a file on, as they are stored.
     *
     * @param file its index; ascending ones are fast
     * @param columns in the order of the values. One that is stored with another type gets that of today, and one that is not stored is null
     */
    public void read(int file, RowSet rows, Map<String, PrimitiveType> columns, Taker taker) throws IOException {
        String key = files.get(file).file().key();
        Consumer<Block> taking = block -> take(block, columns, taker);
        if (!next.contains(key)) {
            chooseNext(file, columns.size());
        }
        for (Part part : files.get(file).parts(kind)) {
            if (!shared.containsKey(part.path())) {
                try (PartReader reader = new PartReader(hdfs, part.path())) {
                    if (reader.rows() == part.rows()) {
                        reader.each(rows, taking);
                    } else {
                        shared.put(part.path(), reader.byFile(next::contains));
                    }
                }
            }
            SelectedRows.each(shared.getOrDefault(part.path(), Map.of()).getOrDefault(key, List.of()), rows, taking);
        }
    }

    private void chooseNext(int first, int columns) {
        next.clear();
        shared.clear();
        long bytes = 0;
        for (int i = first; i < files.size() && bytes < memory; i++) {
            LedgerEntry file = files.get(i);
            next.add(file.file().key());
            bytes += file.bytes()
                    + file.parts(kind).stream().mapToLong(Part::rows).sum() * columns * BYTES_PER_CELL;
        }
    }

    private void take(Block block, Map<String, PrimitiveType> columns, Taker taker) {
        List<Cells> cells = new ArrayList<>();
        columns.forEach((name, type) -> {
            Cells stored = block.column(name);
            boolean hasOtherType = block.names().contains(name) && !stored.type.equals(PartReader.typeOf(type));
            cells.add(hasOtherType ? shape.cells(block, name) : stored);
        });
        long[] numbers = block.rowNumbers();
        try {
            for (int row = 0; row < numbers.length; row++) {
                @Nullable Object[] values = new Object[cells.size()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = cells.get(i).value(row);
                }
                taker.take(numbers[row], values);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
