package io.landfall.bot.page.formula;

import java.util.List;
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
    /** What each run must or should come with. */
    PARAMETER,
    CHANNELS;

    /** The names of the forms that add a step or a limit of a recording. */
    public List<String> forms() {
        return this == LIMIT ? List.of(word(), "figure-limit") : List.of(word());
    }

    /** Its name in forms and in the keys of texts. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
