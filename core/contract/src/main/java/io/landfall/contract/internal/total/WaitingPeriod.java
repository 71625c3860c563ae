package io.landfall.contract.internal.total;

import io.landfall.contract.ledger.LedgerEntry;
import java.time.LocalDate;
import java.util.Map;

/** The days that a filled form is about while it waits with a question. It has no rows yet, so they are among its entry's parameters. */
public final class WaitingPeriod {
    private static final String FIRST = "landfall.waiting.first";
    private static final String LAST = "landfall.waiting.last";

    private WaitingPeriod() {}

    public static Map<String, String> parameters(Days days) {
        return Map.of(FIRST, days.first().toString(), LAST, days.last().toString());
    }

    /** Whether the file of an entry may have rows in some days. One with an unknown period may. */
    public static boolean mayTouch(LedgerEntry entry, Days days) {
        String first = entry.parameters().get(FIRST);
        String last = entry.parameters().get(LAST);
        return first == null
                || last == null
                || (!LocalDate.parse(first).isAfter(days.last())
                        && !LocalDate.parse(last).isBefore(days.first()));
    }
}
