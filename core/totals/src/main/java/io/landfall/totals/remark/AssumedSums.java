package io.landfall.totals.remark;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the figures of a fixed form that a total adds over several periods, although they may be stocks such as a number of beds. */
final class AssumedSums {
    private AssumedSums() {}

    /** The remark on the total of some columns over some days; empty if it has only one period. */
    static Optional<Message> remark(
            TotalRules rules, Collection<Version> counting, Days days, Collection<String> columns) {
        List<Measure> assumed = rules.measures().stream()
                .filter(measure -> columns.contains(measure.column())
                        && !rules.assumedSums(measure).isEmpty())
                .toList();
        if (assumed.isEmpty() || !hasSeveralPeriods(rules, counting, days)) {
            return Optional.empty();
        }
        Stream<String> lines = assumed.stream().flatMap(measure -> rules.assumedSums(measure).stream());
        Stream<String> titles = assumed.stream().map(Measure::column).map(rules.contract()::titleOf);
        return Optional.of(Message.of("totals.assumed-sums")
                .with("lines", TotalRemarks.names(lines).orElseThrow())
                .with("columns", TotalRemarks.names(titles).orElseThrow()));
    }

    private static boolean hasSeveralPeriods(TotalRules rules, Collection<Version> counting, Days days) {
        // A file with several periods may reach beyond the total.
        Stream<LocalDate> ends = rules.taken(counting, days).stream()
                .flatMap(version -> version.facts().span().stream())
                .flatMap(span -> Stream.of(
                        Collections.max(List.of(span.first().toLocalDate(), days.first())),
                        Collections.min(List.of(span.last().toLocalDate(), days.last()))));
        return ends.map(rules::periodOf).distinct().count() > 1;
    }
}
