package io.landfall.format.source;

import io.landfall.contract.message.Message;
import java.util.Locale;
import java.util.Optional;

/**
 * The first bytes of a file, compared with the signatures of formats. Zeros count as not written yet, because some
 * programs reserve a file's space before they fill it.
 */
public final class FirstBytes {
    /** Minimum length of a compressed file. */
    private static final int SHORTEST = 14;

    private final byte[] bytes;

    public FirstBytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Whether the bytes agree with a format's signature as far as they are written. */
    public boolean mayBecome(int... mark) {
        for (int i = 0; i < Math.min(mark.length, bytes.length); i++) {
            if ((bytes[i] & 0xff) != mark[i]) {
                return isUnwritten();
            }
        }
        return true;
    }

    /** Returns why the file is incomplete if it can still become this format; otherwise empty. */
    public Optional<Message> missingStart(String format, int... mark) {
        boolean comes = mayBecome(mark) && (bytes.length < SHORTEST || isUnwritten());
        return comes ? Optional.of(Message.of("incomplete.start").with("format", format)) : Optional.empty();
    }

    /** The sign that must end a JSON document which starts like this; empty if it is none. */
    public Optional<String> endOfJson() {
        for (int i = hasMarkOfUtf8() ? 3 : 0; i < bytes.length; i++) {
            if (" \t\r\n\0".indexOf(bytes[i]) < 0) {
                return bytes[i] == '[' ? Optional.of("]") : bytes[i] == '{' ? Optional.of("}") : Optional.empty();
            }
        }
        return Optional.of("]");
    }

    /** Whether the data is binary: it has zeros between other bytes and is not UTF-16. */
    public boolean isBinary(String charset) {
        boolean utf16 = charset.toUpperCase(Locale.ROOT).startsWith("UTF-16") || hasMarkOfUtf16();
        boolean zero = false;
        for (byte each : bytes) {
            if (zero && each != 0) {
                return !utf16;
            }
            zero |= each == 0;
        }
        return false;
    }

    private boolean isUnwritten() {
        for (byte each : bytes) {
            if (each != 0) {
                return false;
            }
        }
        return true;
    }

    private boolean hasMarkOfUtf8() {
        return has(0xef, 0xbb, 0xbf);
    }

    private boolean hasMarkOfUtf16() {
        return has(0xff, 0xfe) || has(0xfe, 0xff);
    }

    private boolean has(int... mark) {
        return bytes.length >= mark.length && mayBecome(mark) && !isUnwritten();
    }
}
