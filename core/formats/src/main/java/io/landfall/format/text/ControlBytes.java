package io.landfall.format.text;

import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Distinguishes binary content from text by its control bytes. A text may have many of one or two kinds, such as the STX and ETX
 * around the lines of an instrument, and a few of any kind. Binary content has many kinds: they are about 7 % of random bytes.
 */
public final class ControlBytes {
    /** Control bytes that are in use in texts: NUL as padding, white space, the end mark of DOS, escapes and separators. */
    private static final String USUAL = "\0\t\n\u000B\f\r\u001A\u001B\u001C\u001D\u001E\u001F";

    private static final int FREQUENT_KINDS = 2;
    private static final int MIN_PERCENT = 3;
    private static final int MIN_COUNT = 2;

    /** So many first bytes show whether a content is UTF-16. */
    static final int HEAD = 4 << 10;

    private final long[] counts = new long[' '];

    /** Whether the first bytes of a content are of no text in any charset. */
    public static boolean areBinary(byte[] head) {
        ControlBytes controls = new ControlBytes();
        for (byte each : head) {
            controls.add(each);
        }
        return controls.areMany(head.length) && !mayBeUtf16(head, head.length);
    }

    /** The refusal of binary content of an unknown kind. */
    public static UnreadableFileException refusal() {
        return new UnreadableFileException("unsupported", Message.of("format.binary"));
    }

    void add(byte each) {
        if (each >= 0 && each < ' ') {
            counts[each]++;
        }
    }

    /** Whether there is any that is not usual in texts. */
    boolean hasUnusual() {
        return unusual().anyMatch(code -> counts[code] > 0);
    }

    /** Whether a text of this length in a charset other than UTF-16 would not have so many. */
    boolean areMany(long length) {
        long stray = unusual()
                .mapToLong(code -> counts[code])
                .sorted()
                .limit((long) counts.length - USUAL.length() - FREQUENT_KINDS)
                .sum();
        return stray >= MIN_COUNT && stray * 100 >= length * MIN_PERCENT;
    }

    private IntStream unusual() {
        return IntStream.range(0, counts.length).filter(code -> USUAL.indexOf(code) < 0);
    }

    /** Whether first bytes are a table in UTF-16, in any alphabet: valid characters, and some of ASCII among them. */
    static boolean mayBeUtf16(byte[] head, int length) {
        return Stream.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                .anyMatch(charset -> isText(head, Math.min(length, HEAD) & ~1, charset));
    }

    private static boolean isText(byte[] head, int length, Charset charset) {
        String text = new String(head, 0, length, charset).trim();
        long invalid = text.codePoints().filter(ControlBytes::isInvalid).count();
        long ascii = text.chars().filter(sign -> sign < 0x80).count();
        return invalid * 100 <= (long) text.length() * MIN_PERCENT && ascii * 100 >= text.length();
    }

    private static boolean isInvalid(int sign) {
        return sign == 0xFFFD
                || (sign < ' ' && (sign == 0 || USUAL.indexOf(sign) < 0))
                || !Character.isDefined(sign)
                || Character.getType(sign) == Character.PRIVATE_USE;
    }
}
