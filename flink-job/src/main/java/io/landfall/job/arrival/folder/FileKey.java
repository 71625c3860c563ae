package io.landfall.job.arrival.folder;

import io.landfall.contract.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * A 128-bit hash of a path in the inbox. It is taken from SHA-256 because untrusted users choose the names.
 *
 * @param high upper half
 * @param low lower half; {@code high} and {@code low} are never both 0
 */
public record FileKey(long high, long low) {
    private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(Sha256::newDigest);

    /** The key of a path below one of the inbox's folders. */
    public static FileKey of(String path) {
        byte[] hash = DIGEST.get().digest(path.getBytes(StandardCharsets.UTF_8));
        return new FileKey(number(hash, 0), number(hash, 8) | 1);
    }

    /** A 64-bit hash of a file's size and modification time. */
    public static long version(Inbox.Entry file) {
        return mix(mix(mix(file.bytes()) + file.modifiedSeconds()) + file.modifiedNanos());
    }

    /** Mixes all bits (the finalizer of SplitMix64). */
    public static long mix(long bits) {
        long mixed = bits + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private static long number(byte[] bytes, int from) {
        long number = 0;
        for (int i = from; i < from + Long.BYTES; i++) {
            number = (number << 8) | (bytes[i] & 0xff);
        }
        return number;
    }
}
