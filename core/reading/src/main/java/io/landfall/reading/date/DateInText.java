package io.landfall.reading.date;

import io.landfall.contract.reading.Spelling.DateOrder;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A day, a time or a period somewhere in a name or title. A period stands for its last day.
 *
 * @param start its first character in the text
 * @param end the character behind it
 * @param meanings what it is in each order of day and month that gives a date; empty if there is no such day
 * @param months the length of a period; 0 for a day
 */
record DateInText(int start, int end, Map<DateOrder, LocalDateTime> meanings, int months) {
    DateInText {
        meanings = Collections.unmodifiableMap(new TreeMap<>(meanings));
    }

    boolean isAmbiguous() {
        return Set.copyOf(meanings.values()).size() > 1;
    }

    /** Its first meaning. */
    LocalDateTime value() {
        return meanings.values().iterator().next();
    }

    LocalDate firstDay() {
        return months == 0
                ? value().toLocalDate()
                : value().toLocalDate().plusDays(1).minusMonths(months);
    }

    DateInText in(DateOrder order) {
        return new DateInText(start, end, Map.of(order, meanings.getOrDefault(order, value())), months);
    }

    /** Whether the other one only says more exactly what this one says, as a day does in the folder of its month. */
    boolean contains(DateInText other) {
        LocalDateTime after = value().plusDays(1);
        return months > other.months
                && other.value().isBefore(after)
                && !other.value().isBefore(after.minusMonths(months));
    }
}
