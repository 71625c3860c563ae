package io.landfall.job.landing.copy;

import io.landfall.rows.hdfs.Hashes;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Hashes blocks in a thread of its own, while the caller writes them and reads the next ones. Hashing takes as long as
 * all the rest of a copy.
 */
final class BlockHasher implements AutoCloseable {
    /** Small enough to stay in the processor's cache while it is hashed, written and scanned. */
    private static final int BLOCK_BYTES = 256 << 10;

    /** Enough for hashing to go on while the caller waits for a core. */
    private static final int MAX_BLOCKS = 16;

    private final List<MessageDigest> digests;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(work -> new Thread(work, "hash a copy"));
    private final Queue<CompletableFuture<byte[]>> blocks = new ArrayDeque<>();

    /** Creates a hasher. The caller must not use the digests before {@link #finish}. */
    BlockHasher(List<MessageDigest> digests) {
        this.digests = List.copyOf(digests);
    }

    /** A block to fill: the oldest one if it is hashed. If too many are in use, waits for that. */
    byte[] emptyBlock() {
        return blocks.isEmpty()
                        || (blocks.size() < MAX_BLOCKS && !blocks.element().isDone())
                ? new byte[BLOCK_BYTES]
                : blocks.remove().join();
    }

    /** Hashes the start of a block after all earlier ones. The caller may read it until the next {@link #emptyBlock}. */
    void add(byte[] block, int length) {
        blocks.add(CompletableFuture.supplyAsync(
                () -> {
                    digests.forEach(digest -> Hashes.update(digest, block, length));
                    return block;
                },
                thread));
    }

    /** Waits until all blocks are hashed. */
    void finish() {
        blocks.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
