package io.landfall.rows.key;

import io.landfall.contract.ledger.RowPlace;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * The keys that one task has seen of one file. Lines are kept as positions that go on from table to table; those of a topic are
 * offsets, which need more than 32 bits.
 */
public final class SeenKeys implements Closeable {
    private final List<KeyPositions> keys = new ArrayList<>();
    private final List<List<ColumnOrder>> orders = new ArrayList<>();

    /** The first row of each table by its position. */
    private final NavigableMap<Long, RowPlace> tables = new TreeMap<>();

    private int table = -1;
    private long lineBefore;
    private long lastPosition;

    /** Positions up to this one are those of earlier splits. */
    private long offset;

    private boolean writesAll;

    /** Begins without rows, for keys with these columns. */
    public SeenKeys(List<List<String>> columns) {
        for (List<String> key : columns) {
            keys.add(new KeyPositions());
            orders.add(key.stream().map(any -> new ColumnOrder()).toList());
        }
    }

    /** Begins behind earlier splits, for a second reading. */
    void follow(long positions, Map<Long, RowPlace> earlier) {
        offset = positions;
        lastPosition = positions;
        tables.putAll(earlier);
        writesAll = true;
    }

    /** The values of the key with this index. */
    public KeyPositions positions(int key) {
        return keys.get(key);
    }

    public ColumnOrder order(int key, int column) {
        return orders.get(key).get(column);
    }

    /** Goes on to further rows of a table. Returns what to subtract from their lines to get their positions. */
    public long advance(int entry, RowPlace first, long lastLine) {
        if (entry != table) {
            table = entry;
            tables.put(lastPosition + 1, first);
            lineBefore = first.line() - 1 - lastPosition;
        }
        lastPosition = lastLine - lineBefore;
        return lineBefore;
    }

    public RowPlace place(long position) {
        Map.Entry<Long, RowPlace> first = Objects.requireNonNull(tables.floorEntry(position));
        return new RowPlace(first.getValue().sheet(), first.getValue().line() + position - first.getKey());
    }

    /** Writes the split's own values of a key. Of a sorted split these are only its ends, unless it was read a second time. */
    public KeyFile write(int key, String path, OutputStream out) throws IOException {
        List<ColumnOrder> columns = orders.get(key);
        Optional<Integer> sortedBy = IntStream.range(0, columns.size())
                .boxed()
                .filter(column -> !writesAll && columns.get(column).inner() > 0)
                .max(Comparator.comparingLong(column -> columns.get(column).inner()));
        long upTo = sortedBy.map(columns::get).map(ColumnOrder::headEnd).orElse(0L);
        long from = sortedBy.map(columns::get).map(ColumnOrder::tailStart).orElse(offset + 1);
        ByteBuffer buffer = ByteBuffer.allocate(KeyFile.BUFFER_BYTES);
        AtomicLong bytes = new AtomicLong();
        keys.get(key).eachOutside(upTo, from, (hash, rest) -> {
            if (!buffer.putLong(hash).putLong(rest - offset).hasRemaining()) {
                bytes.addAndGet(flush(buffer, out));
            }
        });
        long count = bytes.addAndGet(flush(buffer, out)) / KeySink.BYTES;
        return new KeyFile(
                path, count, columns.stream().map(ColumnOrder::bounds).toList(), sortedBy);
    }

    @SuppressWarnings("ByteBufferBackingArray") // it has an array of its own
    private static int flush(ByteBuffer buffer, OutputStream out) throws IOException {
        int length = buffer.position();
        out.write(buffer.array(), 0, length);
        buffer.clear();
        return length;
    }

    /** Describes the split whose keys were written to these files. */
    public SplitKeys written(List<KeyFile> files) {
        Map<Long, RowPlace> own = new HashMap<>();
        tables.tailMap(offset, false).forEach((position, place) -> own.put(position - offset, place));
        return new SplitKeys(lastPosition - offset, own, files);
    }

    @Override
    public void close() throws IOException {
        for (KeyPositions key : keys) {
            key.close();
        }
    }
}
