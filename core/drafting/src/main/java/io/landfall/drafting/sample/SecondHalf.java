package io.landfall.drafting.sample;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.LongFunction;

/**
 * Picks the records of the second half of a large text in another thread. It starts behind a line feed, which may be inside quotes. So
 * its result counts only if a record of the first half ends there.
 */
final class SecondHalf implements AutoCloseable {
    /** Until so much is scanned, the compiler needs the second core. */
    static final long MIN_BYTES = 64 << 20;

    private static final int MAX_LINE_BYTES = 1 << 20;
    private static final long NOWHERE = Long.MAX_VALUE;

    private final Original text;
    private final long minBytes;
    private FutureTask<Optional<PickRecords.Picked>> work = new FutureTask<>(Optional::empty);
    private long start = NOWHERE;
    private boolean wasOffered;

    private SecondHalf(Original text, long minBytes) {
        this.text = text;
        this.minBytes = minBytes;
    }

    /** It starts only if so many bytes are left. */
    static SecondHalf of(Original text, long minBytes) {
        return new SecondHalf(text, minBytes);
    }

    /** For a text that can only be read from its start. */
    static SecondHalf ofStream() {
        return new SecondHalf(new BytesOriginal(new byte[0]), NOWHERE);
    }

    /** The first call shares what is left behind a byte. */
    void offer(long from, CsvDialect dialect, LongFunction<PickRecords> startingAt) throws IOException {
        if (wasOffered || text.length() - from < minBytes) {
            return;
        }
        wasOffered = true;
        long first = behindLineFeed(from + (text.length() - from) / 2);
        if (first < text.length()) {
            PickRecords picker = startingAt.apply(first);
            start = first;
            work = new FutureTask<>(() -> {
                try (SeekableByteChannel bytes = text.open()) {
                    return picker.read(Channels.newInputStream(bytes.position(first)), dialect, ofStream());
                }
            });
            Daemons.start("scan a second half", work);
        }
    }

    private long behindLineFeed(long from) throws IOException {
        try (SeekableByteChannel bytes = text.open()) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(bytes.position(from)));
            for (long at = from; at < Math.min(text.length(), from + MAX_LINE_BYTES); at++) {
                if (in.read() == '\n') {
                    return at + 1;
                }
            }
            return NOWHERE;
        }
    }

    /** Its first byte; behind any text unless it has started and is not yet taken. */
    long start() {
        return start;
    }

    /** Waits for its records. If it returns none, the caller reads on by itself. */
    Optional<PickRecords.Picked> take(boolean startsWithRecord) throws IOException {
        start = NOWHERE;
        try {
            return startsWithRecord ? work.get() : Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the draft was stopped");
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        work.cancel(true);
    }
}
