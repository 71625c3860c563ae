package io.landfall.rows.storage.encoding;

import io.landfall.format.text.EightBytes;
import io.landfall.rows.batch.ColumnVector;
import java.util.Arrays;

/** A dictionary of texts, stored in one array. Ids are assigned in order of appearance. */
final class TextDictionary {
    private static final int LONGEST_SEARCH = 64;
    private static final int NO_ID = -1;

    /** Up to this length the table is kept almost empty, since each collision costs a mispredicted branch. */
    private static final int SPARSE_LENGTH = 16_384;

    private final int limitBytes;
    private byte[] bytes = new byte[1_024];

    /** By id, and then the end of the last text. */
    private int[] starts = new int[64];

    /** The {@link EightBytes#key} of each text. */
    private long[] keys = new long[64];

    private int size;

    /** Slots of the hash table: an id plus one, or 0. */
    private int[] table = new int[256];

    private int shift = Long.SIZE - 8;

    /** Creates a dictionary with a maximum page size in bytes. */
    TextDictionary(int limitBytes) {
        this.limitBytes = limitBytes;
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
        Arrays.fill(table, 0);
    }

    byte[] bytes() {
        return bytes;
    }

    int start(int id) {
        return starts[id];
    }

    int length(int id) {
        return starts[id + 1] - starts[id];
    }

    /** Size of the dictionary page in bytes: all texts with their lengths. */
    int pageBytes() {
        return starts[size] + size * Integer.BYTES;
    }

    /**
     * Finds the ids of texts and adds new texts.
     *
     * @param ids receives the ids from index {@code at}
     * @return how many texts have an id; fewer than all if the dictionary is full or there are too many collisions
     */
    int ids(ColumnVector.Texts texts, int[] selection, int from, int to, int[] ids, int at) {
        int behind = at - from;
        byte[] source = texts.bytes();
        guess(texts, selection, from, to, ids, behind);
        for (int n = from; n < to; n++) {
            int start = texts.start(selection[n]);
            int length = texts.length(selection[n]);
            if (ids[behind + n] == NO_ID || !isSame(ids[behind + n], source, start, length)) {
                ids[behind + n] = id(source, start, length);
                if (ids[behind + n] == NO_ID) {
                    return n - from;
                }
            }
        }
        return to - from;
    }

    /** Gives each text the id in its first slot. No branch depends on the table, so that its cache misses overlap. */
    private void guess(ColumnVector.Texts texts, int[] selection, int from, int to, int[] ids, int behind) {
        byte[] source = texts.bytes();
        for (int n = from; n < to; n++) {
            int row = selection[n];
            ids[behind + n] = table[place(EightBytes.key(source, texts.start(row), texts.length(row)))] - 1;
        }
    }

    /** The id of a text, which is added if it is new. */
    private int id(byte[] source, int start, int length) {
        long key = EightBytes.key(source, start, length);
        int place = place(key);
        while (table[place] != 0) {
            if (keys[table[place] - 1] == key && isSame(table[place] - 1, source, start, length)) {
                return table[place] - 1;
            }
            place = (place + 1) & (table.length - 1);
        }
        return add(source, start, length, key, place) ? size - 1 : NO_ID;
    }

    private int place(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> shift);
    }

    private boolean isSame(int id, byte[] source, int start, int length) {
        return length(id) == length && EightBytes.areEqual(bytes, start(id), source, start, length);
    }

    private boolean add(byte[] source, int start, int length, long key, int place) {
        int from = starts[size];
        int away = (place - place(key)) & (table.length - 1);
        if ((long) from + length + (size + 1L) * Integer.BYTES > limitBytes || away > LONGEST_SEARCH) {
            return false;
        }
        if (from + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, from + length));
        }
        if (size + 1 == starts.length) {
            starts = Arrays.copyOf(starts, starts.length * 2);
            keys = Arrays.copyOf(keys, starts.length);
        }
        System.arraycopy(source, start, bytes, from, length);
        keys[size++] = key;
        starts[size] = from + length;
        table[place] = size;
        if (size * (table.length < SPARSE_LENGTH ? 32 : 6) > table.length) {
            grow();
        }
        return true;
    }

    private void grow() {
        table = new int[table.length * 2];
        shift--;
        for (int id = 0; id < size; id++) {
            int place = place(keys[id]);
            while (table[place] != 0) {
                place = (place + 1) & (table.length - 1);
            }
            table[place] = id + 1;
        }
    }
}
