package io.landfall.bot.state.totals;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.total.UnitTotals;
import io.landfall.totals.jdbc.Queries;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Adds up the rows that are published in PostgreSQL, so that the totals are those of every other reader. If a dataset's rows are not all
 * there, it counts them by its state.
 */
final class TotalsQuery {

    private static final int MAX_SUMS = 8;

    private final DatasetContract contract;
    private final TotalRules rules;
    private final DeliveryRules periods;

    TotalsQuery(DatasetContract contract) {
        this.contract = contract;
        this.rules = TotalRules.of(contract);
        this.periods = contract.arrival().deliveries().orElse(DeliveryRules.MONTHLY);
    }

    /** Whether the contract has all rows published. */
    boolean isPublished() {
        PublishRules publish = contract.arrival().publish();
        return publish.database() && publish.last().isEmpty() && publish.every() == 1;
    }

    SenderTotals published(Queries rows, Optional<String> column, List<Version> displaced) throws SQLException {
        Optional<PublishedTable> table = PublishedTable.find(rows, contract);
        if (table.isEmpty()) {
            Summed none = new Summed(
                    rules,
                    column.map(rules::measure).orElse(Measure.ROWS),
                    UnitTotals.NONE,
                    Optional.empty(),
                    List.of());
            return new SenderTotals(rules, periods, none, rules.time().isPresent() || rules.isSnapshots(), displaced);
        }
        SenderTotals totals = addUp(table.get(), column, displaced);
        if (column.isPresent()
                && (FormFormulas.areIn(contract)
                        || !contract.get(ContractKeys.FORM_SECTIONS).all().isEmpty())) {
            for (Measure other : rules.measures()) {
                if (!other.column().equals(column.get())) {
                    totals.addColumn(other.column(), addUp(table.get(), Optional.of(other.column()), List.of()));
                }
            }
        }
        return totals;
    }

    private SenderTotals addUp(PublishedTable table, Optional<String> column, List<Version> displaced)
            throws SQLException {
        RowTotals totals = new RowTotals(table, "true", rules.time(), column);
        return new SenderTotals(
                rules, periods, totals.byPeriod(periods.every()), totals.time().isPresent(), displaced);
    }

    /** Changes whenever what {@link #counted} reads from the bot's tables does. */
    String countedVersion(Transaction bot) {
        return bot.first(
                        "select concat_ws(' ', count(*), count(finished_at), sum(seq)) from landed_file where dataset = ?",
                        row -> row.getString(1),
                        contract.dataset())
                .orElseThrow();
    }

    /** Takes how many rows of each version count. */
    SenderTotals counted(Transaction bot, List<Map.Entry<Version, Long>> counting) {
        Map<String, Map.Entry<Instant, Boolean>> landed = bot
                .query(
                        "select file_key, coalesce(arrived_at, finished_at) as arrived, rows_quarantined > 0 from landed_file where dataset = ? and finished_at is not null",
                        row -> Map.entry(
                                row.getString(1),
                                Map.entry(Transaction.instant(row, "arrived").orElseThrow(), row.getBoolean(3))),
                        contract.dataset())
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        List<Cell> cells = new ArrayList<>();
        for (Map.Entry<Version, Long> each : counting) {
            Version version = each.getKey();
            long rows = each.getValue();
            Map.Entry<Instant, Boolean> known = landed.getOrDefault(
                    version.stored().file().key(), Map.entry(version.stored().sealedAt(), false));
            String sender = contract.senders().nameOf(version.sender());
            LocalDate day = rules.day(version);
            cells.add(new Cell(
                    new Cell.File(
                            cells.size(),
                            version.path(),
                            version.stored().file().key(),
                            sender,
                            known.getKey(),
                            known.getValue()),
                    Optional.of(new Span(day.atStartOfDay(), day.atStartOfDay())),
                    "",
                    rows,
                    true,
                    rules.total(
                            Measure.ROWS,
                            sender,
                            new Total.Part(day.toEpochDay(), rows, BigDecimal.valueOf(rows), BigDecimal.ZERO))));
        }
        return new SenderTotals(
                rules,
                periods,
                new Summed(rules, Measure.ROWS, UnitTotals.NONE, Optional.empty(), cells),
                rules.isSnapshots(),
                List.of());
    }

    /** Of the one file among {@code files}; empty until it is published. */
    Optional<FileTotals> ofFile(Queries rows, PublishedFiles files) throws SQLException {
        Optional<PublishedTable> table = files.sealed() > 0 ? PublishedTable.find(rows, contract) : Optional.empty();
        if (table.isEmpty()) {
            return Optional.empty();
        }
        List<Map.Entry<String, BigDecimal>> sums = new ArrayList<>();
        Map<String, UnitTotals> units = new HashMap<>();
        List<Cell> cells = List.of();
        for (Measure measure : rules.measures().isEmpty()
                ? List.of(Measure.ROWS)
                : rules.measures().stream().limit(MAX_SUMS).toList()) {
            Summed summed = new RowTotals(table.get(), files.condition(), rules.time(), Optional.of(measure.column()))
                    .byPeriod(periods.every());
            cells = summed.cells();
            if (summed.hasSums() && cells.stream().anyMatch(Cell::hasValues)) {
                summed.figure(Cell.total(summed.in(summed.unit(Optional.empty()))))
                        .ifPresent(total -> sums.add(Map.entry(measure.column(), total)));
                units.put(measure.column(), summed.units());
            }
        }
        Optional<Span> days =
                cells.stream().flatMap(cell -> cell.days().stream()).reduce(Span::plus);
        return Optional.of(new FileTotals(
                cells.stream().mapToLong(Cell::rows).sum(),
                days.map(span -> span.first().toLocalDate()),
                days.map(span -> span.last().toLocalDate()),
                sums,
                units));
    }
}
