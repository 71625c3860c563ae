package io.landfall.bot.page.picture;

import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.RowTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.totals.remark.DeliveredMonths;
import io.landfall.totals.remark.DueSenders;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Rows and their sum by month and by category.
 *
 * @param number what is added up; empty if rows are only counted
 * @param month the month that the categories are limited to, as {@code 2026-01}; empty text for all
 * @param unit the currency or unit that is shown, if the rows have several
 */
public record Totals(
        List<Field> numbers,
        Optional<Field> number,
        List<Field> categories,
        Optional<Field> category,
        String month,
        Optional<Bars> byMonth,
        Optional<Bars> byCategory,
        Summed summed,
        String unit) {
    private static final int MAX_MONTHS = 60;
    private static final int MAX_CATEGORIES = 15;
    private static final int MAX_NAMED = 3;

    /**
     * A group of rows.
     *
     * @param label empty if they have no value
     */
    public record Bar(String label, long rows, Optional<BigDecimal> sum) {
        private static Bar of(String label, Total total, Summed summed) {
            return new Bar(label, total.rows(), summed.figure(total));
        }

        private double size() {
            return sum.map(BigDecimal::doubleValue).orElse(0.0);
        }
    }

    /**
     * The groups that are shown, all others as one, and the total of all groups.
     *
     * @param lacking by a month's label, the expected senders who have delivered only for other months
     */
    public record Bars(List<Bar> shown, Bar rest, Bar total, Map<String, Message> lacking) {

        /** Where a bar begins, in percent of the width. */
        public double start(Bar bar) {
            return place(Math.min(0, bar.size()));
        }

        /** Its length in percent of the width. */
        public double length(Bar bar) {
            return Math.abs(place(bar.size()) - place(0));
        }

        private double place(double value) {
            double min = shown.stream().mapToDouble(Bar::size).reduce(0, Math::min);
            double max = shown.stream().mapToDouble(Bar::size).reduce(0, Math::max);
            return max == min ? 0 : 100 * (value - min) / (max - min);
        }
    }

    /** Adds up what a request chose. Without a choice it takes the dataset's total, and a category of words rather than codes. */
    static Totals read(ShownRows rows, Function<String, Optional<String>> request) throws SQLException {
        Optional<Field> number = request.apply("sum")
                .or(rows.table().rules()::total)
                .flatMap(name -> ShownRows.named(rows.numbers(), name));
        Optional<Field> category = request.apply("by")
                .or(rows.contract().overview()::category)
                .flatMap(name -> ShownRows.named(rows.categories(), name));
        if (category.isEmpty()) {
            category = rows.firstCategory("count(*) FILTER (WHERE c !~ '[0-9]{3}$') > count(*) / 2")
                    .or(() -> rows.categories().stream().findFirst());
        }
        RowTotals totals = new RowTotals(
                rows.table(),
                rows.files().condition(),
                rows.table().rules().time().or(() -> rows.calendar().map(Field::name)),
                number.map(Field::name));
        Summed summed = totals.byPeriod(ChronoUnit.MONTHS);
        String unit = summed.unit(request.apply("unit"));
        List<Cell> cells = summed.in(unit);
        Optional<Bars> months = totals.time().isEmpty() || cells.isEmpty()
                ? Optional.empty()
                : Optional.of(months(cells, summed, rows.table().rules()));
        String month = cells.stream()
                .map(Totals::month)
                .filter(request.apply("month").orElse("")::equals)
                .findFirst()
                .orElse("");
        Optional<Bars> groups = cells.isEmpty() || (category.isEmpty() && months.isPresent())
                ? Optional.empty()
                : Optional.of(groups(totals, summed, category.map(Field::term).orElse("''"), unit, month));
        return new Totals(
                rows.numbers(),
                number.filter(any -> summed.hasSums()),
                rows.categories(),
                category,
                month,
                months,
                groups,
                summed,
                unit);
    }

    /** What the figures are called; empty if rows are only counted. */
    public Optional<Message> title() {
        return number.map(field -> summed.title(field.title(), unit));
    }

    private static String month(Cell cell) {
        return cell.days().map(days -> YearMonth.from(days.first()).toString()).orElse("");
    }

    private static Map<String, Message> lacking(Summed summed, TotalRules rules) {
        List<DeliveredMonths.Rows> rows = summed.cells().stream()
                .flatMap(cell -> cell.days().stream()
                        .map(days -> new DeliveredMonths.Rows(
                                Integer.toString(cell.file().number()),
                                cell.file().sender(),
                                YearMonth.from(days.first()),
                                cell.rows())))
                .toList();
        DeliveredMonths delivered = new DeliveredMonths(rules, rows);
        Set<String> known = rows.stream().map(DeliveredMonths.Rows::sender).collect(Collectors.toSet());
        Map<String, Message> lacking = new HashMap<>();
        Map<LocalDate, Set<String>> byMonth = rows.stream()
                .map(DeliveredMonths.Rows::month)
                .distinct()
                .collect(Collectors.toMap(month -> month.atDay(1), month -> delivered.senders(month, month)));
        DueSenders due = new DueSenders(rules.contract(), byMonth);
        byMonth.forEach((first, present) -> {
            YearMonth month = YearMonth.from(first);
            List<String> absent = due.in(first, month.atEndOfMonth()).stream()
                    .filter(sender -> known.contains(sender) && !present.contains(sender))
                    .toList();
            if (!present.isEmpty() && !absent.isEmpty()) {
                lacking.put(
                        month.toString(),
                        Message.of("figures.without").with("senders", Phrases.first(absent, MAX_NAMED)));
            }
        });
        return lacking;
    }

    private static Bars months(List<Cell> cells, Summed summed, TotalRules rules) {
        List<Map.Entry<String, Total>> months = List.copyOf(cells.stream()
                .collect(Collectors.toMap(Totals::month, Cell::total, Total::plus, TreeMap::new))
                .entrySet());
        int hidden = Math.max(0, months.size() - MAX_MONTHS);
        Total rest = months.stream().limit(hidden).map(Map.Entry::getValue).reduce(Total.NONE, Total::plus);
        return bars(months.subList(hidden, months.size()), rest, Cell.total(cells), summed, lacking(summed, rules));
    }

    private static Bars groups(RowTotals totals, Summed summed, String label, String unit, String month)
            throws SQLException {
        List<Cell> cells = summed.in(unit).stream()
                .filter(cell -> month.isEmpty() || month(cell).equals(month))
                .toList();
        String within =
                month.isEmpty() ? "" : " AND to_char(" + totals.time().orElseThrow() + ", 'YYYY-MM') = '" + month + "'";
        Total all = Cell.total(cells);
        List<Map.Entry<String, Total>> largest =
                totals.largest(label, unit, totals.counting(cells) + within, MAX_CATEGORIES).stream()
                        .map(group -> Map.entry(group.getKey(), group.getValue().overPeriodsOf(all)))
                        .toList();
        return bars(
                largest, largest.stream().map(Map.Entry::getValue).reduce(all, Total::minus), all, summed, Map.of());
    }

    private static Bars bars(
            List<Map.Entry<String, Total>> shown, Total rest, Total all, Summed summed, Map<String, Message> lacking) {
        return new Bars(
                shown.stream()
                        .map(group -> Bar.of(group.getKey(), group.getValue(), summed))
                        .toList(),
                Bar.of("", rest, summed),
                Bar.of("", all, summed),
                lacking);
    }
}
