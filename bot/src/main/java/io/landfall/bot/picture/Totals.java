package io.landfall.bot.picture;

import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Rows and their sum by month and by category.
 *
 * @param number what is added up; empty if rows are only counted
 * @param month the month that the categories are limited to, as {@code 2026-01}; empty text for all
 */
public record Totals(
        List<Field> numbers,
        Optional<Field> number,
        List<Field> categories,
        Optional<Field> category,
        String month,
        Optional<Bars> byMonth,
        Optional<Bars> byCategory,
        List<Message> warnings) {
    private static final int MAX_MONTHS = 60;
    private static final int MAX_CATEGORIES = 15;

    /**
     * A group of rows.
     *
     * @param label empty if they have no value
     */
    public record Bar(String label, long rows, BigDecimal sum) {}

    /** The groups that are shown, and the total of all groups. */
    public record Bars(List<Bar> shown, Bar total) {
        /** All groups that are not shown, as one. */
        public Bar rest() {
            return shown.stream()
                    .reduce(
                            total,
                            (left, bar) -> new Bar(
                                    "", left.rows() - bar.rows(), left.sum().subtract(bar.sum())));
        }

        /** Where a bar begins, in percent of the width. */
        public double start(Bar bar) {
            return place(Math.min(0, bar.sum().doubleValue()));
        }

        /** Its length in percent of the width. */
        public double length(Bar bar) {
            return Math.abs(place(bar.sum().doubleValue()) - place(0));
        }

        private double place(double value) {
            double min =
                    shown.stream().mapToDouble(bar -> bar.sum().doubleValue()).reduce(0, Math::min);
            double max =
                    shown.stream().mapToDouble(bar -> bar.sum().doubleValue()).reduce(0, Math::max);
            return max == min ? 0 : 100 * (value - min) / (max - min);
        }
    }

    /** Adds up what a request chose. Without a choice it takes the dataset's total, and a category of words rather than codes. */
    static Totals read(ShownRows rows, Optional<String> sum, Optional<String> by, String month) throws SQLException {
        Optional<Field> number =
                sum.or(rows.contract().overview()::total).flatMap(name -> ShownRows.named(rows.numbers(), name));
        Optional<Field> category =
                by.or(rows.contract().overview()::category).flatMap(name -> ShownRows.named(rows.categories(), name));
        if (category.isEmpty()) {
            category = rows.firstCategory("count(*) FILTER (WHERE c !~ '[0-9]{3}$') > count(*) / 2")
                    .or(() -> rows.categories().stream().findFirst());
        }
        String value = number.map(Field::exact).orElse("1");
        Optional<String> monthOfRow = rows.calendar().map(Totals::month);
        Optional<Bars> months = monthOfRow.isEmpty()
                ? Optional.empty()
                : bars(rows, monthOfRow.get(), value, " GROUP BY 1 ORDER BY 1 DESC LIMIT " + MAX_MONTHS)
                        .map(newest -> new Bars(
                                newest.shown().stream()
                                        .sorted(Comparator.comparing(Bar::label))
                                        .toList(),
                                newest.total()));
        String chosen = months.stream()
                .flatMap(all -> all.shown().stream())
                .map(Bar::label)
                .filter(month::equals)
                .findFirst()
                .orElse("");
        Optional<Bars> groups = category.isEmpty() && months.isPresent()
                ? Optional.empty()
                : bars(
                        rows,
                        category.map(Field::term).orElse("''"),
                        value,
                        " AND ? IN ('', " + (chosen.isEmpty() ? "''" : monthOfRow.orElseThrow())
                                + ") GROUP BY 1 ORDER BY abs(sum(" + value + ")) DESC NULLS LAST, 1 LIMIT "
                                + MAX_CATEGORIES,
                        chosen);
        return new Totals(
                rows.numbers(),
                number,
                rows.categories(),
                category,
                chosen,
                months,
                groups,
                rows.mixedUnits(number.map(Field::name).stream().toList(), "true"));
    }

    private static String month(Field field) {
        String time = field.kind() == Field.Kind.INSTANT ? "(" + field.term() + " AT TIME ZONE 'UTC')" : field.term();
        return "CASE WHEN " + time + " >= '0001-01-01' AND " + time + " < '10000-01-01' THEN to_char(" + time
                + "::timestamp, 'YYYY-MM') END";
    }

    private static Optional<Bars> bars(ShownRows rows, String label, String value, String grouping, Object... arguments)
            throws SQLException {
        String sum = "coalesce(sum(" + value + "), 0)";
        List<Map.Entry<Bar, Bar>> withTotal = rows.queries()
                .rows(
                        "SELECT coalesce(" + label + ", ''), count(*), " + sum + ", sum(count(*)) OVER (), sum(" + sum
                                + ") OVER () FROM " + rows.source() + grouping,
                        row -> Map.entry(
                                new Bar(
                                        row.getString(1),
                                        row.getLong(2),
                                        row.getBigDecimal(3)
                                                .setScale(row.getBigDecimal(5).scale(), RoundingMode.UNNECESSARY)),
                                new Bar("", row.getLong(4), row.getBigDecimal(5))),
                        arguments);
        return withTotal.stream()
                .findFirst()
                .map(first -> new Bars(withTotal.stream().map(Map.Entry::getKey).toList(), first.getValue()));
    }
}
