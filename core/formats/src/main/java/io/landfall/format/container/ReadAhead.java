package io.landfall.format.container;

import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.format.source.SourceChannel;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads a stream in another thread, some blocks ahead of its own reader. It gets ahead gradually, since many readers want only the start. */
final class ReadAhead extends InputStream {

    /** How far it reads ahead. */
    static final int BYTES = 4 << 20;

    private static final int BLOCK = 256 << 10;

    private final InputStream in;
    private final Deque<Future<ByteBuffer>> ahead = new ArrayDeque<>();
    private final ExecutorService reader = Executors.newSingleThreadExecutor(Daemons.named("read ahead"));
    private ByteBuffer current = ByteBuffer.allocate(0);

    ReadAhead(InputStream in) {
        this.in = in;
        fillLater(new byte[BLOCK]);
    }

    private void fillLater(byte[] block) {
        ahead.add(reader.submit(() -> ByteBuffer.wrap(block, 0, in.readNBytes(block, 0, BLOCK))));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (!current.hasRemaining()) {
            ByteBuffer next = await(ahead.getFirst());
            ahead.removeFirst();
            if (current.capacity() > 0) {
                fillLater(current.array());
            }
            if (ahead.size() < BYTES / BLOCK) {
                fillLater(new byte[BLOCK]);
            }
            current = next;
        }
        int count = Math.min(length, current.remaining());
        current.get(target, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    private static <T> T await(Future<T> result) throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SourceChannel.SourceException(new IOException("interrupted while a file was read", e));
        }
    }

    boolean isClosed() {
        return reader.isShutdown();
    }

    @Override
    public void close() throws IOException {
        if (isClosed()) {
            return;
        }
        ahead.forEach(block -> block.cancel(false));
        Future<Boolean> closing = reader.submit(() -> {
            in.close();
            return true;
        });
        reader.shutdown();
        await(closing);
    }
}
