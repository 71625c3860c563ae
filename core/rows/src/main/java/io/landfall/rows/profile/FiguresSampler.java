package io.landfall.rows.profile;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.rows.batch.TypedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Takes a file's {@link Figures} from the batches that are being stored. It looks at a few hundred rows of each range,
 * whatever its size, and at all days. The result does not depend on where batches end.
 */
public final class FiguresSampler {
    private static final int ROWS_PER_RANGE = 256;

    private final List<ColumnSampler> columns = new ArrayList<>();
    private long sampled;

    /** Valid rows to pass over before the next one is sampled. */
    private long skip;

    public FiguresSampler(List<Column> declared) {
        for (Column column : declared) {
            columns.add(new ColumnSampler(column));
        }
    }

    /** Empty for what is not compared: inputs that no one has sent, and files of a contract that declines it. */
    public static Optional<FiguresSampler> of(FileRef file, DatasetContract contract) {
        boolean isCompared = !file.wasCollected()
                && !file.dataset().equals(Layout.PROBE)
                && contract.fileRules().unusual() != FileRules.UnusualFile.IGNORE;
        return isCompared ? Optional.of(new FiguresSampler(contract.columns())) : Optional.empty();
    }

    /** Adds the selected rows of a batch, which is part of a range with so many rows. */
    public void add(TypedBatch batch, long rowsOfRange) {
        long stride = rowsOfRange / ROWS_PER_RANGE;
        int[] rows = stride > 1 ? choose(batch, stride) : batch.selection();
        int count = stride > 1 ? rows.length : batch.selected();
        sampled += count;
        for (int index = 0; index < columns.size(); index++) {
            columns.get(index).sample(batch.column(index), rows, count);
            columns.get(index).addDays(batch.column(index), batch.selection(), batch.selected());
        }
    }

    /** Steps are uneven, since even ones would always meet the same one of sensors that take turns. */
    private int[] choose(TypedBatch batch, long stride) {
        IntStream.Builder rows = IntStream.builder();
        while (skip < batch.selected()) {
            int row = batch.selectedRow((int) skip);
            rows.add(row);
            skip += new SplittableRandom(batch.rowNumber(row)).nextLong(1, 2 * stride);
        }
        skip -= batch.selected();
        return rows.build().toArray();
    }

    public Figures figures() {
        Map<String, ColumnFigures> byName = new HashMap<>();
        for (ColumnSampler column : columns) {
            byName.put(column.name(), column.figures());
        }
        return new Figures(sampled, byName);
    }
}
