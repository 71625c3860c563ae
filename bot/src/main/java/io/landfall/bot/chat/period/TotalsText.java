package io.landfall.bot.chat.period;

import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.page.overview.OverviewTable;
import io.landfall.bot.page.period.PeriodFigures;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The figures of a period: its total with all that puts it in doubt, each sender's share, and a chart. They are those of the page. */
record TotalsText(ShownPeriod shown, OverviewTable table) {
    private static final int MAX_UNITS = 8;
    private static final int MAX_REMARKS = 4;
    private static final int MAX_SENDERS = 20;
    private static final int MAX_BARS = 6;

    /** The total, and who is missing from it. */
    void writeTotal(HtmlText text) {
        Texts texts = shown.texts();
        Summed summed = table.totals().summed();
        if (shown.period().filter(each -> !table.totals().canGive(each.span())).isPresent()) {
            text.say(table.totals().byDates() ? "day.cut" : "day.unpublished").line();
            return;
        }
        List<String> units = units();
        for (String unit : units.subList(0, Math.min(MAX_UNITS, units.size()))) {
            String measure = table.in(unit).measure(texts);
            figure(unit, Optional.empty(), shown.period())
                    .ifPresent(total -> text.sentence(measure)
                            .line()
                            .bold(texts.number(total))
                            .line());
        }
        if (units.size() > MAX_UNITS) {
            text.say("more", units.size() - MAX_UNITS).line();
        }
        writeGaps(text);
        List<Message> remarks = table.remarks().on(Optional.empty(), shown.days());
        remarks.stream()
                .limit(MAX_REMARKS)
                .forEach(remark -> text.text("⚠️ ").sentence(remark).line());
        if (remarks.size() > MAX_REMARKS) {
            text.say("more", remarks.size() - MAX_REMARKS).line();
        }
        if (summed.lines().isEmpty()) {
            summed.hints().stream()
                    .filter(hint -> !hint.code().equals("totals.apart"))
                    .forEach(hint -> text.note(hint).line());
        }
    }

    private void writeGaps(HtmlText text) {
        if (!missing().isEmpty()) {
            text.text("⚠️ ").say("day.without", missing().size()).line();
        }
        List<String> excused = shown.period().map(this::excused).orElse(List.of());
        if (!excused.isEmpty()) {
            text.text("⚠️ ").say("day.excused", String.join(", ", excused)).line();
        }
        if (shown.period().isPresent() && table.hasRows(SenderTotals.UNDATED)) {
            text.text("⚠️ ").say("day.undated").line();
        }
    }

    private List<String> excused(CalendarPeriod period) {
        return table.grid().periodsIn(period).stream()
                .flatMap(due -> table.senders(due, DeliveryGrid.Status.EXCUSED).stream())
                .distinct()
                .toList();
    }

    /** Each currency has a total of its own. Of a form, only the headline is shown. */
    private List<String> units() {
        Summed summed = table.totals().summed();
        Stream<String> others = summed.units().parts().stream()
                .filter(any -> summed.lines().isEmpty())
                .map(part -> part.spellings().getFirst());
        return Stream.concat(Stream.of(table.unit()), others).distinct().toList();
    }

    void writeSenders(HtmlText text) {
        Map<String, List<String>> missing = missing();
        List<String> senders = table.senders().stream()
                .filter(sender -> missing.containsKey(sender) || share(sender).isPresent())
                .toList();
        if (!senders.isEmpty() && units().size() > 1) {
            text.sentence(table.measure(shown.texts())).line();
        }
        for (String sender : senders.subList(0, Math.min(MAX_SENDERS, senders.size()))) {
            List<String> parts = new ArrayList<>();
            share(sender).map(shown.texts()::number).ifPresent(parts::add);
            Optional.ofNullable(missing.get(sender))
                    .ifPresent(periods -> parts.add(shown.texts().get("overview.no-file", String.join(", ", periods))));
            text.text(missing.containsKey(sender) ? "🔴 " : "• ")
                    .title(sender.isEmpty() ? shown.texts().get("overview.no-sender") : sender)
                    .text(": ")
                    .sentence(String.join("; ", parts))
                    .line();
        }
        if (senders.size() > MAX_SENDERS) {
            text.say("more", senders.size() - MAX_SENDERS).line();
        }
    }

    /** It ends with the shown period. */
    void writeChart(HtmlText text) {
        List<BarChart.Bar> bars = Stream.iterate(
                        shown.view().period(),
                        each -> CalendarPeriod.on(each.length(), each.first().minusDays(1)))
                .limit(MAX_BARS)
                .toList()
                .reversed()
                .stream()
                .map(each -> new BarChart.Bar(
                        each, figure(table.unit(), Optional.empty(), Optional.of(each)), isInDoubt(each)))
                .dropWhile(bar -> bar.figure().isEmpty())
                .toList();
        if (bars.size() < 2) {
            return;
        }
        if (units().size() > 1) {
            text.line().sentence(table.measure(shown.texts()));
        }
        text.line().aligned(BarChart.lines(bars, shown.texts())).line();
        if (bars.stream().anyMatch(bar -> bar.isInDoubt() && bar.figure().isPresent())) {
            text.say("day.hollow").line();
        }
    }

    private boolean isInDoubt(CalendarPeriod period) {
        DeliveryGrid grid = table.grid();
        return grid.periodsIn(period).stream()
                        .anyMatch(due -> !grid.outstanding(due).isEmpty())
                || !excused(period).isEmpty()
                || !table.remarks()
                        .on(Optional.empty(), new Days(period.first(), period.last()))
                        .isEmpty();
    }

    /** By sender, the titles of the periods that have no file. */
    private Map<String, List<String>> missing() {
        return shown.period().isPresent()
                ? PeriodFigures.missing(table.contract(), shown.view(), table.grid(), shown.texts())
                : table.grid().overdue(shown.texts());
    }

    private Optional<BigDecimal> share(String sender) {
        return figure(table.unit(), Optional.of(sender), shown.period());
    }

    private Optional<BigDecimal> figure(String unit, Optional<String> sender, Optional<CalendarPeriod> period) {
        Optional<Total> total = period.isPresent()
                ? table.totals().within(unit, sender, period.get().span())
                : Optional.of(table.totals().total(unit, sender, Optional.empty()))
                        .filter(all -> all.rows() > 0);
        return total.flatMap(table.totals().summed()::figure);
    }
}
