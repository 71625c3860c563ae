package io.landfall.rows.key;

import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The values that one key has in one split, each once, as a temporary file on HDFS.
 *
 * @param bounds of the numbers of each column; equal values have equal numbers
 * @param sortedBy the column by which the split is sorted, if the file has only the keys with its least and its greatest number
 */
public record KeyFile(String path, long keys, List<Span> bounds, Optional<Integer> sortedBy) {
    static final int BUFFER_BYTES = 64 << 10;

    public KeyFile {
        bounds = List.copyOf(bounds);
    }

    /** Inclusive. Without values, the least is greater than the greatest. */
    public record Span(long least, long greatest) {}

    /** Whether the two splits may have a key in common. */
    boolean overlaps(KeyFile other) {
        for (int column = 0; column < bounds.size(); column++) {
            Span mine = bounds.get(column);
            Span theirs = other.bounds.get(column);
            if (Math.max(mine.least(), theirs.least()) > Math.min(mine.greatest(), theirs.greatest())) {
                return false;
            }
        }
        return true;
    }

    /** Whether an overlapping split may have a key that this file leaves out. */
    boolean omitsKeysOf(KeyFile other) {
        if (sortedBy.isEmpty()) {
            return false;
        }
        Span mine = bounds.get(sortedBy.get());
        Span theirs = other.bounds.get(sortedBy.get());
        return theirs.greatest() > mine.least() && theirs.least() < mine.greatest();
    }

    void each(Hdfs hdfs, KeySink sink) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (HdfsStream in = hdfs.open(path)) {
            for (long left = keys * KeySink.BYTES; left > 0; left -= BUFFER_BYTES) {
                int length = (int) Math.min(left, BUFFER_BYTES);
                in.readFully(buffer, 0, length);
                KeyBuckets.each(ByteBuffer.wrap(buffer).position(length), sink);
            }
        } catch (FileNotFoundException e) {
            // Nothing is lost, so the landed file must not fail.
            throw new IOException(path + " was removed meanwhile; the next attempt writes it again", e);
        }
    }
}
