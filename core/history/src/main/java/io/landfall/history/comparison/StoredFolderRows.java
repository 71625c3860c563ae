package io.landfall.history.comparison;

import io.landfall.audit.folder.FolderRows;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Measure;
import io.landfall.history.check.AuditFolder;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.CellType;
import io.landfall.rows.stored.Cells;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.RowShape;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Reads stored rows for the audit of a folder. It hashes each cell by itself, and uses none of the comparisons that end rows. */
public final class StoredFolderRows implements AuditFolder.Source {
    /** The rows may take this fraction of the heap. */
    private static final int HEAP_SHARE = 4;

    /** What the audit needs for each row besides its cells. */
    private static final int FURTHER_LONGS = 10;

    private static final long MISSING = 0x5DEECE66DL << 20;
    private static final long FNV_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    private final RowShape shape;
    private final StoredBlocks blocks;

    public StoredFolderRows(Hdfs hdfs, RelationRules rules) {
        this.shape = new RowShape(rules);
        this.blocks = new StoredBlocks(hdfs, shape, Runtime.getRuntime().maxMemory() / HEAP_SHARE / HEAP_SHARE);
    }

    /** Whether the rows of these versions fit into memory. */
    public boolean fit(List<Version> versions) {
        long rows = versions.stream().mapToLong(each -> each.stored().rows()).sum();
        return rows * (shape.compared().size() + FURTHER_LONGS) * Long.BYTES
                <= Runtime.getRuntime().maxMemory() / HEAP_SHARE;
    }

    /** The column whose values are the amounts. */
    public Optional<String> amount() {
        return shape.sums().stream().map(Measure::column).findFirst();
    }

    @Override
    public FolderRows rows(Version version, RowSet ended) throws IOException {
        int size = Math.toIntExact(version.stored().rows());
        Map<String, long[]> columns = new HashMap<>();
        shape.compared().forEach(name -> columns.put(name, new long[size]));
        FolderRows rows = shape.forAudit(
                name -> Objects.requireNonNull(columns.get(name)), new long[size], new double[size], new BitSet());
        int[] read = {0};
        blocks.each(version.stored(), block -> {
            columns.forEach((name, hashes) -> hash(shape.cells(block, name), hashes, read[0]));
            add(block, ended, rows, read[0]);
            read[0] += block.size();
        });
        if (read[0] != size) {
            throw new IOException(version.name() + ": only " + read[0] + " of " + size + " stored rows can be read");
        }
        return rows;
    }

    private void add(Block block, RowSet ended, FolderRows rows, int offset) {
        long[] numbers = block.rowNumbers();
        long[] times = rows.times().isEmpty() ? new long[0] : shape.times(block);
        Cells amounts = amount().map(name -> shape.cells(block, name)).orElseGet(() -> Cells.absent(block.size()));
        for (int row = 0; row < block.size(); row++) {
            rows.ended().set(offset + row, ended.contains(numbers[row]));
            rows.days()[offset + row] = times.length == 0 || times[row] == Micros.NONE
                    ? FolderRows.NO_DAY
                    : Math.floorDiv(times[row], Micros.PER_DAY);
            rows.amounts()[offset + row] = amount(amounts, row);
        }
    }

    private static double amount(Cells cells, int row) {
        if (cells.missing[row] || cells.isText(row)) {
            return 0;
        }
        return cells.type.kind() == CellType.Kind.DOUBLE
                ? Double.longBitsToDouble(cells.numbers[row])
                : BigDecimal.valueOf(cells.numbers[row], cells.type.scale()).doubleValue();
    }

    /** A text has its FNV-1a hash, and any other value its number. */
    private static void hash(Cells cells, long[] hashes, int offset) {
        for (int row = 0; row < cells.size(); row++) {
            long hash = FNV_BASIS;
            if (cells.missing[row]) {
                hash = MISSING;
            } else if (cells.isText(row)) {
                for (byte next : cells.bytes(row)) {
                    hash = (hash ^ Byte.toUnsignedInt(next)) * FNV_PRIME;
                }
            } else {
                hash = cells.numbers[row];
            }
            hashes[offset + row] = hash;
        }
    }
}
