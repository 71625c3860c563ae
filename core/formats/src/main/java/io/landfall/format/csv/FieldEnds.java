package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.text.SignFinder;

/**
 * Finds where the fields of delimited records end, 64 bytes at a time, as masks with a bit for each byte. A byte is inside
 * quotes if an odd number of quotes is before it (Langdale and Lemire, "Parsing Gigabytes of JSON per Second").
 *
 * <p>That holds only while quotes enclose whole fields. So the search {@linkplain #isStopped stops} at a quote inside a plain
 * field and at text behind a closing quote, and also at a line break inside quotes. The caller reads that record in another way,
 * and restarts behind it.
 */
final class FieldEnds {
    private static final byte LF = '\n';
    private static final byte CR = '\r';
    private static final int LAST = Long.SIZE - 1;

    private final SignFinder separators;
    private final SignFinder lineEnds;
    private final SignFinder quotes;
    private final boolean hasQuote;
    private final byte delimiter;
    private byte[] text = new byte[0];

    // What the previous 64 bytes ended with, each as 0 or 1.
    private long wasInside;
    private long wasSeparator;
    private long wasClosing;
    private long wasDoubled;

    private long quoted;
    private long escaped;
    private boolean isStopped;

    FieldEnds(CsvDialect dialect) {
        this.delimiter = (byte) dialect.delimiter();
        this.separators = new SignFinder(delimiter, LF, CR);
        this.lineEnds = new SignFinder(LF, LF, CR);
        byte quote = (byte) dialect.quote();
        this.quotes = new SignFinder(quote, quote, quote);
        this.hasQuote = dialect.quote() != CsvDialect.NONE;
    }

    /** Whether only a delimiter, a quote and line ends mean anything in a dialect, and all are ASCII. */
    static boolean canSearch(CsvDialect dialect) {
        return dialect.escape() == CsvDialect.NONE
                && dialect.comment() == CsvDialect.NONE
                && dialect.delimiter() < 0x80
                && (dialect.quote() == CsvDialect.NONE || dialect.quote() < 0x80);
    }

    /** Starts on a text, which must not change during the search. */
    void begin(byte[] bytes, int to) {
        text = bytes;
        separators.begin(bytes, to);
        lineEnds.begin(bytes, to);
        quotes.begin(bytes, to);
    }

    /** The next bytes are the first of a record. */
    void restart() {
        wasInside = 0;
        wasSeparator = 1;
        wasClosing = 0;
        wasDoubled = 0;
        isStopped = false;
    }

    /**
     * The delimiters and line ends outside quotes, as far as the place where the search stops.
     *
     * @param from the start of a record after {@link #restart}, and then 64 more with each call
     */
    long ofFields(int from) {
        long signs = separators.signs(from);
        long quoteSigns = quotes(from);
        if ((quoteSigns | wasInside | wasClosing) != 0) {
            return outsideQuotes(from, signs, quoteSigns);
        }
        quoted = 0;
        escaped = 0;
        wasSeparator = signs >>> LAST;
        return signs;
    }

    private long outsideQuotes(int from, long signs, long quoteSigns) {
        long inside = oddPrefixes(quoteSigns) ^ -wasInside;
        long ends = signs & ~inside;
        long opening = quoteSigns & inside;
        long closing = quoteSigns & ~inside;
        long afterClosing = closing << 1 | wasClosing;
        long afterEnd = ends << 1 | wasSeparator;
        long doubled = opening & afterClosing;
        // The addition carries each doubled quote through the rest of its field, to the field's end.
        long carried = ~ends + doubled + wasDoubled;
        quoted = ends & afterClosing;
        escaped = ends & carried;
        wasInside = inside >>> LAST;
        wasSeparator = ends >>> LAST;
        wasClosing = closing >>> LAST;
        wasDoubled = (doubled | (~ends & ~carried)) >>> LAST;

        long irregular = (opening & ~(afterEnd | afterClosing)) | (afterClosing & ~(ends | opening));
        return before(irregular | withoutDelimiter(from, signs & inside), ends);
    }

    /**
     * The same for line ends alone, which is faster. Text behind a closing quote does not move them, so the search goes on there.
     */
    long ofRecords(int from) {
        long signs = lineEnds(from);
        long quoteSigns = quotes(from);
        long inside = oddPrefixes(quoteSigns) ^ -wasInside;
        long mayOpen = signs | (quoteSigns & ~inside);
        long opening = quoteSigns & inside & ~(mayOpen << 1 | wasSeparator);
        wasInside = inside >>> LAST;
        wasSeparator = mayOpen >>> LAST;
        return before(withoutDelimiter(from - 1, opening) | (signs & inside), signs);
    }

    /** Those of some bits, counted from an offset, at which the text has no delimiter. */
    private long withoutDelimiter(int from, long bits) {
        long others = 0;
        for (long rest = bits; rest != 0; rest &= rest - 1) {
            if (text[from + Long.numberOfTrailingZeros(rest)] != delimiter) {
                others |= Long.lowestOneBit(rest);
            }
        }
        return others;
    }

    private long before(long irregular, long ends) {
        isStopped = irregular != 0;
        return ends & (Long.lowestOneBit(irregular) - 1);
    }

    /** Sets each bit at which, counted from the lowest, an odd number of bits is set. */
    private static long oddPrefixes(long bits) {
        long odd = bits ^ bits << 1;
        odd ^= odd << 2;
        odd ^= odd << 4;
        odd ^= odd << 8;
        odd ^= odd << 16;
        return odd ^ odd << 32;
    }

    /** Those of the last ends whose field is in quotes. */
    long quoted() {
        return quoted;
    }

    /** Those of the last ends whose field has doubled quotes. */
    long escaped() {
        return escaped;
    }

    /** Whether the record behind the last line end that was returned must be read in another way. */
    boolean isStopped() {
        return isStopped;
    }

    /** All line ends among 64 bytes, also inside quotes. */
    long lineEnds(int from) {
        return lineEnds.signs(from);
    }

    /** All quotes among 64 bytes. */
    long quotes(int from) {
        return hasQuote ? quotes.signs(from) : 0;
    }
}
