package io.landfall.rows.storage;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** What the footers of parts say, each read once. */
public final class Footers {
    private static final int THREADS = 4;

    /** Each part with a lost block would take long to fail. */
    private static final int AHEAD_SECONDS = 10;

    private final Hdfs hdfs;
    private final Map<String, Read> footers = new ConcurrentHashMap<>();

    public Footers(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * A footer.
     *
     * @param agrees whether the part has as many rows as it says to have of all files
     * @param files how many of each file, by what was written behind the rows
     */
    private record Read(boolean agrees, FooterRows files) {}

    /**
     * Rows of a generation in a part.
     *
     * @return -1 if the footer contradicts itself
     */
    public long rows(Part part, FileRef file) throws IOException {
        Read footer = read(part);
        return footer.agrees() ? footer.files().of(file.key()) : -1;
    }

    /** Reads several footers at once. One that can't be read is tried again when it is needed, and fails there. */
    public void readAhead(Collection<Part> parts) throws IOException {
        Map<String, Callable<Read>> reads = new HashMap<>();
        parts.forEach(part -> reads.putIfAbsent(part.path(), () -> read(part)));
        if (reads.size() <= THREADS) {
            return;
        }
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            threads.invokeAll(reads.values(), AHEAD_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while footers were read");
        } finally {
            threads.shutdownNow();
        }
    }

    /** Whether a part has rows of this generation only. */
    public boolean isOf(Part part, FileRef file) throws IOException {
        FooterRows files = read(part).files();
        return files.of(file.key()) == files.all();
    }

    private Read read(Part part) throws IOException {
        Read known = footers.get(part.path());
        if (known == null) {
            PartFooter footer = footer(part);
            FooterRows files = FooterRows.read(footer.metadata());
            known = new Read(files.all() == footer.rows(), files);
            footers.put(part.path(), known);
        }
        return known;
    }

    private PartFooter footer(Part part) throws IOException {
        try {
            return PartFooter.read(hdfs, part.path());
        } catch (FileNotFoundException e) {
            if (part.kind() == Part.Kind.CURATED && hdfs.exists(HeldParts.path(part))) {
                return PartFooter.read(hdfs, HeldParts.path(part)); // held before a failure
            }
            throw e;
        }
    }
}
