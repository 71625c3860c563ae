package io.landfall.format.text;

import io.landfall.format.record.BoundedBytes;
import java.nio.charset.Charset;

/**
 * Checks whether a text is in a Western European charset: its non-ASCII characters must be letters of German, French,
 * Spanish or Italian, at most two in a row, or symbols that all Windows charsets share.
 */
final class WesternCandidate {
    private static final String LETTERS = "ÄÖÜäöüßÀÂÇÉÈÊËÎÏÔÙÛàâçéèêëîïôùûœŒÑñÁÍÓÚáíóú";

    /** Symbols with the same code in windows-1251 and windows-1252. */
    private static final String SYMBOLS = "\u00A0§©«®°±µ·»–—“”„‘’…•";

    private final String text;
    private int letters;
    private int lettersInWords;
    private int symbols;
    private int others;
    private boolean neighbours;
    private boolean beyondLatin1;

    private WesternCandidate(String text) {
        this.text = text;
    }

    static WesternCandidate of(BoundedBytes sample) {
        WesternCandidate western =
                new WesternCandidate(new String(sample.array(), 0, sample.length(), Charset.forName("windows-1252")));
        western.count();
        return western;
    }

    private void count() {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= 0x7F) {
                continue;
            }
            beyondLatin1 |= c > 0xFF;
            neighbours |= i > 0 && text.charAt(i - 1) > 0x7F;
            boolean inWord = isAsciiLetter(i - 1) || isAsciiLetter(i + 1);
            if (LETTERS.indexOf(c) >= 0) {
                letters++;
                lettersInWords += inWord && !isThirdInARow(i) ? 1 : 0;
                others += c == 'è' && !isLetter(i - 1)
                        ? 1
                        : 0; // Czech words in windows-1250 start with this byte, French words never do
            } else if (SYMBOLS.indexOf(c) >= 0 && !(isAsciiLetter(i - 1) && isAsciiLetter(i + 1) && c != '’')) {
                symbols++;
            } else if ("²³€£½¼¾".indexOf(c) < 0 || isLetter(i + 1)) {
                others++;
            }
        }
    }

    private boolean isThirdInARow(int i) {
        return isLetter(i - 1) && isLetter(i - 2) && text.charAt(i - 1) > 0x7F && text.charAt(i - 2) > 0x7F;
    }

    private boolean isAsciiLetter(int i) {
        return isLetter(i) && text.charAt(i) <= 0x7F;
    }

    private boolean isLetter(int i) {
        return i >= 0 && i < text.length() && Character.isLetter(text.charAt(i));
    }

    /** Whether there are only symbols, which are the same in all likely charsets. */
    boolean isSymbolsOnly() {
        return letters == 0 && others == 0 && symbols > 0 && !neighbours;
    }

    /** Whether the text is certainly Western European. */
    boolean isCertain() {
        return others == 0 && lettersInWords > 0 && lettersInWords * 10L >= letters * 9L;
    }

    /** ISO-8859-1 if it has all the characters, otherwise windows-1252. */
    String charset() {
        return beyondLatin1 ? "windows-1252" : "ISO-8859-1";
    }
}
