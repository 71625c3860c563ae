package io.landfall.report.query.total;

import io.landfall.contract.internal.total.Days;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.query.total.SummedRows.Cell;
import io.landfall.totals.remark.DeliveredMonths;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the senders that a change in percent leaves out: a missing file is no decline, and a new sender is no growth. */
final class SameSenders {
    private static final int SHORTEST_MONTH = 28;

    private final ReportSource source;
    private final SummedRows rows;
    private final Map<List<Days>, Set<String>> found = new HashMap<>();
    private @Nullable DeliveredMonths months;

    SameSenders(ReportSource source, SummedRows rows) {
        this.source = source;
        this.rows = rows;
    }

    /** Between the report's days and the period before. */
    Set<String> leftOut() {
        Days days = Days.of(source.extent().from(), source.extent().to());
        return rows.beginBefore()
                .map(begin -> leftOut(days, new Days(begin, days.first().minusDays(1))))
                .orElse(Set.of());
    }

    /** Between a month and the one before. */
    Set<String> leftOut(YearMonth month) {
        return rows.isComparable(month) ? leftOut(days(month), days(month.minusMonths(1))) : Set.of();
    }

    private Set<String> leftOut(Days now, Days before) {
        return found.computeIfAbsent(List.of(now, before), any -> {
            Set<String> senders = withRows(new Days(before.first(), now.last()));
            if (senders.size() < 2
                    || withRows(before).isEmpty()
                    || withRows(now).isEmpty()) {
                return Set.of();
            }
            Set<String> both = new HashSet<>(delivered(now));
            both.retainAll(delivered(before));
            senders.removeAll(both);
            return senders;
        });
    }

    static Days days(YearMonth month) {
        return new Days(month.atDay(1), month.atEndOfMonth());
    }

    private Set<String> withRows(Days days) {
        return rows.cells().stream()
                .filter(cell -> cell.day().filter(days::contains).isPresent())
                .map(Cell::sender)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** If files are monthly, a week without rows in a delivered month is a real zero. */
    private Set<String> delivered(Days days) {
        boolean areMonthly = !source.rules().isSnapshots()
                && source.contract()
                        .arrival()
                        .deliveries()
                        .filter(rules -> rules.every() == ChronoUnit.MONTHS)
                        .isPresent();
        if (!areMonthly && ChronoUnit.DAYS.between(days.first(), days.last()) + 1 < SHORTEST_MONTH) {
            return withRows(days);
        }
        if (months == null) {
            months = new DeliveredMonths(
                    source.rules(),
                    rows.cellsOfAllDays().stream()
                            .flatMap(cell -> cell.day().stream()
                                    .map(day -> new DeliveredMonths.Rows(
                                            cell.fileId(),
                                            cell.sender(),
                                            YearMonth.from(day),
                                            cell.sums().rows())))
                            .toList());
        }
        return months.senders(YearMonth.from(days.first()), YearMonth.from(days.last()));
    }
}
