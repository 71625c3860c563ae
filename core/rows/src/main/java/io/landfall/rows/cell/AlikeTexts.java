package io.landfall.rows.cell;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognises texts that differ only in case, spaces, punctuation, or letters that look alike. */
public final class AlikeTexts {
    private static final String CYRILLIC = "авеёкмнорстух";
    private static final String LATIN = "abeekmhopctyx";

    /** Between digits and as a sign these matter: 1.5 is not 15, and A- is not A. */
    private static final Pattern SEPARATORS = Pattern.compile("[\\h\\s\\p{Cf}\\p{Pd}.,_'\"«»„“”’]+");

    private AlikeTexts() {}

    /** Whether a column has texts that come from cells. */
    public static boolean canBeMerged(DatasetContract contract, String name) {
        return contract.columns().stream()
                .anyMatch(column -> column.name().equals(name)
                        && column.type() instanceof ColumnType.Text
                        && contract.reading().hasField(column));
    }

    /** Is equal for the spellings of one text. */
    public static String key(String text) {
        String lower = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .strip();
        String key = SEPARATORS.matcher(lower).replaceAll(found -> {
            boolean isAtEdge = found.start() == 0 || found.end() == lower.length();
            boolean matters = isAtEdge
                    ? found.group().contains("-")
                    : Character.isDigit(lower.charAt(found.start() - 1))
                            && Character.isDigit(lower.charAt(found.end()));
            return matters ? found.group().strip().replace(',', '.') + " " : "";
        });
        for (int index = 0; index < CYRILLIC.length(); index++) {
            key = key.replace(CYRILLIC.charAt(index), LATIN.charAt(index));
        }
        return key;
    }
}
