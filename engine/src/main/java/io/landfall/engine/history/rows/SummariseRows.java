package io.landfall.engine.history.rows;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.engine.history.VersionRows.By;
import io.landfall.engine.validation.TypedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the {@link RowSummary} of a file, while its rows are stored or from its parts. */
public final class SummariseRows {
    /** Beyond this, repeated keys are looked for in the parts. */
    private static final int MAX_HASHED_KEYS = 1 << 21;
    /** A summary is a part of the job's state. */
    private static final int MAX_PASSED_SUMS = 5_000;

    private final RowShape shape;
    private final DatasetContract contract;
    private final MonthSums months;
    private final List<long[]> keyHashes = new ArrayList<>();
    private Bounds keys = Bounds.NONE;
    private boolean keysAscend = true;
    private boolean hashesKeys;
    private long rows;
    private RowSummary.Delivery delivery = new RowSummary.Delivery(List.of(), Bounds.NONE);

    /** For rows that are being stored. */
    public SummariseRows(RowShape shape, FileRef file) {
        this(shape);
        this.hashesKeys = shape.rules().displacesByKey(file);
    }

    SummariseRows(RowShape shape) {
        this.shape = shape;
        this.contract = shape.rules().contract();
        this.months = new MonthSums(shape, shape.sums());
    }

    /** Adds the selected rows of a batch. */
    public void add(TypedBatch batch) {
        if (batch.selected() > 0 && contract.sql().isEmpty()) {
            add(shape.block(batch));
        }
    }

    void add(Block block) {
        months.add(block);
        if (!shape.rules().key().isEmpty()) {
            addKeys(block);
        }
        if (!contract.fileRules().delivery().isEmpty()) {
            delivery = delivery.plus(new DeliveryColumns(shape).of(block));
        }
    }

    private void addKeys(Block block) {
        long first = keys.first();
        long last = keys.last();
        for (long number : shape.keyNumbers(block)) {
            keysAscend &= number > last;
            first = Math.min(first, number);
            last = Math.max(last, number);
        }
        keys = new Bounds(first, last);
        rows += block.size();
        hashesKeys &= rows <= MAX_HASHED_KEYS;
        if (hashesKeys) {
            keyHashes.add(shape.hashes(block, By.KEY).high);
        } else {
            keyHashes.clear();
        }
    }

    private boolean hashesAreDistinct() {
        long[] seen = new long[2 * Integer.highestOneBit((int) (rows + rows / 2 + 1))];
        for (long[] hashes : keyHashes) {
            for (long hash : hashes) {
                int slot = (int) (hash >>> 1) & (seen.length - 1);
                for (; seen[slot] != 0; slot = (slot + 1) & (seen.length - 1)) {
                    if (seen[slot] == (hash | 1)) {
                        return false;
                    }
                }
                seen[slot] = hash | 1;
            }
        }
        return true;
    }

    /** Empty if it is large, or if SQL will make other rows of these. */
    public Optional<RowSummary> result() {
        RowSummary summary = summary();
        int sums = 0;
        for (RowSummary.Month month : summary.months()) {
            sums += 1 + month.sums().size();
        }
        return contract.sql().isEmpty() && sums <= MAX_PASSED_SUMS ? Optional.of(summary) : Optional.empty();
    }

    RowSummary summary() {
        return new RowSummary(
                contract.sha256(),
                months.result(),
                shape.rules().key().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RowSummary.Keys(keys, keysAscend || (hashesKeys && hashesAreDistinct()))),
                contract.fileRules().delivery().isEmpty() ? Optional.empty() : Optional.of(delivery));
    }
}
