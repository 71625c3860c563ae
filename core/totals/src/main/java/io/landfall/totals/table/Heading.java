package io.landfall.totals.table;

import io.landfall.contract.internal.total.ZoneNames;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * What stands above a column of a workbook.
 *
 * @param zone in which its instants are shown, if it has any
 */
public record Heading(String name, Kind kind, ZoneId zone) {
    /** What a column has. */
    public enum Kind {
        DAY(12),
        TIME(15),
        TIMESTAMP(24),
        INSTANT(28),
        TEXT(24),
        SENTENCE(60),
        /** Values for programs, which people don't see. */
        HIDDEN(15),
        OTHER(15);

        /** In characters. Spreadsheets show ### for a number or time that does not fit. */
        final int width;

        Kind(int width) {
            this.width = width;
        }
    }

    /** Leaves instants in UTC. */
    public Heading(String name, Kind kind) {
        this(name, kind, ZoneOffset.UTC);
    }

    boolean isUtc() {
        return zone.normalized().equals(ZoneOffset.UTC);
    }

    /** Programs rely on the headers of times in UTC, so the format of the cells names that zone. The header names any other. */
    String header() {
        return kind != Kind.INSTANT || isUtc() ? name : ZoneNames.titled(name, zone);
    }
}
