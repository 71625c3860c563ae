package io.landfall.samples;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * How a table is written as delimited text.
 *
 * @param quote, escape, comment {@link #NONE} if the dialect has no such character
 * @param nullWord written for a missing value at times, besides an empty field; may be empty
 * @param frame lines around the rows
 * @param varied whether the file has what readers must pass over: a byte order mark, empty lines and comments, and a last
 *     line without an end, each at times
 * @param quotesAtWill whether texts that need no quotes have them at times
 */
public record TextDialect(
        Charset charset,
        char delimiter,
        char quote,
        char escape,
        char comment,
        String lineEnd,
        char decimalSeparator,
        String nullWord,
        Frame frame,
        boolean varied,
        boolean quotesAtWill) {
    /** No such character. */
    public static final char NONE = '\0';

    /** The plain one: UTF-8, commas, LF. */
    public static final TextDialect PLAIN = of(StandardCharsets.UTF_8, ',', "\n", '.', List.of());

    /**
     * Lines around the rows.
     *
     * @param above in front of the header
     * @param headers how often the names stand there: not at all, once, or again as a line of units
     * @param trailer start of the last line, which ends with the number of rows; empty if there is none
     */
    public record Frame(List<String> above, int headers, String trailer) {}

    /** A dialect that writes every value in one way only. */
    public static TextDialect of(
            Charset charset, char delimiter, String lineEnd, char decimalSeparator, List<String> above) {
        Frame frame = new Frame(above, 1, "");
        return new TextDialect(charset, delimiter, '"', NONE, NONE, lineEnd, decimalSeparator, "", frame, false, false);
    }

    /** The value of {@code landfall.csv} in a contract. */
    String declared() {
        return "{charset: %s, delimiter: \"%s\", decimalSeparator: '%s', skipLines: %d%s}"
                .formatted(
                        charset,
                        delimiter == '\t' ? "\\t" : delimiter,
                        decimalSeparator,
                        frame.above().size(),
                        nullWord.isEmpty() ? "" : ", nullWords: ['" + nullWord + "']");
    }

    /** What the dialect can write of a value: without quotes and escapes, hyphens replace what has a meaning. */
    public String writable(String value, boolean firstField) {
        return quote == NONE && escape == NONE ? harmless(value, firstField) : value;
    }

    /** The value with hyphens for what has a meaning outside of quotes. */
    String harmless(String value, boolean firstField) {
        StringBuilder harmless = new StringBuilder(value);
        for (int i = 0; i < value.length(); i++) {
            if (hasMeaning(value, i, firstField)) {
                harmless.setCharAt(i, '-');
            }
        }
        return harmless.toString();
    }

    /** Whether a character would be read as something else than text. */
    boolean hasMeaning(String value, int at, boolean firstField) {
        char c = value.charAt(at);
        return c == delimiter
                || c == '\r'
                || c == '\n'
                || c == escape
                || (at == 0 && (c == quote || (firstField && c == comment)));
    }
}
