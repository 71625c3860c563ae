package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The days that the rows of a file are likely to have, by the most exact date in the names of the file and its folders. */
public record NamedPeriod(LocalDate first, LocalDate last) {
    /** A file that is named by a day has rows of that month, or of the days before. */
    private static final int DAYS_BEFORE = 7;

    /** Empty if the path has no unambiguous date. */
    public static Optional<NamedPeriod> of(String path) {
        return DateSpellings.in(path.toLowerCase(Locale.ROOT)).stream()
                .filter(date -> !date.meanings().isEmpty() && !date.isAmbiguous())
                .min(Comparator.comparingInt(DateInText::months).thenComparingInt(date -> -date.start()))
                .map(date -> {
                    LocalDate last = date.value().toLocalDate();
                    LocalDate month = last.withDayOfMonth(1);
                    return new NamedPeriod(
                            date.months() > 0
                                    ? month.minusMonths(date.months() - 1L)
                                    : last.getDayOfMonth() > DAYS_BEFORE ? month : last.minusDays(DAYS_BEFORE),
                            last);
                });
    }

    /** Whether a day lies in the period of a path; never if it has none, or if the contract takes no such evidence. */
    public static Predicate<LocalDate> containing(DatasetContract contract, String path) {
        // Most files never ask, and a form asks for many days.
        Map<String, Optional<NamedPeriod>> parsed = new ConcurrentHashMap<>();
        return day -> contract.grows()
                && parsed.computeIfAbsent(path, NamedPeriod::of)
                        .filter(period -> !day.isBefore(period.first) && !day.isAfter(period.last))
                        .isPresent();
    }
}
