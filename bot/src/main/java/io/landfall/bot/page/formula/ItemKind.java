package io.landfall.bot.page.formula;

import java.util.Locale;

/** What the page lists. Each kind has a small form. */
public enum ItemKind {
    /** Table or recording, and its time. */
    TIME,
    FORMULA,
    /** A named formula over a run, a period or a group. */
    FIGURE,
    SPIKES,
    PHASES,
    RULE,
    /** It keeps the row, and decides the verdict. */
    LIMIT,
    /** The minimum and maximum of a column, which reject the row. */
    BOUNDS,
    CHANNELS;

    /** Its name in forms and in the keys of texts. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
