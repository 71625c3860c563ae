package io.landfall.rows.stored;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a few rows of large generations until the next change. The rows that a file updates are compared, added up and paired, and each
 * of these steps would read all parts of their generation.
 */
public final class SelectedRows {
    /** A selection is kept if it has at most one row in so many. */
    private static final int ONE_IN = 4;

    /** Smaller generations are mostly kept as a whole. */
    private static final long MIN_STORED_ROWS = 10_000;

    private final long maxWeight;
    private final Recent<String, Copy> kept;

    public SelectedRows(long memory) {
        this.maxWeight = memory / 2;
        this.kept = new Recent<>(memory);
    }

    /** Passes on some rows of a generation if they are kept, and returns whether they are. */
    public boolean each(Stored stored, RowSet rows, Consumer<Block> consumer) {
        Optional<Copy> known = kept.get(stored.file().key())
                .filter(copy -> rows.minus(copy.rows).isEmpty());
        known.ifPresent(copy -> each(copy.blocks, rows, consumer));
        return known.isPresent();
    }

    /** Passes on some rows of blocks. */
    public static void each(List<Block> blocks, RowSet rows, Consumer<Block> consumer) {
        for (Block block : blocks) {
            Block some = rows.equals(RowSet.ALL) ? block : block.select(rows.indexesIn(block.rowNumbers()));
            if (some.size() > 0) {
                consumer.accept(some);
            }
        }
    }

    public Copy copy(Stored stored, RowSet rows) {
        return new Copy(stored, rows);
    }

    public void clear() {
        kept.clear();
    }

    /** Copies the blocks of a selection while they are read, unless they are too many. */
    public final class Copy {
        private final Stored stored;
        private final RowSet rows;
        private final List<Block> blocks = new ArrayList<>();
        private long weight;
        private boolean fits;

        private Copy(Stored stored, RowSet rows) {
            this.stored = stored;
            this.rows = rows;
            this.fits = stored.rows() >= MIN_STORED_ROWS && rows.size() <= stored.rows() / ONE_IN;
        }

        public void add(Block block) {
            if (fits) {
                Block detached = block.detached();
                blocks.add(detached);
                weight += detached.weight();
                fits = weight <= maxWeight;
            } else {
                blocks.clear();
            }
        }

        /** All blocks were added. */
        public void keep() {
            if (fits) {
                kept.put(stored.file().key(), this, weight + rows.bytes());
            }
        }
    }
}
