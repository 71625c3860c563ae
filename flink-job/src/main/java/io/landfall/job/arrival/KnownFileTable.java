package io.landfall.job.arrival;

import io.landfall.job.arrival.folder.FileKey;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The known files of one inbox folder: a hash table with linear probing and 40 bytes per file, 68 to 85 percent full. A
 * slot holds the key (two longs), the file's version, the version of its companions when it was reported, and a
 * {@link KnownFileState}. Not thread-safe.
 */
final class KnownFileTable {
    private static final int WORDS = 5;
    private static final int VERSION = 2;
    private static final int SIDES = 3;
    private static final int STATE = 4;
    private static final int SMALLEST = 16;
    private static final double FULLEST = 0.85;
    private static final double GROWTH = 1.25;
    private static final int WITHOUT_SIDES = 4 * Long.BYTES;
    private static final long HAS_SIDES = 1; // flag in the serialised state, where the bit for scans is not needed

    private long[] words = new long[SMALLEST * WORDS];
    private int size;
    private int seen;

    int size() {
        return size;
    }

    long bytes() {
        return 16L + (long) words.length * Long.BYTES;
    }

    /** Starts a scan: marks all files as not seen. */
    void beginScan() {
        for (int at = STATE; at < words.length; at += WORDS) {
            words[at] = KnownFileState.unseen(words[at]);
        }
        seen = 0;
    }

    /** Ends a complete scan: removes all files that were not seen. */
    void forgetUnseen() {
        if (seen == size) {
            return;
        }
        long[] old = words;
        words = new long[slotsFor(seen) * WORDS];
        size = 0;
        for (int at = 0; at < old.length; at += WORDS) {
            if (!isFree(old, at) && KnownFileState.isSeen(old[at + STATE])) {
                take(old, at);
            }
        }
        seen = size;
    }

    /**
     * Adds or updates a file. If it is new or its size or time has changed, its waiting time starts now.
     *
     * @return its {@link KnownFileState}
     */
    long see(FileKey key, long version, long nowMillis) {
        int at = find(key);
        if (isFree(words, at)) {
            at = insert(key);
            words[at + VERSION] = version;
            words[at + STATE] = KnownFileState.begin(KnownFileState.SETTLING, nowMillis);
        } else if (words[at + VERSION] != version) {
            boolean marked = KnownFileState.isSeen(words[at + STATE]);
            words[at + VERSION] = version;
            words[at + SIDES] = 0;
            long begun = KnownFileState.begin(KnownFileState.SETTLING, nowMillis);
            words[at + STATE] = marked ? KnownFileState.seen(begun) : begun;
        } else if (KnownFileState.since(words[at + STATE]) > nowMillis) {
            words[at + STATE] = restarted(words[at + STATE], nowMillis); // the clock was set back
        }
        if (!KnownFileState.isSeen(words[at + STATE])) {
            words[at + STATE] = KnownFileState.seen(words[at + STATE]);
            seen++;
        }
        return words[at + STATE];
    }

    private static long restarted(long file, long nowMillis) {
        long begun = KnownFileState.begin(KnownFileState.state(file), nowMillis);
        begun = KnownFileState.withReason(begun, KnownFileState.reason(file));
        return KnownFileState.isSeen(file) ? KnownFileState.seen(begun) : begun;
    }

    /** The {@link KnownFileState} of a file; 0 if it is unknown. */
    long get(FileKey key) {
        int at = find(key);
        return isFree(words, at) ? 0 : words[at + STATE];
    }

    /** Version of the companions when the file was reported; 0 if there were none. */
    long sides(FileKey key) {
        int at = find(key);
        return isFree(words, at) ? 0 : words[at + SIDES];
    }

    /** Sets the {@link KnownFileState} of a known file. */
    void put(FileKey key, long file) {
        words[known(key) + STATE] = file;
    }

    /** Sets the version of the companions of a known file. */
    void putSides(FileKey key, long sides) {
        words[known(key) + SIDES] = sides;
    }

    private int known(FileKey key) {
        int at = find(key);
        if (isFree(words, at)) {
            throw new IllegalStateException("not known: " + key);
        }
        return at;
    }

    /** Index of the key, or of the free slot for it. */
    private int find(FileKey key) {
        int slots = words.length / WORDS;
        int slot = (int) Math.multiplyHigh(key.high() >>> 1, (long) slots << 1);
        while (true) {
            int at = slot * WORDS;
            if (isFree(words, at) || (words[at] == key.high() && words[at + 1] == key.low())) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    private int insert(FileKey key) {
        int slots = words.length / WORDS;
        if (size + 1 > slots * FULLEST) {
            long[] old = words;
            words = new long[Math.max(SMALLEST, (int) (slots * GROWTH) + 1) * WORDS];
            size = 0;
            for (int at = 0; at < old.length; at += WORDS) {
                if (!isFree(old, at)) {
                    take(old, at);
                }
            }
        }
        int at = find(key);
        words[at] = key.high();
        words[at + 1] = key.low();
        size++;
        return at;
    }

    private void take(long[] from, int at) {
        int to = find(new FileKey(from[at], from[at + 1]));
        System.arraycopy(from, at, words, to, WORDS);
        size++;
    }

    private static boolean isFree(long[] words, int at) {
        return words[at + 1] == 0; // the low half of a key is odd
    }

    private static int slotsFor(int files) {
        return Math.max(SMALLEST, (int) (files / FULLEST) + 1);
    }

    /** Number of bytes that {@link #write} writes. */
    int writtenBytes() {
        int bytes = Integer.BYTES;
        for (int at = 0; at < words.length; at += WORDS) {
            if (!isFree(words, at)) {
                bytes += WITHOUT_SIDES + (words[at + SIDES] == 0 ? 0 : Long.BYTES);
            }
        }
        return bytes;
    }

    /** Writes the number of files, then 32 bytes for each, or 40 if it has companions. */
    void write(ByteBuffer out) {
        out.putInt(size);
        for (int at = 0; at < words.length; at += WORDS) {
            if (!isFree(words, at)) {
                long state = KnownFileState.unseen(words[at + STATE]);
                boolean sides = words[at + SIDES] != 0;
                out.putLong(words[at]).putLong(words[at + 1]).putLong(words[at + VERSION]);
                out.putLong(sides ? state | HAS_SIDES : state);
                if (sides) {
                    out.putLong(words[at + SIDES]);
                }
            }
        }
    }

    /**
     * Reads what {@link #write} wrote. The table gets its final size first: files are sorted by hash, and would cluster
     * in a growing table.
     */
    static KnownFileTable read(DataInputStream in) throws IOException {
        int files = in.readInt();
        if (files < 0 || files > in.available() / WITHOUT_SIDES) {
            throw new IOException("there can't be " + files + " files in " + in.available() + " bytes");
        }
        KnownFileTable read = new KnownFileTable();
        read.words = new long[slotsFor(files) * WORDS];
        for (int i = 0; i < files; i++) {
            FileKey key = new FileKey(in.readLong(), in.readLong());
            int at = read.find(key);
            if (key.low() == 0 || !isFree(read.words, at)) {
                throw new IOException("file " + i + " is damaged");
            }
            at = read.insert(key);
            read.words[at + VERSION] = in.readLong();
            long state = in.readLong();
            read.words[at + STATE] = KnownFileState.unseen(state);
            read.words[at + SIDES] = (state & HAS_SIDES) == 0 ? 0 : in.readLong();
        }
        return read;
    }
}
