package io.landfall.samples;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of generated rows into a buffer and on into a stream, mostly without strings, and draws their values
 * from a seed. If the rows are read, it keeps what must be stored of each field: the written text by default.
 */
public final class RowWriter {
    private static final int CAPACITY = 1 << 20;
    private static final int LONGEST_ROW = 64 << 10;

    private final OutputStream out;
    private final TextDialect dialect;
    private final int fields;
    private final byte[] buffer = new byte[CAPACITY];
    private final List<String> values = new ArrayList<>();
    private long state;
    private int length;
    private int fieldStart;
    private int field;
    private long flushed;
    private long number;
    private @Nullable String stored;
    private long time;
    private String timePattern = "";
    private byte[] timeText = new byte[0];
    private long day = Long.MIN_VALUE;
    private LocalDate date = LocalDate.EPOCH;

    RowWriter(OutputStream out, TextDialect dialect, int fields, long seed) {
        this.out = out;
        this.dialect = dialect;
        this.fields = fields;
        this.state = seed;
    }

    /** Number of the row, from 1. */
    public long number() {
        return number;
    }

    /** A random number from 0 to below the bound. */
    public int below(int bound) {
        return (int) (((any() >>> 32) * bound) >>> 32);
    }

    /** True once in so many times. */
    public boolean once(int in) {
        return below(in) == 0;
    }

    /** Any random number; the same ones for a seed everywhere (SplitMix64, Steele et al., 2014). */
    public long any() {
        state += 0x9E3779B97F4A7C15L;
        long z = state;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    char delimiter() {
        return dialect.delimiter();
    }

    /** An ASCII character. */
    public RowWriter sign(char ascii) {
        buffer[length++] = (byte) ascii;
        return this;
    }

    /** Encoded text as it is. */
    public RowWriter bytes(byte[] text) {
        System.arraycopy(text, 0, buffer, length, text.length);
        length += text.length;
        return this;
    }

    /** One of these texts as it is. */
    public RowWriter oneOf(byte[][] texts) {
        return bytes(texts[below(texts.length)]);
    }

    /** An integer. */
    public RowWriter whole(long value) {
        long left = value;
        if (left < 0) {
            sign('-');
            left = -left;
        }
        int digits = 1;
        for (long bound = 10; left >= bound && digits < 19; bound *= 10) {
            digits++;
        }
        return padded(left, digits);
    }

    /** An integer with so many digits, zeros in front. */
    public RowWriter padded(long value, int digits) {
        long left = value;
        for (int i = length + digits - 1; i >= length; i--) {
            buffer[i] = (byte) ('0' + left % 10);
            left /= 10;
        }
        length += digits;
        return this;
    }

    /** The number {@code scaled / 10^scale} with all its decimals. */
    public RowWriter decimal(long scaled, int scale) {
        long power = 1;
        for (int i = 0; i < scale; i++) {
            power *= 10;
        }
        if (scaled < 0) {
            sign('-');
        }
        long left = Math.abs(scaled);
        whole(left / power);
        return scale == 0 ? this : sign(dialect.decimalSeparator()).padded(left % power, scale);
    }

    /** A number, rounded half up. */
    public RowWriter decimal(double value, int scale) {
        BigDecimal rounded = BigDecimal.valueOf(value).setScale(scale, RoundingMode.HALF_UP);
        return decimal(rounded.unscaledValue().longValue(), scale);
    }

    /**
     * A time in UTC by a pattern of {@code y M d H m s S} and quoted text, as contracts declare it. Its text is kept,
     * because many rows have the time of the row before.
     */
    public RowWriter time(long epochMillis, String pattern) {
        if (epochMillis == time && pattern.equals(timePattern)) {
            return bytes(timeText);
        }
        int start = length;
        long epochDay = Math.floorDiv(epochMillis, 86_400_000L);
        if (epochDay != day) {
            day = epochDay;
            date = LocalDate.ofEpochDay(epochDay);
        }
        int millis = (int) (epochMillis - epochDay * 86_400_000L);
        int end = 0;
        for (int i = 0; i < pattern.length(); i = end) {
            char letter = pattern.charAt(i);
            while (end < pattern.length() && pattern.charAt(end) == letter) {
                end++;
            }
            switch (letter) {
                case 'y' -> padded(date.getYear(), end - i);
                case 'M' -> padded(date.getMonthValue(), end - i);
                case 'd' -> padded(date.getDayOfMonth(), end - i);
                case 'H' -> padded(millis / 3_600_000, end - i);
                case 'm' -> padded(millis / 60_000 % 60, end - i);
                case 's' -> padded(millis / 1_000 % 60, end - i);
                case 'S' -> padded(millis % 1_000, end - i);
                case '\'' -> {}
                default -> sign(letter);
            }
        }
        time = epochMillis;
        timePattern = pattern;
        timeText = Arrays.copyOfRange(buffer, start, length);
        return this;
    }

    public void missing() {
        boolean alone = fields == 1;
        written(alone || once(2) ? dialect.nullWord() : "", SampleRow.MISSING);
    }

    /** A text as it is, and what must be stored of it. */
    public void written(String text, String value) {
        bytes(text.getBytes(dialect.charset())).stored(value);
    }

    /** Says what must be stored of the field, if it is not the written text. */
    public void stored(String value) {
        stored = value;
    }

    /**
     * A text, in quotes or with escapes where it needs them. What the dialect can't write is replaced by hyphens.
     */
    public void text(String wanted) {
        boolean quotes = dialect.quote() != TextDialect.NONE;
        boolean escapes = dialect.escape() != TextDialect.NONE;
        boolean first = field == 0;
        String value = dialect.writable(wanted, first);
        boolean emptyLine = fields == 1 && value.isEmpty();
        if (emptyLine && !quotes) {
            written("x", "x");
            return;
        }
        boolean needed = !value.equals(dialect.harmless(value, first));
        boolean quoted =
                emptyLine || (quotes && ((dialect.quotesAtWill() && once(3)) || (needed && (!escapes || once(2)))));
        if (!quoted && dialect.lineEnd().equals("\n") && value.endsWith("\r")) {
            value += "a"; // an escape in front of CR and LF is in front of one line break
        }
        written(quoted ? dialect.quote() + inQuotes(value) + dialect.quote() : escaped(value), value);
    }

    private String escaped(String value) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            boolean atWill = dialect.escape() != TextDialect.NONE && once(10);
            if (atWill || dialect.hasMeaning(value, i, field == 0)) {
                escaped.append(dialect.escape());
            }
            escaped.append(value.charAt(i));
        }
        return escaped.toString();
    }

    private String inQuotes(String value) {
        StringBuilder inside = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == dialect.quote()) {
                inside.append(dialect.escape() != TextDialect.NONE && once(2) ? dialect.escape() : c);
            } else if (c == dialect.escape()) {
                inside.append(c);
            }
            inside.append(c);
        }
        return inside.toString();
    }

    void replaceField(SampleError error) {
        length = fieldStart;
        // The first of the two bytes of a letter, without the second one.
        bytes(
                error.rule().equals("encoding")
                        ? error.text().replace('\uFFFD', '\u00C3').getBytes(StandardCharsets.ISO_8859_1)
                        : error.text().getBytes(dialect.charset()));
    }

    void lineEnd() {
        for (int i = 0; i < dialect.lineEnd().length(); i++) {
            sign(dialect.lineEnd().charAt(i));
        }
    }

    /** Forgets what was written behind a position of the buffer. */
    void cut(int position) {
        length = position;
    }

    /** Starts a row, and makes room for it. */
    void startRow() throws IOException {
        number++;
        values.clear();
        if (length > CAPACITY - LONGEST_ROW) {
            flush();
        }
    }

    void startField(int index) {
        field = index;
        if (index > 0) {
            sign(dialect.delimiter());
        }
        fieldStart = length;
        stored = null;
    }

    /** Keeps what must be stored of the field. */
    void keepValue() {
        values.add(stored == null ? text(fieldStart) : stored);
    }

    List<String> values() {
        return List.copyOf(values);
    }

    /** Where the next byte goes in the buffer. */
    int position() {
        return length;
    }

    /** What was written from a position of the buffer on. */
    String text(int from) {
        return new String(buffer, from, length - from, dialect.charset());
    }

    /** Line breaks between two positions of the buffer; CRLF is one. */
    long lineBreaks(int from, int to) {
        long breaks = 0;
        for (int i = from; i < to; i++) {
            boolean second = buffer[i] == '\n' && i > from && buffer[i - 1] == '\r';
            breaks += (buffer[i] == '\n' || buffer[i] == '\r') && !second ? 1 : 0;
        }
        return breaks;
    }

    long bytes() {
        return flushed + length;
    }

    void flush() throws IOException {
        out.write(buffer, 0, length);
        flushed += length;
        length = 0;
    }
}
