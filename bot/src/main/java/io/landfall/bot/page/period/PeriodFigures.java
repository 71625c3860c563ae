package io.landfall.bot.page.period;

import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the published rows say about one period.
 *
 * @param totals by their titles; none if the period cuts through the periods in which files are due, by which totals are kept
 * @param missing the senders who owe a file, with the titles of the periods that they owe
 */
public record PeriodFigures(Map<Message, BigDecimal> totals, Map<String, List<String>> missing) {
    static PeriodFigures of(
            DatasetContract contract, PeriodView view, SenderTotals sums, DeliveryGrid grid, Texts texts) {
        return new PeriodFigures(totals(contract, view.period(), sums), missing(contract, view, grid, texts));
    }

    /** A sender whose file waits for an answer is not missing. */
    public static Map<String, List<String>> missing(
            DatasetContract contract, PeriodView view, DeliveryGrid grid, Texts texts) {
        CalendarPeriod period = view.period();
        TotalRules rules = TotalRules.of(contract);
        Map<String, List<String>> missing = new LinkedHashMap<>();
        for (LocalDate day : grid.periodsIn(period)) {
            Days due = new Days(day, grid.rules().on(day).to());
            for (String sender : contract.senders().expected()) {
                if (grid.isOutstanding(sender, day) && !view.hasWaitingFile(rules, sender, due)) {
                    missing.computeIfAbsent(sender, any -> new ArrayList<>()).add(grid.title(day, texts));
                }
            }
        }
        return missing;
    }

    private static Map<Message, BigDecimal> totals(DatasetContract contract, CalendarPeriod period, SenderTotals sums) {
        Map<Message, BigDecimal> totals = new LinkedHashMap<>();
        Summed summed = sums.summed();
        if (!summed.hasSums()) {
            return totals;
        }
        String column = TotalRules.of(contract).total().map(contract::titleOf).orElse("");
        List<String> units = summed.units().parts().stream()
                .map(part -> part.spellings().get(0))
                .toList();
        for (String unit : units.isEmpty() ? List.of("") : units) {
            sums.within(unit, Optional.empty(), period.span())
                    .flatMap(summed::figure)
                    .ifPresent(total -> totals.put(summed.title(column, unit), total));
        }
        return totals;
    }
}
