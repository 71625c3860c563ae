package io.landfall.bot.page.period;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.schedule.DeliveryRules;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the history says about one period.
 *
 * @param near the periods to choose from, and whether each is closed
 * @param closed the longest closed period that covers it
 * @param files those that count in it or wait, the ones that need a person first
 * @param unread the files that ask how to read them, so that their period is not known
 */
public record PeriodView(
        CalendarPeriod period,
        Map<CalendarPeriod, Boolean> near,
        Optional<ClosedPeriod> closed,
        List<HeldChange> held,
        List<Version> files,
        List<FileRef> unread) {
    private static final int MAX_NEAR = 13;

    /** Without a chosen one, it shows the latest period with rows that has ended, or else the first. */
    public static PeriodView of(
            DatasetState state, TotalRules rules, Optional<CalendarPeriod> chosen, LocalDate today) {
        List<Version> active = state.versions().stream()
                .filter(version ->
                        state.counts(version) || version.decision().doubt().isPresent())
                .filter(version -> !version.decision().awaitsCorrections())
                .filter(version -> days(rules, version).findAny().isPresent())
                .toList();
        NavigableSet<LocalDate> days = active.stream()
                .flatMap(version -> days(rules, version))
                .filter(day ->
                        CalendarPeriod.parse(Integer.toString(day.getYear())).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
        CalendarPeriod.Length length = usualLength(rules.contract());
        CalendarPeriod period = chosen.orElseGet(() -> CalendarPeriod.on(
                length,
                Optional.ofNullable(days.lower(CalendarPeriod.on(length, today).first()))
                        .orElse(days.isEmpty() ? today : days.first())));
        days.add(period.first());
        state.closed().forEach(each -> days.add(each.period().first()));
        return new PeriodView(
                period,
                near(state, period, days.first(), days.last()),
                state.closed().stream()
                        .filter(each -> each.period().covers(period.first(), period.last()))
                        .max(Comparator.comparing(each -> each.period().length())),
                state.held(),
                active.stream()
                        .filter(version -> concerns(rules, version, period))
                        .sorted(Comparator.comparing((Version version) -> !isOpen(version))
                                .thenComparing(Version::name))
                        .toList(),
                state.places().stream()
                        .filter(place -> place.outcome() == Place.Outcome.ASKS)
                        .map(Place::file)
                        .toList());
    }

    /** A waiting file may remove rows of a period without having any in it. */
    private static boolean concerns(TotalRules rules, Version version, CalendarPeriod period) {
        return rules.touches(version, new Days(period.first(), period.last()))
                || version.decision().doubt().stream()
                        .flatMap(doubt -> doubt.options().stream())
                        .anyMatch(option -> period.mayHave(option.effect()));
    }

    private static Stream<LocalDate> days(TotalRules rules, Version version) {
        return rules.isSnapshots()
                ? Stream.of(rules.day(version))
                : version.facts().span().stream()
                        .flatMap(span -> Stream.of(
                                span.first().toLocalDate(), span.last().toLocalDate()));
    }

    /** That of the periods in which files are due. */
    public static CalendarPeriod.Length usualLength(DatasetContract contract) {
        return Map.of(ChronoUnit.DAYS, CalendarPeriod.Length.DAY, ChronoUnit.WEEKS, CalendarPeriod.Length.WEEK)
                .getOrDefault(
                        contract.arrival()
                                .deliveries()
                                .orElse(DeliveryRules.MONTHLY)
                                .every(),
                        CalendarPeriod.Length.MONTH);
    }

    private static Map<CalendarPeriod, Boolean> near(
            DatasetState state, CalendarPeriod period, LocalDate first, LocalDate last) {
        Deque<CalendarPeriod> near = new ArrayDeque<>(List.of(period));
        for (int round = 0; round < MAX_NEAR && near.size() < MAX_NEAR; round++) {
            if (near.getFirst().first().isAfter(first)) {
                near.addFirst(CalendarPeriod.on(
                        period.length(), near.getFirst().first().minusDays(1)));
            }
            if (near.getLast().last().isBefore(last)) {
                near.addLast(
                        CalendarPeriod.on(period.length(), near.getLast().last().plusDays(1)));
            }
        }
        Map<CalendarPeriod, Boolean> all = new LinkedHashMap<>();
        near.forEach(each -> all.put(each, state.isClosed(each.first(), each.last())));
        return all;
    }

    private static boolean isOpen(Version version) {
        return version.decision().doubt().isPresent()
                || version.stored().unusual()
                || version.stored().rejected() > 0;
    }

    boolean hasWaitingFile(TotalRules rules, String sender, Days days) {
        String id = rules.contract().senders().idOf(sender);
        return files.stream()
                .anyMatch(version -> version.status() == Decision.Status.WAITING
                        && version.sender().equals(id)
                        && rules.touches(version, days));
    }

    /** The files with a question, rejected rows, or an unusual look. */
    public List<Version> open() {
        return files.stream().filter(PeriodView::isOpen).toList();
    }

    public List<Version> settled() {
        return files.stream().filter(version -> !isOpen(version)).toList();
    }
}
