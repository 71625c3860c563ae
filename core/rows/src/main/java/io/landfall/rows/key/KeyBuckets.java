package io.landfall.rows.key;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists of keys, of which only the ends are in memory. Several threads may read them once they are filled. */
final class KeyBuckets implements Closeable {
    private static final int BUFFERED_KEYS = 1 << 20;
    private static final int MAX_CHUNK_KEYS = 1 << 11;

    private final int chunkBytes;
    private final List<Bucket> buckets;
    private @Nullable SpillFile file;

    private record Bucket(List<Long> chunks, ByteBuffer end) {}

    KeyBuckets(int count) {
        int bytes = KeySink.BYTES * Math.min(MAX_CHUNK_KEYS, 1 + BUFFERED_KEYS / count);
        chunkBytes = bytes;
        buckets = Stream.generate(() -> new Bucket(new ArrayList<>(), ByteBuffer.allocate(bytes)))
                .limit(count)
                .toList();
    }

    void add(int index, long hash, long rest) throws IOException {
        Bucket bucket = buckets.get(index);
        if (!bucket.end().putLong(hash).putLong(rest).hasRemaining()) {
            if (file == null) {
                file = new SpillFile();
            }
            bucket.chunks().add(file.append(bucket.end().flip()));
            bucket.end().clear();
        }
    }

    long size(int index) {
        Bucket bucket = buckets.get(index);
        return ((long) bucket.chunks().size() * chunkBytes + bucket.end().position()) / KeySink.BYTES;
    }

    /** In the order in which they were added. */
    void each(int index, KeySink sink) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(chunkBytes);
        for (long start : buckets.get(index).chunks()) {
            Objects.requireNonNull(file).read(start, chunk.clear());
            each(chunk, sink);
        }
        each(buckets.get(index).end(), sink);
    }

    /** The keys before the position of a buffer. */
    static void each(ByteBuffer keys, KeySink sink) throws IOException {
        for (int at = 0; at < keys.position(); at += KeySink.BYTES) {
            sink.take(keys.getLong(at), keys.getLong(at + Long.BYTES));
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
