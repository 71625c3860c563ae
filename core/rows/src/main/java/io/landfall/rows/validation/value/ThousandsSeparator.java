package io.landfall.rows.validation.value;

import io.landfall.contract.dataset.CsvDialect;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Removes thousands separators from numbers. A declared space also matches no-break and narrow spaces. */
public final class ThousandsSeparator {
    private static final String SPACES = " \u00a0\u202f";

    private final byte[][] separators;
    private final byte decimalSeparator;
    private byte[] result = new byte[64];

    public ThousandsSeparator(CsvDialect dialect) {
        this(String.valueOf(dialect.thousandsSeparator()), Charset.forName(dialect.charset()), (byte)
                dialect.decimalSeparator());
    }

    /** All kinds of spaces. */
    static ThousandsSeparator ofSpaces(Charset charset) {
        return new ThousandsSeparator(" ", charset, (byte) '.');
    }

    private ThousandsSeparator(String declared, Charset charset, byte decimalSeparator) {
        this.separators = encoded(declared, charset).toArray(byte[][]::new);
        this.decimalSeparator = decimalSeparator;
    }

    /** The bytes of each character that a declared separator stands for. */
    public static List<byte[]> encoded(String declared, Charset charset) {
        String all = SPACES.contains(declared) ? SPACES : declared;
        CharsetEncoder encoder = charset.newEncoder();
        List<byte[]> encoded = new ArrayList<>();
        for (int i = 0; i < all.length(); i++) {
            if (encoder.canEncode(all.charAt(i))) {
                encoded.add(all.substring(i, i + 1).getBytes(encoder.charset()));
            }
        }
        return encoded;
    }

    /** The number without its separators; {@link #remove} returns its length. */
    public byte[] result() {
        return result;
    }

    /** Copies a number without its separators. Returns its length, or -1 if the groups don't have three digits. */
    public int remove(byte[] bytes, int start, int length) {
        if (result.length < length) {
            result = new byte[length];
        }
        int end = start + length;
        int used = 0;
        int digits = 0;
        boolean grouped = false;
        boolean behind = false;
        for (int i = start; i < end; i++) {
            int separator = behind ? 0 : separatorAt(bytes, i, end);
            if (separator > 0) {
                if (digits == 0 || digits > 3 || (grouped && digits != 3)) {
                    return -1;
                }
                grouped = true;
                digits = 0;
                i += separator - 1;
                continue;
            }
            byte b = bytes[i];
            boolean digit = b >= '0' && b <= '9';
            if (!digit && !behind && (digits > 0 || grouped)) {
                behind = true;
                if (grouped && digits != 3) {
                    return -1;
                }
            }
            behind |= b == decimalSeparator;
            digits += digit && !behind ? 1 : 0;
            result[used++] = b;
        }
        return grouped && !behind && digits != 3 ? -1 : used;
    }

    /** Length of the separator that ends before a place; 0 if there is none. */
    int endsAt(byte[] bytes, int from, int end) {
        for (byte[] separator : separators) {
            int begin = end - separator.length;
            if (begin >= from && Arrays.equals(bytes, begin, end, separator, 0, separator.length)) {
                return separator.length;
            }
        }
        return 0;
    }

    /** Length of the separator that begins at a place; 0 if there is none. */
    int separatorAt(byte[] bytes, int at, int end) {
        for (byte[] separator : separators) {
            if (at + separator.length <= end
                    && bytes[at] == separator[0]
                    && Arrays.equals(bytes, at, at + separator.length, separator, 0, separator.length)) {
                return separator.length;
            }
        }
        return 0;
    }
}
