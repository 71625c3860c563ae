package io.landfall.rows.validation.value;

import io.landfall.contract.dataset.CsvDialect;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;

/** Removes the declared symbols around a number, such as {@code $} or {@code %}, and puts a minus behind it in front. */
public final class NumberSymbols {
    private static final String MINUS = "-";

    private final List<byte[]> symbols;
    private final boolean minusBehind;
    private final ThousandsSeparator spaces;
    private byte[] result = new byte[64];

    public NumberSymbols(CsvDialect dialect) {
        Charset charset = Charset.forName(dialect.charset());
        this.symbols = dialect.numberSymbols().stream()
                .filter(symbol -> !symbol.equals(MINUS))
                .sorted((one, other) -> other.length() - one.length())
                .map(symbol -> symbol.getBytes(charset))
                .toList();
        this.minusBehind = dialect.numberSymbols().contains(MINUS);
        this.spaces = ThousandsSeparator.ofSpaces(charset);
    }

    /** The number alone; {@link #strip} returns its length. */
    public byte[] result() {
        return result;
    }

    /** Copies a number without what stands around it. Returns its length. */
    public int strip(byte[] bytes, int start, int length) {
        int from = start;
        int to = start + length;
        byte sign = 0;
        boolean symbol = false;
        for (boolean more = true; more && from < to; ) {
            int behind = symbol ? from : after(bytes, from, to);
            int space = spaces.separatorAt(bytes, from, to);
            if (sign == 0 && (bytes[from] == '-' || bytes[from] == '+')) {
                sign = bytes[from++];
            } else if (behind > from) {
                symbol = true;
                from = behind;
            } else if (space > 0 && (symbol || sign != 0)) {
                from += space;
            } else {
                more = false;
            }
        }
        for (boolean more = true; more && from < to; ) {
            int before = symbol ? to : before(bytes, from, to);
            if (minusBehind && sign == 0 && bytes[to - 1] == '-') {
                sign = bytes[--to];
            } else if (before < to) {
                symbol = true;
                to = before;
            } else if (spaces.endsAt(bytes, from, to) > 0) {
                to -= spaces.endsAt(bytes, from, to);
            } else {
                more = false;
            }
        }
        if (result.length <= length) {
            result = new byte[length + 1];
        }
        int used = 0;
        if (sign != 0) {
            result[used++] = sign;
        }
        System.arraycopy(bytes, from, result, used, to - from);
        return used + to - from;
    }

    private int after(byte[] bytes, int from, int to) {
        for (byte[] symbol : symbols) {
            int end = from + symbol.length;
            if (end <= to && Arrays.equals(bytes, from, end, symbol, 0, symbol.length)) {
                return end;
            }
        }
        return from;
    }

    private int before(byte[] bytes, int from, int to) {
        for (byte[] symbol : symbols) {
            int begin = to - symbol.length;
            if (begin >= from && Arrays.equals(bytes, begin, to, symbol, 0, symbol.length)) {
                return begin;
            }
        }
        return to;
    }
}
