package io.landfall.history.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Message;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** What another time zone does to the rows and totals of each month. It reads all rows that count, twice. */
public final class MovedMonths {
    private static final int MAX_MONTHS = 6;
    private static final int MAX_FIGURES = 3;

    private MovedMonths() {}

    /** The months that differ between two contracts with the same columns, the newest first; empty if none does. */
    public static Optional<Message> between(Hdfs hdfs, DatasetState state, DatasetContract old, DatasetContract now)
            throws IOException {
        MonthTotals before = totals(hdfs, state, old);
        MonthTotals after = totals(hdfs, state, now);
        List<Figure> oldFigures = Figure.of(TotalRules.of(old), before.totals());
        List<Figure> newFigures = Figure.of(TotalRules.of(now), after.totals());
        Set<String> months = new TreeSet<>(Comparator.reverseOrder());
        months.addAll(before.rows().keySet());
        months.addAll(after.rows().keySet());
        List<Message> lines = new ArrayList<>();
        for (String month : months) {
            List<Message> changes = new ArrayList<>();
            change(Message.of("totals.rows"), rows(before, month), rows(after, month))
                    .ifPresent(changes::add);
            for (Figure figure : oldFigures) {
                newFigures.stream()
                        .filter(other -> other.measure().equals(figure.measure())
                                && other.unit().equals(figure.unit()))
                        .findFirst()
                        .flatMap(other -> change(title(old, figure), total(figure, month), total(other, month)))
                        .filter(any -> changes.size() <= MAX_FIGURES)
                        .ifPresent(changes::add);
            }
            if (!changes.isEmpty()) {
                lines.add(Message.of("zone.month").with("month", month).with("changes", changes));
            }
        }
        List<Message> shown = new ArrayList<>(lines.subList(0, Math.min(MAX_MONTHS, lines.size())));
        if (lines.size() > MAX_MONTHS) {
            shown.add(Message.of("totals.more").with("count", lines.size() - MAX_MONTHS));
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("zone.effect")
                        .with("zone", ZoneNames.shown(TotalRules.of(now).zone()))
                        .with("months", shown));
    }

    private static MonthTotals totals(Hdfs hdfs, DatasetState state, DatasetContract contract) throws IOException {
        MonthTotals totals = new MonthTotals(hdfs, contract);
        for (Version version : state.counting()) {
            totals.addRows(version, RowSet.ALL.minus(state.ended(version.id())));
        }
        return totals;
    }

    private static BigDecimal rows(MonthTotals totals, String month) {
        return BigDecimal.valueOf(totals.rows().getOrDefault(month, 0L));
    }

    private static BigDecimal total(Figure figure, String month) {
        return figure.months().getOrDefault(month, BigDecimal.ZERO);
    }

    private static Message title(DatasetContract contract, Figure figure) {
        return figure.measure().title((contract.titleOf(figure.measure().column()) + " " + figure.unit()).strip());
    }

    private static Optional<Message> change(Message subject, BigDecimal before, BigDecimal after) {
        return before.compareTo(after) == 0
                ? Optional.empty()
                : Optional.of(Message.of("zone.change")
                        .with("subject", subject)
                        .with("before", before.toPlainString())
                        .with("after", after.toPlainString()));
    }
}
