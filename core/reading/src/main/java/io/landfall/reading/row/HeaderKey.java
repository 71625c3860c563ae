package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.value.SpelledValue;
import java.text.Normalizer;
import java.util.Locale;

/** Normalises headers, so that those are equal which a person reads as the same. Units and digits still count. */
public final class HeaderKey {
    /** The longest header that a contract can declare. */
    private static final int MAX_LENGTH = 200;

    private static final String CYRILLIC = "авеёкмнорстух";
    private static final String LATIN = "abeekmhopctyx";

    private HeaderKey() {}

    /** A header on one line, as a contract declares it. */
    public static String tidy(String header) {
        StringBuilder tidy = new StringBuilder();
        String text = SpelledValue.unwrapped(Row.trimmed(header));
        for (int i = 0;
                i < text.length() && (tidy.length() < MAX_LENGTH - 1 || Character.isLowSurrogate(text.charAt(i)));
                i++) {
            char c = text.charAt(i);
            if (!Row.isSpace(c) && !Character.isISOControl(c) && !Character.isWhitespace(c) && c < '\uFFFE') {
                tidy.append(c);
            } else if (!tidy.isEmpty() && tidy.charAt(tidy.length() - 1) != ' ') {
                tidy.append(' ');
            }
        }
        return tidy.toString().strip();
    }

    /** Without case, spaces and punctuation, and with one letter for those that look alike. */
    public static String of(String header) {
        String text = Normalizer.normalize(tidy(header), Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replace("ß", "ss");
        StringBuilder key = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int alike = CYRILLIC.indexOf(c);
            if (Character.isLetterOrDigit(c)
                    || "%‰+<>".indexOf(c) >= 0
                    || Character.getType(c) == Character.CURRENCY_SYMBOL) {
                key.append(alike < 0 ? c : LATIN.charAt(alike));
            }
        }
        return key.isEmpty() ? text : key.toString();
    }
}
