package io.landfall.job.arrival;

import io.landfall.contract.message.Message;
import io.landfall.format.source.RandomAccessBytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Checks whether a gzip file is complete. */
final class GzipCompleteness {
    /** Larger gzip files are not unpacked for the check, because that would read them twice. */
    static final long UNPACKED_FOR_PROOF = 1 << 20;

    private static final long UNPACKED_AT_MOST = 64L << 20;
    private static final int BLOCK = 64 << 10;
    private static final int SHORTEST_GZIP = 18;
    private static final long MOST_EXPANSION = 1032;

    private GzipCompleteness() {}

    /**
     * Unpacks a small file. For a larger one, checks that the uncompressed length at its end is plausible. Damaged data
     * counts as complete, because waiting would not help.
     */
    static Optional<Message> gzip(RandomAccessBytes file) throws IOException {
        if (file.length() < SHORTEST_GZIP) {
            return Optional.of(Message.of("incomplete.gzip-short"));
        }
        if (file.length() <= UNPACKED_FOR_PROOF) {
            return unpacked(file);
        }
        long unpacked = file.at(file.length() - 4, 4).getInt() & 0xffffffffL;
        boolean possible = unpacked <= file.length() * MOST_EXPANSION;
        return possible ? Optional.empty() : Optional.of(Message.of("incomplete.gzip-end"));
    }

    private static Optional<Message> unpacked(RandomAccessBytes file) throws IOException {
        file.channel().position(0);
        InputStream in = Channels.newInputStream(file.channel());
        try {
            GZIPInputStream gzip = new GZIPInputStream(in, BLOCK); // closing it would close the caller's channel
            byte[] block = new byte[BLOCK];
            long total = 0;
            for (int length = gzip.read(block); length >= 0 && total < UNPACKED_AT_MOST; length = gzip.read(block)) {
                total += length;
            }
            return Optional.empty();
        } catch (EOFException e) {
            return Optional.of(Message.of("incomplete.gzip-cut"));
        } catch (ZipException e) {
            boolean reserved = file.at(file.length() - Long.BYTES, Long.BYTES).getLong() == 0;
            return reserved ? Optional.of(Message.of("incomplete.unwritten")) : Optional.empty();
        }
    }
}
