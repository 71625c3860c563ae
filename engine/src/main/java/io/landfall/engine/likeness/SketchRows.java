package io.landfall.engine.likeness;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.engine.validation.ColumnVector;
import io.landfall.engine.validation.TypedBatch;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes the {@link RowSketch} of a file from its typed values, so that its format and the order of its columns don't matter. */
public final class SketchRows {
    /** Rows and keys are sampled from so many values at the beginning, so that a large file costs no more than a small one. */
    private static final int MAX_VALUES = 200_000;

    /** Leaves nine digits of a floating-point number: a workbook has 15 where a text may have 17. */
    private static final int DROPPED_BITS = 22;

    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private final List<Column> columns;
    private final List<String> key;
    private final Predicate<Column> compared;
    private final List<String> identifying;
    private final Optional<Column> time;
    private final Smallest rows = new Smallest();
    private final Smallest keys = new Smallest();
    private final Smallest delivery = new Smallest();
    private long first = Long.MAX_VALUE;
    private long last = Long.MIN_VALUE;

    public SketchRows(DatasetContract contract) {
        columns = contract.columns();
        key = keyOf(contract);
        compared = column -> isCompared(column, contract);
        identifying = contract.fileRules().delivery();
        time = columns.stream()
                .filter(column -> identifying.contains(column.name())
                        && (column.type() instanceof ColumnType.Date || column.type() instanceof ColumnType.Timestamp))
                .findFirst();
    }

    /** The primary key, or else a unique column; empty if there is neither. */
    public static List<String> keyOf(DatasetContract contract) {
        List<List<String>> all = contract.fileRules().keys();
        return all.isEmpty() ? List.of() : all.get(all.size() - 1);
    }

    /** A copy may have other sheets, or none, so their names count only as a part of the key. */
    public static boolean isCompared(Column column, DatasetContract contract) {
        return !contract.reading().fromSheet().contains(column.name())
                || keyOf(contract).contains(column.name());
    }

    /** Adds the selected rows of a batch. */
    public void add(TypedBatch batch) {
        int sampled = 0;
        int lastRow = MAX_VALUES / columns.size();
        while (sampled < batch.selected() && batch.rowNumber(batch.selectedRow(sampled)) <= lastRow) {
            sampled++;
        }
        if (sampled > 0) {
            rows.add(hashes(batch, sampled, compared));
        }
        if (sampled > 0 && !key.isEmpty()) {
            keys.add(hashes(batch, sampled, column -> key.contains(column.name())));
        }
        if (!identifying.isEmpty()) {
            delivery.add(hashes(
                    batch,
                    batch.selected(),
                    column -> identifying.contains(column.name()) && !time.equals(Optional.of(column))));
            time.ifPresent(column -> addTimes(batch, (ColumnVector.Longs) batch.column(columns.indexOf(column))));
        }
    }

    private void addTimes(TypedBatch batch, ColumnVector.Longs times) {
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            if (!times.isMissing(row)) {
                first = Math.min(first, times.value(row));
                last = Math.max(last, times.value(row));
            }
        }
    }

    /** A row's hash is a sum over its values, so a new column without values does not change it. It is 0 if there are none. */
    private long[] hashes(TypedBatch batch, int count, Predicate<Column> chosen) {
        long[] hashes = new long[count];
        for (int i = 0; i < columns.size(); i++) {
            if (chosen.test(columns.get(i))) {
                addColumn(hashes, batch.selection(), batch.column(i), columns.get(i));
            }
        }
        return hashes;
    }

    private static void addColumn(long[] hashes, int[] selection, ColumnVector values, Column column) {
        long seed = mix(column.name().hashCode());
        long unit = column.type() instanceof ColumnType.Decimal decimal ? (long) Math.pow(10, decimal.scale()) : 1;
        for (int n = 0; n < hashes.length; n++) {
            if (!values.isMissing(selection[n])) {
                hashes[n] += mix(mix(value(values, selection[n], unit)) + seed);
            }
        }
    }

    /** A number has the same bits as an integer, a decimal and a double, since people widen types. */
    private static long value(ColumnVector values, int row, long unit) {
        if (values instanceof ColumnVector.Longs longs) {
            return unit == 1 ? longs.value(row) : number((double) longs.value(row) / unit);
        }
        if (values instanceof ColumnVector.Doubles doubles) {
            return number(doubles.value(row));
        }
        ColumnVector.Texts texts = (ColumnVector.Texts) values;
        byte[] bytes = texts.bytes();
        long hash = 0;
        for (int at = texts.start(row), end = at + texts.length(row); at < end; at++) {
            hash = (hash + bytes[at]) * GOLDEN_RATIO;
        }
        return hash;
    }

    private static long number(double value) {
        return value == Math.rint(value)
                ? (long) value
                : (Double.doubleToLongBits(value) + (1L << (DROPPED_BITS - 1))) >> DROPPED_BITS;
    }

    private static long mix(long value) {
        long spread = (value ^ (value >>> Integer.SIZE)) * GOLDEN_RATIO;
        return spread ^ (spread >>> Integer.SIZE);
    }

    /** Empty if no row was sampled. */
    public Optional<RowSketch> result() {
        Optional<RowSketch.Period> period = time.filter(any -> first <= last)
                .map(column -> new RowSketch.Period(local(first, column.type()), local(last, column.type())));
        // Files in which these columns are empty must not all become one delivery.
        boolean isIdentified = time.isPresent()
                ? period.isPresent() && (identifying.size() == 1 || delivery.hasValues())
                : delivery.hasValues();
        return rows.hasValues() || isIdentified
                ? Optional.of(new RowSketch(
                        rows.list(),
                        keys.hasValues() ? keys.list() : List.of(),
                        isIdentified ? delivery.list() : List.of(),
                        period))
                : Optional.empty();
    }

    private static LocalDateTime local(long stored, ColumnType type) {
        return type instanceof ColumnType.Timestamp timestamp
                ? LocalDateTime.ofInstant(
                        Instant.EPOCH.plus(stored, ChronoUnit.MICROS),
                        timestamp.zone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(timestamp.zone()))
                : LocalDate.ofEpochDay(stored).atStartOfDay();
    }

    /** The smallest distinct hashes, cut to 48 bits to keep their JSON short. */
    private static final class Smallest {
        private final long[] sorted = new long[RowSketch.SIZE];
        private int size;

        void add(long[] hashes) {
            for (long whole : hashes) {
                long hash = whole >>> Short.SIZE;
                int place = size == sorted.length && hash >= sorted[size - 1]
                        ? -1
                        : -Arrays.binarySearch(sorted, 0, size, hash) - 1;
                if (place >= 0) {
                    size = Math.min(size + 1, sorted.length);
                    System.arraycopy(sorted, place, sorted, place + 1, size - place - 1);
                    sorted[place] = hash;
                }
            }
        }

        boolean hasValues() {
            return size > 0 && sorted[size - 1] != 0;
        }

        List<Long> list() {
            return Arrays.stream(sorted, 0, size).boxed().toList();
        }
    }
}
