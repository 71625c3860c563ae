package io.landfall.audit.folder;

import java.math.BigDecimal;
import java.util.stream.IntStream;

/**
 * What has become of some rows of a file.
 *
 * @param file its id
 * @param other the id of the file in which the rows count as well, if they count twice; otherwise empty
 */
public record FolderFinding(Kind kind, String file, String other, long rows, BigDecimal amount) {
    /** The first two are no faults. */
    public enum Kind {
        /** Rows of other files count in their place. */
        SUCCEEDED,
        /** No row counts in their place. A snapshot, a whole later version or a person explains that, or a later file answers for them. */
        DROPPED,
        /** No row counts in their place, and nothing explains that. */
        LOST,
        /** Equal rows count in another file too. */
        TWICE
    }

    static FolderFinding of(Kind kind, FolderFile file, String other, IntStream rows) {
        int[] all = rows.toArray();
        BigDecimal amount = IntStream.of(all)
                .mapToDouble(row -> file.rows().amounts()[row])
                .filter(Double::isFinite)
                .mapToObj(BigDecimal::valueOf)
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .stripTrailingZeros();
        return new FolderFinding(kind, file.id(), other, all.length, amount.setScale(Math.max(0, amount.scale())));
    }

    public boolean isFault() {
        return kind == Kind.LOST || kind == Kind.TWICE;
    }
}
