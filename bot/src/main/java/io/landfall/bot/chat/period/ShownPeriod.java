package io.landfall.bot.chat.period;

import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.page.period.PeriodView;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.CalendarPeriod.Length;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The period that a message is about, with what all its screens share: the heading, and the buttons to other periods.
 *
 * @param view of the period; for all time, of the latest one
 *
 */
record ShownPeriod(DatasetContract contract, PeriodLink asked, PeriodView view, LocalDate today, Texts texts) {
    /** Empty for all time, which is all that rows without dates have. */
    Optional<CalendarPeriod> period() {
        return Optional.of(view.period())
                .filter(any -> hasPeriods() && !asked.period().equals(PeriodLink.ALL_TIME));
    }

    private boolean hasPeriods() {
        TotalRules rules = TotalRules.of(contract);
        return rules.time().isPresent() || rules.isSnapshots();
    }

    boolean hasRuns() {
        return Datasets.hasRuns(contract);
    }

    Days days() {
        return period().map(each -> new Days(each.first(), each.last())).orElse(Days.ALL);
    }

    /** It names the period, so that a button still means this one when a later one has rows. */
    PeriodLink link(PeriodLink.Step step) {
        return asked.to(step).in(period().map(CalendarPeriod::id).orElse(PeriodLink.ALL_TIME));
    }

    String title() {
        return period().map(each -> texts.said(each.inWords())).orElse(texts.get("overview.all-time"));
    }

    HtmlText heading(String mark) {
        HtmlText text = new HtmlText(texts)
                .text(mark + " ")
                .dataset(contract.title())
                .text(" · ")
                .bold(title());
        if (period().isPresent() && view.closed().isPresent()) {
            text.text(" · 🔒 ").say("periods.closed");
        }
        return text.line().line();
    }

    /** The rows that lead to the same screen of the periods before and after it, and of other lengths. */
    List<List<Button>> navigation() {
        if (!hasPeriods()) {
            return List.of();
        }
        PeriodLink here = link(asked.step());
        List<Button> neighbours = new ArrayList<>();
        period().ifPresent(shown -> {
            neighbour(shown.first().minusDays(1))
                    .ifPresent(
                            before -> neighbours.add(here.in(before.id()).button("‹ " + texts.said(before.inWords()))));
            neighbour(shown.last().plusDays(1))
                    .ifPresent(after -> neighbours.add(here.in(after.id()).button(texts.said(after.inWords()) + " ›")));
        });
        List<Button> allTime =
                period().map(any -> here.in(PeriodLink.ALL_TIME).button(texts.get("day.all-time"))).stream()
                        .toList();
        return Stream.of(neighbours, lengths(here), allTime)
                .filter(row -> !row.isEmpty())
                .toList();
    }

    /** Those with rows, and later ones for which senders may owe a file. */
    private Optional<CalendarPeriod> neighbour(LocalDate day) {
        boolean mayBeOwed = !contract.senders().expected().isEmpty()
                && day.isAfter(view.period().last())
                && !day.isAfter(today);
        return Optional.of(CalendarPeriod.on(view.period().length(), day))
                .filter(period -> mayBeOwed || view.near().containsKey(period));
    }

    private List<Button> lengths(PeriodLink here) {
        return Stream.of(PeriodView.usualLength(contract), Length.MONTH, Length.QUARTER, Length.YEAR)
                .distinct()
                .filter(length -> period().isEmpty() || length != view.period().length())
                .map(length -> here.in(
                                CalendarPeriod.on(length, view.period().first()).id())
                        .button(texts.get("day." + length.name().toLowerCase(Locale.ROOT))))
                .toList();
    }
}
