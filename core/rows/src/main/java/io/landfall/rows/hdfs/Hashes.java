package io.landfall.rows.hdfs;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Hashes of contents, in hex. */
public final class Hashes {
    private static final int PIECE_BYTES = 2 << 10;

    private Hashes() {}

    /**
     * Adds the first bytes of an array in small pieces. The JVM hashes several blocks at once only in a method that is called often enough
     * to be optimised, which is a fifth faster on a processor without SHA instructions.
     */
    public static void update(MessageDigest digest, byte[] bytes, int length) {
        for (int from = 0; from < length; from += PIECE_BYTES) {
            digest.update(bytes, from, Math.min(PIECE_BYTES, length - from));
        }
    }

    /** The result of a digest, which begins anew. */
    public static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** A new digest of an algorithm that every JDK has. */
    public static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has " + algorithm, e);
        }
    }
}
