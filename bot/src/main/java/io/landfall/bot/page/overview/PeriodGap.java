package io.landfall.bot.page.overview;

import io.landfall.bot.notice.schedule.DeliveryGrid.Status;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What stands beside a period's total if senders are missing, so that it is not taken for a decline. */
final class PeriodGap {
    private static final int MAX_NAMED = 3;

    private PeriodGap() {}

    /** Their names, and the change of those who have delivered this period and the one before. Empty if all or none have delivered. */
    static List<Message> of(OverviewTable table, LocalDate period) {
        List<String> absent = table.senders(period, Status.MISSING, Status.AWAITED, Status.EXCUSED);
        List<String> present = table.senders().stream()
                .filter(sender -> table.totals().of(sender, period).delivered())
                .toList();
        if (absent.isEmpty() || present.isEmpty() || period.equals(SenderTotals.UNDATED)) {
            return List.of();
        }
        LocalDate previous = table.grid().rules().on(period.minusDays(1)).from();
        List<String> same = present.stream()
                .filter(sender -> table.totals().of(sender, previous).delivered())
                .toList();
        Optional<Message> change = figure(table, same, previous)
                .filter(before -> before.signum() != 0)
                .flatMap(before -> figure(table, same, period)
                        .map(now ->
                                now.subtract(before).movePointRight(2).divide(before.abs(), 1, RoundingMode.HALF_UP)))
                .map(percent -> Message.of("figures.same-change")
                        .with("sign", percent.signum() < 0 ? "−" : "+")
                        .with("percent", percent.abs()));
        return Stream.concat(
                        Stream.of(Message.of("figures.without").with("senders", Phrases.first(absent, MAX_NAMED))),
                        change.stream())
                .toList();
    }

    private static Optional<BigDecimal> figure(OverviewTable table, List<String> senders, LocalDate period) {
        return senders.stream()
                .map(sender -> table.totals().total(table.unit(), Optional.of(sender), Optional.of(period)))
                .reduce(Total::plus)
                .flatMap(table.totals().summed()::figure);
    }
}
