package io.landfall.format.text;

import io.landfall.format.record.BoundedBytes;
import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A text decoded in one of the Cyrillic charsets, with its likelihood as Russian text. The likelihood comes from letter
 * frequencies and capitals: KOI8-R has lower case where windows-1251 has upper case, so that the wrong charset shows
 * capitals in the middle of words.
 */
final class CyrillicCandidate {
    /** The charsets that are compared. Only the first three can be the result; the others are too rare. */
    static final List<String> CHARSETS = List.of("windows-1251", "KOI8-R", "IBM866", "ISO-8859-5", "x-MacCyrillic");

    private static final List<String> ANSWERS = CHARSETS.subList(0, 3);

    /** Per thousand letters of Russian text, from а to я, then ё; rounded from the usual published tables. */
    private static final double[] FREQUENCY = {
        80, 16, 45, 17, 30, 85, 9, 17, 74, 12, 35, 44, 32, 67, 110, 28, 47, 55, 63, 26, 3, 10, 5, 14, 7, 4, 0.4, 19, 17,
        3, 6, 20, 0.4
    };

    /** Penalties as natural logarithms of the likelihood. */
    private static final double CAPITAL_INSIDE = -6;

    private static final double SMALL_AFTER_CAPITALS = -3;
    private static final double IMPOSSIBLE_FIRST = -6;
    private static final double SYMBOL = -5;
    private static final double STRANGE = -9;
    private static final double MIXED_SCRIPT = -4;

    /** The best candidate must be e^12 times more likely than the next one. */
    private static final double MARGIN = 12;

    private static final double WORST_AVERAGE = -4.2;
    private static final int FEWEST_LETTERS = 8;
    private static final int MIN_WORD_LETTERS = 3;
    private static final String SYMBOLS = "\u00A0№«»°±§©®–—“”„’…•µ·";

    private final String charset;
    private double score;
    private int letters;
    private int strange;

    private CyrillicCandidate(String charset) {
        this.charset = charset;
    }

    /** All candidates for a sample, the most likely first. */
    static List<CyrillicCandidate> readings(BoundedBytes sample) {
        return CHARSETS.stream()
                .map(charset -> reading(charset, sample))
                .sorted(Comparator.comparingDouble((CyrillicCandidate each) -> -each.score))
                .toList();
    }

    private static CyrillicCandidate reading(String charset, BoundedBytes sample) {
        CyrillicCandidate reading = new CyrillicCandidate(charset);
        reading.score(new String(sample.array(), 0, sample.length(), Charset.forName(charset)));
        return reading;
    }

    private void score(String text) {
        int capitals = 0;
        char before = ' ';
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 0x7F) {
                int letter = letter(c);
                if (letter >= 0) {
                    letters++;
                    score += Math.log(FREQUENCY[letter] / 1000) + inPlace(c, before, capitals);
                } else if (SYMBOLS.indexOf(c) >= 0) {
                    score += SYMBOL;
                } else {
                    strange++;
                    score += STRANGE;
                }
            } else if (isAsciiLetter(c) && letter(before) >= 0) {
                score += MIXED_SCRIPT;
            }
            capitals = !Character.isLetter(c) ? 0 : Character.isUpperCase(c) ? capitals + 1 : capitals;
            before = c;
        }
    }

    private static double inPlace(char c, char before, int capitals) {
        if (!Character.isLetter(before)) {
            return "ьъыЬЪЫ".indexOf(c) >= 0 ? IMPOSSIBLE_FIRST : 0;
        }
        double mixed = isAsciiLetter(before) ? MIXED_SCRIPT : 0;
        if (Character.isUpperCase(c)) {
            return mixed + (Character.isLowerCase(before) ? CAPITAL_INSIDE : 0);
        }
        return mixed + (Character.isUpperCase(before) && capitals > 1 ? SMALL_AFTER_CAPITALS : 0);
    }

    private static boolean isAsciiLetter(char c) {
        return c <= 0x7F && Character.isLetter(c);
    }

    /** Index in the table of frequencies, or -1. */
    private static int letter(char c) {
        char small = String.valueOf(c).toLowerCase(Locale.ROOT).charAt(0);
        if (small == 'ё') {
            return FREQUENCY.length - 1;
        }
        return small >= 'а' && small <= 'я' ? small - 'а' : -1;
    }

    String charset() {
        return charset;
    }

    /** Whether this candidate is certain, given the next best one. */
    boolean isCertain(CyrillicCandidate next) {
        return ANSWERS.contains(charset)
                && letters >= FEWEST_LETTERS
                && strange * 200L <= letters
                && score / letters >= WORST_AVERAGE
                && score - next.score >= MARGIN;
    }

    /** Whether it reads as words, not as single letters. */
    boolean hasWords() {
        return letters >= MIN_WORD_LETTERS && score / letters >= WORST_AVERAGE;
    }

    /** Whether this can be a Russian text in a usual charset, beside the best candidate. */
    boolean isPossible(CyrillicCandidate best) {
        return ANSWERS.contains(charset) && letters > 0 && strange * 20L <= letters && best.score - score < MARGIN / 2;
    }

    /** Whether this reads as Russian words in windows-1251, however few. */
    boolean isPlausibleFromWindows() {
        return charset.equals(CHARSETS.get(0))
                && letters >= MIN_WORD_LETTERS
                && strange == 0
                && score / letters >= WORST_AVERAGE;
    }
}
