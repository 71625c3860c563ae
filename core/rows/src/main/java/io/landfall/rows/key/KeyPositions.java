package io.landfall.rows.key;

import static io.landfall.rows.key.KeySink.POSITION;

import java.io.Closeable;
import java.io.IOException;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first position of each key, in a table with open addressing. A table that outgrows its share of the heap moves to a mapped
 * temporary file. Slots are in the order of the hashes, so growing reads and writes sequentially.
 */
public final class KeyPositions implements Closeable {
    private static final int HEAP_SHARE = 16;
    private static final int MIN_SLOTS = 1 << 8;

    /** A segment has a gigabyte, since a mapping can't have two. */
    private static final int SEGMENT_BITS = 26;

    private static final long SEGMENT_SLOTS = 1L << SEGMENT_BITS;

    private final long maxHeapBytes;
    private LongBuffer[] segments = new LongBuffer[0];
    private @Nullable SpillFile file;
    private long slots;
    private long size;
    private long expected;

    /** Keys that need no table yet, as pairs of hash and rest. */
    private final List<LongBuffer> appended = new ArrayList<>();

    public KeyPositions() {
        this(Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    KeyPositions(long maxHeapBytes) {
        this.maxHeapBytes = maxHeapBytes;
    }

    /** Makes room for further keys. Keys that come from another table need it: in their order they would crowd a growing one. */
    public void reserve(long keys) throws IOException {
        if (3 * (size + keys) > 2 * slots) {
            resize(Math.max(MIN_SLOTS, 2 * Math.max(Math.max(slots, expected), size + keys)));
        }
    }

    /** The same, but without making a table that may not be needed. */
    public void expect(long keys) throws IOException {
        if (slots > 0) {
            reserve(keys);
        } else {
            expected = keys;
        }
    }

    /** Whether {@link #append} can take so many keys: there is no table yet, and the heap has room. */
    public boolean canAppend(int keys) {
        return slots == 0 && 2 * (size + keys) * KeySink.BYTES <= maxHeapBytes;
    }

    /** Keeps pairs of hash and rest that are known to be new. They move into a table only if another key is {@link #put}. */
    public void append(long[] keys) {
        appended.add(LongBuffer.wrap(keys));
        size += keys.length / 2;
    }

    /** Returns the position that the key has already, or keeps it and returns 0. The arguments are those of {@link KeySink}. */
    public long put(long hash, long rest) throws IOException {
        reserve(1);
        for (long slot = Math.multiplyHigh(hash >>> 1, 2 * slots); ; slot = slot + 1 == slots ? 0 : slot + 1) {
            LongBuffer words = segments[(int) (slot >>> SEGMENT_BITS)];
            int at = 2 * (int) (slot & (SEGMENT_SLOTS - 1));
            long known = words.get(at + 1);
            if (known == 0) {
                words.put(at, hash).put(at + 1, rest);
                size++;
                return 0;
            }
            if (words.get(at) == hash && ((known ^ rest) & ~POSITION) == 0) {
                return known & POSITION;
            }
        }
    }

    /** Passes on the keys whose positions are at most one, or at least another. */
    void eachOutside(long upTo, long from, KeySink sink) throws IOException {
        for (LongBuffer words : appended.isEmpty() ? List.of(segments) : appended) {
            for (int at = 0; at < words.limit(); at += 2) {
                // Free slots become negative. Half of all slots are free, so a branch for them would be mispredicted.
                long before = (words.get(at + 1) & POSITION) - 1;
                if ((before & POSITION) < upTo || before >= from - 1) {
                    sink.take(words.get(at), words.get(at + 1));
                }
            }
        }
    }

    private void resize(long wanted) throws IOException {
        try (KeyPositions old = new KeyPositions(maxHeapBytes)) {
            old.segments = segments;
            old.file = file;
            old.appended.addAll(appended);
            appended.clear();
            segments = new LongBuffer[(int) ((wanted + SEGMENT_SLOTS - 1) >>> SEGMENT_BITS)];
            SpillFile spilled = wanted * KeySink.BYTES > maxHeapBytes ? new SpillFile() : null;
            file = spilled;
            for (int i = 0; i < segments.length; i++) {
                int words = 2 * (int) Math.min(SEGMENT_SLOTS, wanted - i * SEGMENT_SLOTS);
                segments[i] = spilled == null ? LongBuffer.allocate(words) : spilled.map(words);
            }
            slots = wanted;
            size = 0;
            old.eachOutside(0, 1, this::put);
        }
    }

    boolean isSpilled() {
        return file != null;
    }

    /** Drops all keys. The table can be filled again. */
    @Override
    public void close() throws IOException {
        segments = new LongBuffer[0];
        appended.clear();
        expected = 0;
        slots = 0;
        size = 0;
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
