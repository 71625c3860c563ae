package io.landfall.job.ledger.form;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Chooses the files with which the items of a year to date are compared. Taking all would be quadratic for daily files. */
final class YearToDateFiles {
    private YearToDateFiles() {}

    /** Of a sender's files, those that overlap a version's time, and the last ones of each month before it in its year. */
    static List<Version> comparedWith(Version version, List<Version> ofSender) {
        Optional<Span> own = version.facts().span();
        if (own.isEmpty()) {
            return List.of();
        }
        List<Version> ofYear = ofSender.stream()
                .filter(other -> !other.id().equals(version.id()))
                .filter(other -> other.facts()
                        .span()
                        .filter(span ->
                                span.last().getYear() >= own.get().first().getYear()
                                        && !span.first().isAfter(own.get().last()))
                        .isPresent())
                .toList();
        Map<YearMonth, LocalDateTime> lastOfMonth = ofYear.stream()
                .map(YearToDateFiles::end)
                .filter(end -> end.isBefore(own.get().first()))
                .collect(Collectors.toMap(YearMonth::from, end -> end, BinaryOperator.maxBy(LocalDateTime::compareTo)));
        Set<LocalDateTime> ends = Set.copyOf(lastOfMonth.values());
        return ofYear.stream()
                .filter(other -> ends.contains(end(other))
                        || !end(other).isBefore(own.get().first()))
                .toList();
    }

    private static LocalDateTime end(Version version) {
        return version.facts().span().orElseThrow().last();
    }
}
