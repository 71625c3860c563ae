package io.landfall.bot.notice.schedule;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.schedule.Delivery;
import io.landfall.contract.schedule.DeliveryRules;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects the periods that some changes touch, and decides which reports show them. */
final class ChangedPeriods {
    /** More are a backlog, which gets one report of all rows. */
    private static final int MAX_PERIODS = 3;

    /** A mistyped year can make a span of millions of days. */
    private static final int MAX_PERIODS_OF_SLICE = 1_000;

    private final TotalRules rules;
    private final DeliveryRules calendar;
    private final boolean hasDates;
    private final NavigableSet<Days> periods = new TreeSet<>(Comparator.comparing(Days::first));
    private final Set<String> versions = new HashSet<>();
    private boolean hasUndatedRows;

    /** A saved form dates its rows as the dataset's totals do; the contract's form may have no dates. */
    ChangedPeriods(DatasetContract contract, boolean isOfSavedForm) {
        this.rules = TotalRules.of(contract);
        this.calendar = contract.arrival().deliveries().orElse(DeliveryRules.MONTHLY);
        this.hasDates = isOfSavedForm
                || contract.report().filter(ChangedPeriods::hasDates).isPresent();
    }

    private static boolean hasDates(ReportBinding report) {
        return report.column("time").isPresent()
                || Set.of(ReportBinding.TABLE_FORM, ReportBinding.CONSOLIDATED_FORM)
                        .contains(report.period().orElse(report.form()));
    }

    /** Rows that expire are no news, and those of APIs and topics come by the hour. */
    void add(Change change) {
        boolean isCollected = !change.versions().isEmpty()
                && change.versions().stream()
                        .allMatch(version -> version.stored().file().wasCollected());
        if (isCollected
                || Set.of(Change.Kind.EXPIRY, Change.Kind.ADOPTION)
                        .contains(change.cause().kind())) {
            return;
        }
        change.versions().forEach(version -> versions.add(version.id()));
        for (Effect.Slice slice : change.effect().slices()) {
            if (!hasDates || slice.span().isEmpty()) {
                hasUndatedRows = true;
                continue;
            }
            LocalDate day = slice.span().get().first().toLocalDate();
            LocalDate last = slice.span().get().last().toLocalDate();
            for (int count = 0; count < MAX_PERIODS_OF_SLICE && !day.isAfter(last); count++) {
                Delivery period = calendar.on(day);
                periods.add(new Days(period.from(), period.to()));
                day = period.to().plusDays(1);
            }
        }
    }

    /** The files of these changes that count. */
    List<Version> files(DatasetState state) {
        return state.counting().stream()
                .filter(version -> versions.contains(version.id()))
                .toList();
    }

    /** Whether there are too many periods to report each. */
    boolean isBacklog() {
        return periods.size() > MAX_PERIODS;
    }

    /**
     * The days of the reports to make, without those that have no rows left.
     *
     * @param isFirst whether these are the dataset's first changes, which get one report in any case
     * @param isReported whether a period has a report; a backlog revises the newest of these
     */
    List<Days> reports(DatasetState state, boolean isFirst, Predicate<Days> isReported) {
        boolean isWhole = isBacklog() || (isFirst && periods.size() > 1) || (hasUndatedRows && periods.isEmpty());
        Predicate<Days> hasRows = days -> !rules.taken(state.counting(), days).isEmpty();
        if (!isWhole) {
            return periods.stream().filter(hasRows).toList();
        }
        return Stream.concat(
                        periods.descendingSet().stream()
                                .filter(isReported)
                                .filter(hasRows)
                                .limit(MAX_PERIODS),
                        Stream.of(Days.ALL).filter(hasRows))
                .toList();
    }
}
