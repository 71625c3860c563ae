package io.landfall.format.sheet;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.text.Sha256;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.HashedOriginal;
import io.landfall.format.source.Original;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a few large workbooks for a short time, so that processing finds the cells that landing has decoded in the same process.
 * They are known by the hash of their bytes, so a miss costs only time.
 */
public final class RecentBooks {

    private static final int MIN_BYTES = 256 << 10;
    private static final int MAX_BOOKS = 4;
    private static final int SECONDS_KEPT = 60;

    /** Merged ranges stay in memory. */
    private static final int MAX_MERGES = 200_000;

    private static final Map<String, Book> BOOKS = new LinkedHashMap<>();

    /** A draft opens one file several times. */
    private static volatile Hashed lastHashed = new Hashed(new WeakReference<>(null), "");

    /** By identity: an equal original may name a file that has changed since. */
    private record Hashed(WeakReference<@Nullable Original> original, String sha256) {}

    /** What a container remembers of its last workbook. */
    private record Decoded(FileFormat format, int entry, String key, Book book) implements Closeable {
        @Override
        public void close() throws IOException {
            book.close();
        }
    }

    private RecentBooks() {}

    static Book of(BookFormat format, Container container, int entry) throws IOException {
        Optional<Decoded> last = container
                .attached(Decoded.class)
                .filter(known -> known.entry() == entry && known.format() == format.id());
        if (last.isPresent()) {
            return last.get().book();
        }
        Original data = container.seekable(entry);
        try {
            String key = data.length() < MIN_BYTES ? "" : keyOf(format.id().name() + container.limits(), data);
            Optional<Book> recent = find(key);
            Book book = recent.isPresent() ? recent.get() : decode(format, data, container);
            container.attach(new Decoded(format.id(), entry, key, book));
            if (!key.isEmpty()
                    && book.sheets().stream()
                                    .mapToInt(sheet -> sheet.merges.size())
                                    .sum()
                            <= MAX_MERGES) {
                keep(key, book);
            }
            return book;
        } finally {
            if (data instanceof Closeable temporary) {
                temporary.close();
            }
        }
    }

    /** Says that no one else will ask for the last workbook of a container. */
    public static void forget(Container container) {
        container.attached(Decoded.class).ifPresent(last -> drop(last.key()));
    }

    private static Book decode(BookFormat format, Original data, Container container) throws IOException {
        ContentLimits limits = container.limits();
        CellStore store = new CellStore();
        try {
            BookBuilder builder = new BookBuilder(store, limits, Math.min(data.length(), container.length()));
            format.decode(data, limits, builder);
            return builder.build();
        } catch (IOException | RuntimeException e) {
            store.close();
            throw BookFormat.classified(e);
        }
    }

    /** An old hash may find a workbook, but names no new one: other files would get the cells of an altered copy. */
    private static String keyOf(String prefix, Original data) throws IOException {
        if (data instanceof HashedOriginal known && (known.isFresh() || has(prefix + known.sha256()))) {
            return prefix + known.sha256();
        }
        return prefix + hashOf(data);
    }

    private static String hashOf(Original data) throws IOException {
        Hashed hashed = lastHashed;
        if (!hashed.original().refersTo(data)) {
            hashed = new Hashed(new WeakReference<>(data), sha256(data));
            lastHashed = hashed;
        }
        return hashed.sha256();
    }

    private static String sha256(Original data) throws IOException {
        try (SeekableByteChannel in = data.open()) {
            MessageDigest digest = Sha256.newDigest();
            for (ByteBuffer block = ByteBuffer.allocate(MIN_BYTES); in.read(block) >= 0; block.clear()) {
                digest.update(block.flip());
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }

    private static synchronized boolean has(String key) {
        return BOOKS.containsKey(key);
    }

    private static synchronized Optional<Book> find(String key) {
        return Optional.ofNullable(BOOKS.get(key)).map(Book::share);
    }

    private static synchronized void keep(String key, Book book) {
        if (BOOKS.containsKey(key)) {
            return;
        }
        if (BOOKS.size() == MAX_BOOKS) {
            drop(BOOKS.keySet().iterator().next());
        }
        BOOKS.put(key, book.share());
        CompletableFuture.delayedExecutor(SECONDS_KEPT, TimeUnit.SECONDS).execute(() -> drop(key));
    }

    private static synchronized void drop(String key) {
        Book book = BOOKS.remove(key);
        try {
            if (book != null) {
                book.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't close the temporary file of a workbook", e);
        }
    }
}
