package io.landfall.engine.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.engine.parsing.SliceBatch;
import io.landfall.format.text.EightBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds rows whose key an earlier valid row of the same file has. One task sees all rows of a file in their order. Keys are
 * kept as hashes of 96 bits, so that two different keys never meet in practice.
 */
final class UniqueKeys {
    static final String RULE = "unique";
    private static final long FACTOR = 0x9E3779B97F4A7C15L;
    private static final long OTHER_FACTOR = 0xC2B2AE3D27D4EB4FL;

    private final List<Key> keys = new ArrayList<>();

    /** For rows of the batch that repeat a key what is wrong with them. */
    private final Map<Integer, Message> reasons = new HashMap<>();

    /**
     * Lines are kept as positions that go on from table to table; those of a topic are offsets, which need more than 32
     * bits. This has the first row of each table by its position.
     */
    private final NavigableMap<Long, RowPlace> tables = new TreeMap<>();

    private int table = -1;
    private long lineBefore;
    private long lastPosition;

    /** Columns that form a key, by their places, and the keys of the file so far. */
    private record Key(List<Integer> columns, String names, HashTable seen) {}

    UniqueKeys(List<Column> columns, List<List<String>> keys) {
        List<String> names = columns.stream().map(Column::name).toList();
        for (List<String> key : keys) {
            String sources = key.stream()
                    .map(name -> "'" + columns.get(names.indexOf(name)).source() + "'")
                    .collect(Collectors.joining(", "));
            this.keys.add(new Key(key.stream().map(names::indexOf).toList(), sources, new HashTable()));
        }
    }

    /** Checks the rows of a batch that break no other rule. A file begins with its row 1. */
    void check(SliceBatch batch, List<ColumnVector> vectors, RowViolations broken) {
        if (keys.isEmpty() || batch.rows() == 0) {
            return;
        }
        reasons.clear();
        if (batch.firstRow() == 1) {
            keys.forEach(key -> key.seen().clear());
            tables.clear();
            lastPosition = 0;
        }
        if (tables.isEmpty() || batch.context().range().entry() != table) {
            table = batch.context().range().entry();
            tables.put(lastPosition + 1, new RowPlace(batch.context().sheet(), batch.line(0)));
            lineBefore = batch.line(0) - 1 - lastPosition;
        }
        lastPosition = batch.line(batch.rows() - 1) - lineBefore;
        for (Key key : keys) {
            for (int row = 0; row < batch.rows(); row++) {
                if (!broken.contains(row) && isWhole(key, vectors, row)) {
                    long earlier = key.seen()
                            .put(
                                    hash(key, vectors, row, FACTOR),
                                    hash(key, vectors, row, OTHER_FACTOR),
                                    batch.line(row) - lineBefore);
                    if (earlier > 0) {
                        reasons.put(
                                row,
                                Message.of("row.unique")
                                        .with("columns", key.names())
                                        .with(
                                                "line",
                                                line(earlier, batch.context().sheet())));
                        broken.add(row, key.columns().get(0), RULE);
                    }
                }
            }
        }
    }

    /** The line at a position: a number, or a message if it is on another sheet. */
    private Object line(long position, String sheet) {
        Map.Entry<Long, RowPlace> first = Objects.requireNonNull(tables.floorEntry(position));
        RowPlace place = new RowPlace(first.getValue().sheet(), first.getValue().line() + position - first.getKey());
        return place.sheet().equals(sheet) ? place.line() : place.inWords();
    }

    /** What is wrong with a row that repeats a key. */
    Message reason(int row) {
        return reasons.getOrDefault(row, Message.NONE);
    }

    /** Missing values are never the same. */
    private static boolean isWhole(Key key, List<ColumnVector> vectors, int row) {
        for (int column : key.columns()) {
            if (vectors.get(column).isMissing(row)) {
                return false;
            }
        }
        return true;
    }

    private static long hash(Key key, List<ColumnVector> vectors, int row, long factor) {
        long hash = factor;
        for (int column : key.columns()) {
            ColumnVector vector = vectors.get(column);
            if (vector instanceof ColumnVector.Longs longs) {
                hash = mixed(hash, longs.value(row), factor);
            } else if (vector instanceof ColumnVector.Doubles doubles) {
                hash = mixed(hash, Double.doubleToLongBits(doubles.value(row) + 0.0), factor); // -0.0 is 0.0
            } else {
                ColumnVector.Texts texts = (ColumnVector.Texts) vector;
                int at = texts.start(row);
                int end = at + texts.length(row);
                hash = mixed(hash, texts.length(row), factor);
                for (; at + Long.BYTES <= end; at += Long.BYTES) {
                    hash = mixed(hash, EightBytes.at(texts.bytes(), at), factor);
                }
                if (at < end) {
                    hash = mixed(hash, EightBytes.upToSeven(texts.bytes(), at, end - at), factor);
                }
            }
        }
        return hash;
    }

    private static long mixed(long hash, long value, long factor) {
        long one = (hash ^ value) * factor;
        return (one ^ (one >>> 32) ^ Math.multiplyHigh(hash ^ value, factor)) + factor;
    }

    /** Rows by the hashes of their keys, with open addressing. */
    private static final class HashTable {
        private static final int LEAST = 1 << 10;
        private static final long ROW = 0xFFFF_FFFFL;

        private long[] hashes = new long[LEAST];

        /** The upper half has more of the hash, the lower half the row. */
        private long[] rows = new long[LEAST];

        private int size;

        void clear() {
            hashes = new long[LEAST];
            rows = new long[LEAST];
            size = 0;
        }

        /** Gives the row that has the key already, or keeps it and gives 0. */
        long put(long hash, long more, long row) {
            if (3L * size >= 2L * hashes.length) {
                grow();
            }
            long value = (more & ~ROW) | row;
            int at = place(hash, value);
            if (rows[at] != 0) {
                return rows[at] & ROW;
            }
            hashes[at] = hash;
            rows[at] = value;
            size++;
            return 0;
        }

        private int place(long hash, long value) {
            int mask = hashes.length - 1;
            int at = (int) (hash ^ (hash >>> 32)) & mask;
            while (rows[at] != 0 && (hashes[at] != hash || ((rows[at] ^ value) & ~ROW) != 0)) {
                at = (at + 1) & mask;
            }
            return at;
        }

        private void grow() {
            long[] oldHashes = hashes;
            long[] oldRows = rows;
            hashes = new long[oldHashes.length * 2];
            rows = new long[oldRows.length * 2];
            for (int i = 0; i < oldRows.length; i++) {
                if (oldRows[i] != 0) {
                    int at = place(oldHashes[i], oldRows[i]);
                    hashes[at] = oldHashes[i];
                    rows[at] = oldRows[i];
                }
            }
        }
    }
}
