package io.landfall.totals.remark;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the senders of a fixed form whose opening or closing balances are of another day than those of the others. A total takes
 * each sender's first and last period, so a branch that joins in December is in the opening balance of the quarter.
 */
final class BalanceDates {
    private final TotalRules rules;
    private final FixedForm form;
    private final Days days;

    /** From the beginning of a sender's first period to the date of the last one, by the sender's id. */
    private final Map<String, Days> bySender = new TreeMap<>();

    private BalanceDates(TotalRules rules, FixedForm form, List<Version> taken, Days days) {
        this.rules = rules;
        this.form = form;
        this.days = days;
        Map<String, Span> spans = new TreeMap<>();
        for (Version version : taken) {
            version.facts().span().ifPresent(span -> spans.merge(version.sender(), span, Span::plus));
        }
        spans.forEach((sender, span) -> bySender.put(
                sender,
                new Days(form.firstDay(span.first().toLocalDate()), span.last().toLocalDate())));
    }

    /** The remarks on the total of some columns over some days: at most one on opening balances, and one on closing ones. */
    static List<Message> remarks(
            TotalRules rules, Collection<Version> counting, Days days, Collection<String> columns) {
        return rules.form()
                .filter(any -> !rules.isSnapshots() && !columns.isEmpty())
                .map(form -> new BalanceDates(rules, form, rules.taken(counting, days), days))
                .filter(dates -> dates.bySender.size() > 1)
                .map(dates -> Stream.concat(dates.opening(columns).stream(), dates.closing(columns).stream())
                        .toList())
                .orElse(List.of());
    }

    private Optional<Message> opening(Collection<String> columns) {
        LocalDate earliest =
                Collections.min(bySender.values().stream().map(Days::first).toList());
        // A file with several periods may begin before the total does.
        LocalDate day = Collections.max(List.of(earliest, days.first()));
        return TotalRemarks.some(senders(Days::first, day::isBefore))
                .flatMap(senders -> balances(columns, rules::takesFirst)
                        .map(balances -> Message.of("totals.later-opening")
                                .with("balances", balances)
                                .with("day", day)
                                .with("senders", senders)));
    }

    private Optional<Message> closing(Collection<String> columns) {
        LocalDate latest =
                Collections.max(bySender.values().stream().map(Days::last).toList());
        LocalDate day = Collections.min(List.of(latest, days.last()));
        List<Message> senders = senders(Days::last, own -> rules.periodOf(own) < rules.periodOf(day));
        BiPredicate<Measure, String> closes =
                (measure, line) -> !measure.isYearToDate() && rules.takesLast(measure, line);
        return TotalRemarks.some(senders)
                .flatMap(names -> balances(columns, closes)
                        .map(balances -> Message.of("totals.earlier-closing")
                                .with("balances", balances)
                                .with("day", day)
                                .with("senders", names)));
    }

    private List<Message> senders(Function<Days, LocalDate> end, Predicate<LocalDate> differs) {
        return bySender.entrySet().stream()
                .filter(sender -> differs.test(end.apply(sender.getValue())))
                .map(sender -> TotalRemarks.asOf(rules, sender.getKey(), end.apply(sender.getValue())))
                .toList();
    }

    /** Empty if the columns have no such balance. */
    private Optional<Message> balances(Collection<String> columns, BiPredicate<Measure, String> isBalance) {
        return TotalRemarks.names(rules.measures().stream()
                .filter(measure -> columns.contains(measure.column()))
                .flatMap(measure -> balances(measure, isBalance)));
    }

    /** The title of a column of balances, or else its lines that are balances. */
    private Stream<String> balances(Measure measure, BiPredicate<Measure, String> isBalance) {
        if (rules.takesOneTime(measure)) {
            return Stream.of(rules.contract().titleOf(measure.column())).filter(any -> isBalance.test(measure, ""));
        }
        return Stream.concat(form.first().stream(), form.last().stream())
                .filter(line -> isBalance.test(measure, line)
                        && rules.contract().get(ContractKeys.FORM_SECTIONS).has(line, measure.column()));
    }
}
