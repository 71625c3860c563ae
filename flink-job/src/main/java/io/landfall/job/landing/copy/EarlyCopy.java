package io.landfall.job.landing.copy;

import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.zip.CRC32C;

/**
 * A copy that was made and inspected while its file settled. It is offered to the landing in the same process.
 *
 * @param path where it is, below the root
 * @param crc CRC32C of its bytes
 * @param answers those that it was inspected with
 */
record EarlyCopy(String path, String sha256, long crc, Map<String, String> answers, Optional<Inspection> inspection) {
    private static final int BLOCK_BYTES = 256 << 10;
    private static final Map<Key, Offer> OFFERS = new ConcurrentHashMap<>();

    record Key(String root, String contract, Input input) {}

    /** The copy belongs to whichever side removes the offer. */
    record Offer(Key key, CompletableFuture<Optional<EarlyCopy>> copy, CountDownLatch taken) {
        /** False if landing has taken it. */
        boolean withdraw() {
            return OFFERS.remove(key, this);
        }
    }

    /** Empty if this version is offered already. */
    static Optional<Offer> offer(Key key) {
        Offer offer = new Offer(key, new CompletableFuture<>(), new CountDownLatch(1));
        return OFFERS.putIfAbsent(key, offer) == null ? Optional.of(offer) : Optional.empty();
    }

    /** Takes the copy of a settled file, and waits until it is made. Empty if there is none, or if the file has other bytes by now. */
    static Optional<EarlyCopy> take(Hdfs hdfs, Inputs inputs, String contract, Input input, KeptBytes kept)
            throws IOException, InaccessibleException {
        Offer offer = OFFERS.remove(new Key(hdfs.root(), contract, input));
        if (offer == null) {
            return Optional.empty();
        }
        offer.taken().countDown();
        // Size and time prove too little: a file may get its full size first, and its bytes within the same tick of the
        // clock.
        OptionalLong crc = OptionalLong.empty();
        Optional<EarlyCopy> copy;
        try {
            crc = inputs.patiently(input, () -> crc(inputs, input, kept.restart()));
        } finally {
            copy = offer.copy().join();
            if (copy.isPresent() && !crc.equals(OptionalLong.of(copy.get().crc()))) {
                hdfs.delete(copy.get().path());
                copy = Optional.empty();
            }
        }
        return copy;
    }

    private static OptionalLong crc(Inputs inputs, Input input, KeptBytes kept)
            throws IOException, InaccessibleException {
        CRC32C crc = new CRC32C();
        byte[] block = new byte[BLOCK_BYTES];
        long total = 0;
        try (InputStream in = inputs.open(input)) {
            for (int length = CopyFile.read(in, block);
                    length > 0 && total <= input.bytes();
                    length = CopyFile.read(in, block)) {
                crc.update(block, 0, length);
                kept.see(block, length);
                total += length;
            }
        }
        return total == input.bytes() && inputs.isUnchanged(input)
                ? OptionalLong.of(crc.getValue())
                : OptionalLong.empty();
    }
}
