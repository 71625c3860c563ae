package io.landfall.rows.series;

/** What makes two rows a pair. */
public enum By {
    /** The key, with the row's year if that is its scope. A row that lacks a part of it has no pair. */
    KEY,
    /** All values. Of equal rows that one version has n times and the other m times, the first min(n, m) are pairs. */
    VALUES,
    /**
     * The identity of a row without a key. Equal rows are pairs as by {@link #VALUES}. If the versions may be of one time, so are
     * the other rows with the same dates and texts, where both have equally many of them. If that pairs most rows of the time that
     * they share, so are the remaining ones with the same time and figures.
     */
    LABELS
}
