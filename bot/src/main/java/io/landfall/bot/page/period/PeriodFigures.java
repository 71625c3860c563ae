package io.landfall.bot.page.period;

import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.Summed;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the published rows say about one period.
 *
 * @param totals by their titles; none if the period cuts through the periods in which files are due, by which totals are kept
 * @param missing the senders who owe a file, with the titles of the periods that they owe
 */
public record PeriodFigures(Map<Message, BigDecimal> totals, Map<String, List<String>> missing) {
    static PeriodFigures of(DatasetContract contract, PeriodView view, Summed summed, DeliveryGrid grid, Texts texts) {
        CalendarPeriod period = view.period();
        TotalRules rules = TotalRules.of(contract);
        Map<String, List<String>> missing = new LinkedHashMap<>();
        for (LocalDate day = grid.rules().on(period.first()).from();
                !day.isAfter(period.last());
                day = grid.rules().on(day).to().plusDays(1)) {
            Days due = new Days(day, grid.rules().on(day).to());
            for (String sender : contract.senders().expected()) {
                if (grid.isOutstanding(sender, day) && !view.hasWaitingFile(rules, sender, due)) {
                    missing.computeIfAbsent(sender, any -> new ArrayList<>()).add(grid.title(day, texts));
                }
            }
        }
        return new PeriodFigures(totals(contract, period, summed), missing);
    }

    private static Map<Message, BigDecimal> totals(DatasetContract contract, CalendarPeriod period, Summed summed) {
        Map<Message, BigDecimal> totals = new LinkedHashMap<>();
        boolean isCut = summed.cells().stream()
                .flatMap(cell -> cell.days().stream())
                .anyMatch(days -> period.span().overlaps(days) && !period.span().covers(days));
        if (isCut || !summed.hasSums()) {
            return totals;
        }
        String column = TotalRules.of(contract).total().map(contract::titleOf).orElse("");
        List<String> units = summed.units().parts().stream()
                .map(part -> part.spellings().get(0))
                .toList();
        for (String unit : units.isEmpty() ? List.of("") : units) {
            summed.in(unit).stream()
                    .filter(cell -> cell.days().filter(period.span()::covers).isPresent())
                    .map(Cell::total)
                    .reduce(Total::plus)
                    .flatMap(summed::figure)
                    .ifPresent(total -> totals.put(summed.title(column, unit), total));
        }
        return totals;
    }
}
