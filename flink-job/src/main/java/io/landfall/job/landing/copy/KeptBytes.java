package io.landfall.job.landing.copy;

import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import io.landfall.rows.inspection.Witness;
import java.util.Optional;

/** Keeps the bytes of one file in memory while it is copied, so that its copy need not be read back. */
final class KeptBytes implements Witness {
    private final byte[] bytes;
    private long seen;

    /** Keeps a file of exactly this length; nothing if it is 0. */
    KeptBytes(long length) {
        this.bytes = new byte[Math.toIntExact(length)];
    }

    /** Starts at the first byte again, for another reading of the file. */
    KeptBytes restart() {
        seen = 0;
        return this;
    }

    @Override
    public void see(byte[] block, int length) {
        if (seen + length <= bytes.length) {
            System.arraycopy(block, 0, bytes, (int) seen, length);
        }
        seen += length;
    }

    Optional<Original> content() {
        return seen > 0 && seen == bytes.length ? Optional.of(new BytesOriginal(bytes)) : Optional.empty();
    }
}
