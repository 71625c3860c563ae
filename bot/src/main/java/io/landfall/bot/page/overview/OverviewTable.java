package io.landfall.bot.page.overview;

import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderRemarks;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.drafting.value.AmountHeaders;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Some periods of a dataset's totals, as a page shows them.
 *
 * @param column the one that is added up
 * @param unit the currency or unit that is shown, if the rows have several
 * @param from how many newer periods a person has skipped
 */
public record OverviewTable(
        DatasetContract contract,
        SenderTotals totals,
        DeliveryGrid grid,
        SenderRemarks remarks,
        Optional<String> column,
        String unit,
        Optional<Integer> from) {

    private static final int MAX_PERIODS = 5;
    private static final int MAX_BARS = 12;

    /** Unless a person has chosen, at most two periods follow the last one with a delivery. */
    private int skipped() {
        return from.orElseGet(() ->
                Math.max(0, grid.lastDelivered().map(grid.periods()::indexOf).orElse(0) - 2));
    }

    /** The same for another currency or unit. */
    public OverviewTable in(String otherUnit) {
        return new OverviewTable(contract, totals, grid, remarks, column, otherUnit, from);
    }

    /** The periods that are shown, the oldest first. */
    public List<LocalDate> periods() {
        return grid.periods().stream()
                .skip(skipped())
                .limit(MAX_PERIODS)
                .sorted()
                .toList();
    }

    /** The periods of the chart, the oldest first. It ends with one that has rows. */
    public List<LocalDate> charted() {
        return grid.periods().stream()
                .skip(skipped())
                .filter(period -> !period.equals(SenderTotals.UNDATED))
                .dropWhile(period -> !hasRows(period))
                .limit(MAX_BARS)
                .sorted()
                .toList();
    }

    /** The total of a sender or all, in a period or all. A period without rows has none, rather than 0. */
    public Optional<BigDecimal> figure(Optional<String> sender, Optional<LocalDate> period) {
        return totals.summed()
                .figure(totals.total(unit, sender, period))
                .filter(any -> period.map(this::hasRows).orElse(true));
    }

    /** The contract's senders, then others that files have; an empty name stands for files without one. */
    public List<String> senders() {
        List<String> named = contract.senders().names();
        return named.isEmpty()
                ? named
                : Stream.concat(
                                named.stream(),
                                totals.cells().keySet().stream()
                                        .map(SenderTotals.Key::sender)
                                        .distinct()
                                        .sorted(Comparator.reverseOrder()))
                        .distinct()
                        .toList();
    }

    /** The expected senders with some status in a period. */
    public List<String> senders(LocalDate period, DeliveryGrid.Status... statuses) {
        return contract.senders().expected().stream()
                .filter(sender -> List.of(statuses).contains(grid.status(sender, period)))
                .toList();
    }

    /** The address of the older periods, if there are any. */
    public Optional<String> older() {
        return grid.periods().size() > skipped() + MAX_PERIODS
                ? Optional.of(address(skipped() + MAX_PERIODS))
                : Optional.empty();
    }

    /** The address of the newer periods, if there are any. */
    public Optional<String> newer() {
        return skipped() > 0 ? Optional.of(address(Math.max(0, skipped() - MAX_PERIODS))) : Optional.empty();
    }

    /** The rows behind a line of a form; a ratio is no total of its own rows. */
    public Optional<RowSelection> rowsOfLine(String line, Optional<String> sender, LocalDate period) {
        return rows(line, sender, Optional.of(period))
                .filter(any -> !totals.formulas().calculates(line, column.orElseThrow()));
    }

    public List<FormTable> formTables() {
        return FormTable.of(totals);
    }

    /** The rows of the total of a unit or line, for a sender or all, in a period or all. */
    public Optional<RowSelection> rows(String of, Optional<String> sender, Optional<LocalDate> period) {
        RowSelection all = totals.summed().rows(of).with(RowSelection.Key.SENDER, sender.map(contract.senders()::idOf));
        RowSelection rows = period.map(first -> first.equals(SenderTotals.UNDATED)
                        ? all.with(RowSelection.Key.SHOW, RowSelection.UNDATED)
                        : all.within(first, grid.rules().on(first).to()))
                .orElse(all);
        // Other totals are counted without PostgreSQL, where the grid would find other rows.
        return Optional.of(rows).filter(any -> KeptTotals.isPublished(contract) && !isDivided(of, sender, period));
    }

    /** A mean over several periods is no total of its own rows: the forms of others may add periods. */
    private boolean isDivided(String line, Optional<String> sender, Optional<LocalDate> period) {
        if (!totals.formulas().rules().hasMeansOverPeriods()) {
            return false;
        }
        Total total = totals.total(line, sender, period);
        return !total.value().equals(total.undivided().value());
    }

    private String address(int newer) {
        return "/datasets/" + contract.dataset() + "/overview?from=" + newer + "&total=" + column.orElse("")
                + (totals.summed().units().isMixed()
                        ? "&unit=" + URLEncoder.encode(Summed.CHOICE + unit, StandardCharsets.UTF_8)
                        : "");
    }

    /** What people call a period. */
    public String title(LocalDate period, Texts texts) {
        return period.equals(SenderTotals.UNDATED) ? texts.get("overview.undated") : grid.title(period, texts);
    }

    /** What is added up. */
    public String measure(Texts texts) {
        return column.filter(any -> totals.summed().hasSums())
                .map(name -> texts.said(totals.summed().title(contract.titleOf(name), unit)))
                .orElse(texts.get("overview.row-count"));
    }

    /** The columns that have a total, or else those that may be amounts, in the contract's order. */
    public List<Column> numbers() {
        List<String> names = Stream.concat(
                        TotalRules.of(contract).measures().stream().map(Measure::column),
                        AmountHeaders.candidates(contract).stream())
                .toList();
        return contract.columns().stream()
                .filter(one -> names.contains(one.name()))
                .toList();
    }

    /** Whether any sender has rows in a period. */
    public boolean hasRows(LocalDate period) {
        return totals.cells().keySet().stream().anyMatch(key -> key.period().equals(period));
    }

    /** What stands beside the total of a sender or all, in a period or all. */
    public List<Message> remarks(Optional<String> sender, Optional<LocalDate> period) {
        List<Message> found = remarks.on(
                sender,
                period.filter(first -> totals.byDates() && !first.equals(SenderTotals.UNDATED))
                        .map(first -> new Days(first, grid.rules().on(first).to()))
                        .orElse(Days.ALL));
        Optional<Message> gap = period.filter(any -> sender.isEmpty())
                .flatMap(first -> Message.all(PeriodGap.of(this, first)).ifAny());
        return Stream.concat(gap.stream(), found.stream()).toList();
    }
}
