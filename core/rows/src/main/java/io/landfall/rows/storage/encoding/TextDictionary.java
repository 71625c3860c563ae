package io.landfall.rows.storage.encoding;

import io.landfall.format.text.EightBytes;
import io.landfall.rows.batch.ColumnVector;
import java.util.Arrays;

/** A dictionary of texts, stored in one array. Ids are assigned in order of appearance. */
final class TextDictionary {
    private static final int LONGEST_SEARCH = 64;
    private static final int NO_ID = -1;

    /** Up to this length the table is kept almost empty, since each collision costs a mispredicted branch. */
    private static final int SPARSE_LENGTH = 8_192;

    private final int limitBytes;
    private byte[] bytes = new byte[1_024];
    private int[] ends = new int[64];
    private int size;

    /** Slots of the hash table: a text's {@link EightBytes#key}, followed by its id plus one; 0 marks a free slot. */
    private long[] table = new long[256];

    private int shift = Long.SIZE - 7;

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
        return id == 0 ? 0 : ends[id - 1];
    }

    int length(int id) {
        return ends[id] - start(id);
    }

    /** Size of the dictionary page in bytes: all texts with their lengths. */
    int pageBytes() {
        return size == 0 ? 0 : ends[size - 1] + size * Integer.BYTES;
    }

    /**
     * Finds the ids of texts and adds new texts.
     *
     * @param ids receives the ids from index {@code at}
     * @return how many texts have an id; fewer than all if the dictionary is full or there are too many collisions
     */
    int ids(ColumnVector.Texts texts, int[] selection, int from, int to, int[] ids, int at) {
        int behind = at - from;
        int n = atFirstSlot(texts, selection, from, to, ids, behind);
        while (n < to) {
            int id = id(texts.bytes(), texts.start(selection[n]), texts.length(selection[n]));
            if (id == NO_ID) {
                break;
            }
            ids[behind + n] = id;
            n = atFirstSlot(texts, selection, n + 1, to, ids, behind);
        }
        return n - from;
    }

    /** Finds ids for as long as texts are short and in their first slot. Returns the index of the first other text. */
    private int atFirstSlot(ColumnVector.Texts texts, int[] selection, int from, int to, int[] ids, int behind) {
        byte[] source = texts.bytes();
        for (int n = from; n < to; n++) {
            int row = selection[n];
            int length = texts.length(row);
            if (length >= Long.BYTES) {
                return n;
            }
            long key = EightBytes.key(source, texts.start(row), length);
            int place = place(key);
            long id = table[place + 1];
            if (id == 0 || table[place] != key) {
                return n;
            }
            ids[behind + n] = (int) id - 1;
        }
        return to;
    }

    /** The id of a text, which is added if it is new. */
    private int id(byte[] source, int start, int length) {
        long key = EightBytes.key(source, start, length);
        int place = place(key);
        for (long id = table[place + 1]; id != 0; id = table[place + 1]) {
            if (table[place] == key && isSame((int) id - 1, key, source, start, length)) {
                return (int) id - 1;
            }
            place = (place + 2) & (table.length - 2);
        }
        return add(source, start, length, key, place) ? size - 1 : NO_ID;
    }

    private int place(long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> shift) << 1;
    }

    /** Short texts are equal if their keys are equal. */
    private boolean isSame(int id, long key, byte[] source, int start, int length) {
        return key >= 0 || (length(id) == length && EightBytes.areEqual(bytes, start(id), source, start, length));
    }

    private boolean add(byte[] source, int start, int length, long key, int place) {
        int from = size == 0 ? 0 : ends[size - 1];
        int away = ((place - place(key)) & (table.length - 2)) >> 1;
        if ((long) from + length + (size + 1L) * Integer.BYTES > limitBytes || away > LONGEST_SEARCH) {
            return false;
        }
        if (from + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, from + length));
        }
        if (size == ends.length) {
            ends = Arrays.copyOf(ends, size * 2);
        }
        System.arraycopy(source, start, bytes, from, length);
        ends[size] = from + length;
        size++;
        table[place] = key;
        table[place + 1] = size;
        if (size * (table.length < SPARSE_LENGTH ? 32 : 4) > table.length) {
            grow();
        }
        return true;
    }

    private void grow() {
        long[] old = table;
        table = new long[old.length * 2];
        shift--;
        for (int from = 0; from < old.length; from += 2) {
            if (old[from + 1] != 0) {
                int place = place(old[from]);
                while (table[place + 1] != 0) {
                    place = (place + 2) & (table.length - 2);
                }
                table[place] = old[from];
                table[place + 1] = old[from + 1];
            }
        }
    }
}
