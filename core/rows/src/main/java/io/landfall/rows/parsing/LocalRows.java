package io.landfall.rows.parsing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Parses a file outside of HDFS, with the same result as for a landed one. */
public final class LocalRows {
    private LocalRows() {}

    /**
     * Passes all batches of the file to a consumer. A batch is valid until the consumer returns.
     *
     * @param corrections rows to read in place of those in the file
     */
    public static void read(
            LandedFile file,
            DatasetContract contract,
            Original original,
            Corrections corrections,
            Consumer<SliceBatch> consumer)
            throws IOException {
        read(file, contract, original, corrections, range -> true, consumer);
    }

    /**
     * Passes all batches of some ranges to a consumer.
     *
     * @param wanted whether a range is read; asked when the ones before it were
     */
    public static void read(
            LandedFile file,
            DatasetContract contract,
            Original original,
            Corrections corrections,
            Predicate<RecordRange> wanted,
            Consumer<SliceBatch> consumer)
            throws IOException {
        read(file, contract, original, corrections, wanted, new BatchPool(), batch -> {
            consumer.accept(batch);
            return true;
        });
    }

    /** Passes batches on for as long as more are wanted. */
    public static void readWhile(
            LandedFile file, DatasetContract contract, Original original, BatchPool pool, Predicate<SliceBatch> taker)
            throws IOException {
        read(file, contract, original, Corrections.NONE, range -> true, pool, taker);
    }

    private static void read(
            LandedFile file,
            DatasetContract contract,
            Original original,
            Corrections corrections,
            Predicate<RecordRange> wanted,
            BatchPool pool,
            Predicate<SliceBatch> taker)
            throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            read(file, contract, container, corrections, wanted, pool, taker);
        }
    }

    /** The same for the ranges that a split has of the file, with the contexts that its {@link SplitReader} would give. */
    public static void readWhile(
            UnitSplit split,
            LandedFile file,
            List<RecordRange> ranges,
            DatasetContract contract,
            Original original,
            BatchPool pool,
            Predicate<SliceBatch> taker)
            throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            for (RecordRange range : ranges) {
                RangeContext context =
                        RangeContext.of(split, file, range, contract, range.equals(ranges.get(ranges.size() - 1)));
                if (!read(context, container, Corrections.NONE, pool, taker)) {
                    return;
                }
            }
        }
    }

    /** The same for some ranges, from a container that stays open. */
    public static void readWhile(
            LandedFile file,
            DatasetContract contract,
            Container container,
            Predicate<RecordRange> wanted,
            Predicate<SliceBatch> taker)
            throws IOException {
        read(file, contract, container, Corrections.NONE, wanted, new BatchPool(), taker);
    }

    private static void read(
            LandedFile file,
            DatasetContract contract,
            Container container,
            Corrections corrections,
            Predicate<RecordRange> wanted,
            BatchPool pool,
            Predicate<SliceBatch> taker)
            throws IOException {
        UnitSplit split = new UnitSplit(UnitRef.of(file.file()), LocalDate.EPOCH, 0, 1, false, false);
        for (RecordRange range : file.ranges()) {
            if (!wanted.test(range)) {
                continue;
            }
            RangeContext context = RangeContext.of(
                    split, file, range, contract, range.index() == file.ranges().size() - 1);
            if (!read(context, container, corrections, pool, taker)) {
                return;
            }
        }
    }

    /** Returns whether more batches are wanted. */
    private static boolean read(
            RangeContext context,
            Container container,
            Corrections corrections,
            BatchPool pool,
            Predicate<SliceBatch> taker)
            throws IOException {
        try (BatchReader reader = NameColumns.of(
                CorrectedRows.of(SplitReader.open(context, container, pool), context, corrections), context)) {
            boolean more = true;
            while (more) {
                SliceBatch batch = reader.next();
                if (!taker.test(batch)) {
                    return false;
                }
                more = !batch.isLast();
                pool.giveBack(batch);
            }
            return true;
        }
    }

    /** Where people see some rows of a file, by their numbers. */
    public static Map<Long, RowPlace> places(
            LandedFile file, DatasetContract contract, Original original, NavigableSet<Long> rows) throws IOException {
        Map<Long, RowPlace> places = new HashMap<>();
        if (rows.isEmpty()) {
            return places;
        }
        read(
                file,
                contract,
                original,
                Corrections.NONE,
                range -> !rows.subSet(range.firstRow(), range.firstRow() + range.rows())
                        .isEmpty(),
                new BatchPool(),
                batch -> {
                    rows.subSet(batch.firstRow(), batch.firstRow() + batch.rows())
                            .forEach(row ->
                                    places.put(row, new RowPlace(batch.context().sheet(), batch.line((int)
                                            (row - batch.firstRow())))));
                    return places.size() < rows.size();
                });
        return places;
    }
}
