package io.landfall.publish.targets;

import io.landfall.contract.text.Sha256;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Fits names and values to the limits of targets. Lengths are bytes of UTF-8. */
public final class StoredText {
    private static final int HASH_BYTES = 8;

    private StoredText() {}

    public static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** PostgreSQL stores no NUL character. */
    public static String withoutNul(String text) {
        return text.indexOf('\0') < 0 ? text : text.replace('\0', '\uFFFD');
    }

    /** The longest beginning of whole characters that fits. */
    public static String truncated(String text, int maxBytes) {
        CharBuffer characters = CharBuffer.wrap(text);
        StandardCharsets.UTF_8
                .newEncoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .encode(characters, ByteBuffer.allocate(maxBytes), true);
        return text.substring(0, characters.position());
    }

    /** The text if it fits. Otherwise its beginning, {@code ~} and a hash, so that different texts stay different. */
    public static String shortened(String text, int maxBytes) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        if (encoded.length <= maxBytes) {
            return text;
        }
        String end = "~" + HexFormat.of().formatHex(Sha256.newDigest().digest(encoded), 0, HASH_BYTES);
        return truncated(text, maxBytes - end.length()) + end;
    }
}
