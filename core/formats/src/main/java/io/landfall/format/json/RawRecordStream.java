package io.landfall.format.json;

import io.landfall.format.record.BoundedBytes;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Passes a stream through to a parser and keeps the bytes of the current record, so that a rejected record can be
 * stored as it is in the file.
 */
final class RawRecordStream extends InputStream {
    private static final int KEPT_UNASKED = 64 << 10;

    private final InputStream in;
    private final BoundedBytes kept = new BoundedBytes(RecordLimits.RECORD + KEPT_UNASKED);
    private long start;

    RawRecordStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int read = in.read(target, offset, length);
        if (read > 0) {
            kept.add(target, offset, read);
        }
        if (kept.isOverflown()) {
            throw new UnreadableFileException(RecordLimits.TOO_LONG, RecordLimits.recordTooLong());
        }
        return read;
    }

    /** Releases the bytes before an offset, counted from the start of the stream. */
    void forgetBefore(long place) {
        if (place - start >= KEPT_UNASKED) {
            kept.dropFirst(index(place));
            start = place;
        }
    }

    byte[] array() {
        return kept.array();
    }

    /** Index of a stream offset in the array. */
    int index(long place) {
        return (int) Math.max(0, Math.min(place - start, kept.length()));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
