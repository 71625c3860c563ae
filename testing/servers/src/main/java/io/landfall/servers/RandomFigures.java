package io.landfall.servers;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Seeded rows and figures, with values that are worked out row by row, without the rules of the product. The tests of PostgreSQL and
 * of Spark store the same rows and expect the same values, so pages and reports agree.
 */
public final class RandomFigures {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: stock
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: booked, logicalType: timestamp, logicalTypeOptions: {defaultTimezone: Europe/Moscow}}
                  - {name: item, logicalType: string}
                  - {name: quantity, logicalType: integer}
                  - {name: price, logicalType: number}
            customProperties:
              - {property: landfall.senders, value: [{name: North}, {name: South}]}
              - {property: landfall.overview, value: {%s}}
            """;
    private static final List<String> ITEMS = List.of("tea", "jam", "it's");
    private static final List<String> GROUPS = List.of("_sender", "_month", "item");
    /** Stands for values that have no common total. */
    private static final double REFUSED = Double.POSITIVE_INFINITY;

    private final Rule rule;
    private final Random random;
    private final List<Row> rows = new ArrayList<>();

    /** How the dataset is added up. */
    public enum Rule {
        WEIGHTED,
        BALANCES,
        FORM,
        SNAPSHOTS
    }

    /** A file, with a query for its rows that PostgreSQL and DuckDB read. */
    public record File(String name, String sender, LocalDateTime date, String query) {}

    /** NaN is an empty value, here and in results. */
    private record Row(int file, String sender, LocalDateTime time, String item, double quantity, double price) {
        String key(String group) {
            return switch (group) {
                case "_sender" -> sender;
                case "_month" -> time.toLocalDate().withDayOfMonth(1).toString();
                default -> item;
            };
        }
    }

    private record Written<T>(String text, T meaning) {}

    /** Takes the rows of a period, and which of them are in a line. */
    private interface Oracle {
        double of(List<Row> period, Predicate<Row> line);
    }

    /** Makes eight files. Some rows are so early in their month that UTC has them in the month before. */
    public RandomFigures(Rule rule) {
        this.rule = rule;
        this.random = new Random(rule.name().hashCode());
        for (int i = 0; i < 80; i++) {
            int file = i / 10;
            LocalDateTime time = date(file).plusHours(rule == Rule.SNAPSHOTS ? 0 : 13L * random.nextInt(4));
            rows.add(new Row(file, sender(file), time, any(ITEMS), number(50, 1), number(9_999, 100)));
        }
    }

    private static LocalDateTime date(int file) {
        return LocalDate.parse(List.of("2026-01-30", "2026-02-01", "2026-02-27", "2026-03-31")
                        .get(file / 2))
                .atTime(1, 0);
    }

    private static String sender(int file) {
        return file % 2 == 0 ? "North" : "South";
    }

    private double number(int bound, double divisor) {
        return random.nextInt(5) == 0 ? Double.NaN : (random.nextInt(bound) - bound / 10) / divisor;
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    public String contract() {
        String sums = CONTRACT.formatted("sums: [quantity, price]");
        return switch (rule) {
            case WEIGHTED -> CONTRACT.formatted("sums: [quantity], means: {price: quantity}");
            case BALANCES -> CONTRACT.formatted("last: [quantity], first: [price], per: {quantity: [item]}");
            case FORM -> sums + "  - {property: landfall.fixedForm, value: {by: [item], last: [tea], first: [jam]}}\n";
            case SNAPSHOTS -> sums + "  - {property: landfall.series, value: snapshots}\n";
        };
    }

    public List<File> files() {
        return IntStream.range(0, 8)
                .mapToObj(file -> new File(
                        file + ".csv",
                        sender(file),
                        date(file),
                        rows.stream()
                                .filter(row -> row.file == file)
                                .map(row -> "(TIMESTAMPTZ '%s:00+03', $$%s$$, %s::int8, %s::float8)"
                                        .formatted(row.time, row.item, row.quantity, row.price)
                                        .replace("NaN", "NULL"))
                                .collect(Collectors.joining(
                                        ", ", "SELECT * FROM (VALUES ", ") t(booked, item, quantity, price)"))))
                .toList();
    }

    /**
     * Compares 60 figures in all groupings.
     *
     * @return how many numbers were compared
     * @throws AssertionError at the first difference
     */
    public int check(DatasetContract contract, Function<Days, FigureSource> source) {
        Days days = new Days(LocalDate.of(2026, 1, 31), LocalDate.of(2026, 3, 31));
        List<Written<Oracle>> figures =
                Stream.generate(() -> figure(random.nextInt(3))).limit(60).toList();
        FigureTable table = source.apply(days)
                .read(
                        figures.stream()
                                .map(each -> Figure.parse(each.text, contract, List.of()))
                                .toList(),
                        GROUPS);
        int numbers = 0;
        for (int choice = 0; choice < 1 << GROUPS.size(); choice++) {
            int bits = choice;
            List<String> groups = GROUPS.stream()
                    .filter(group -> (bits >> GROUPS.indexOf(group) & 1) == 1)
                    .toList();
            for (FigureTable.Line line : table.by(groups)) {
                List<Row> period = period(
                        days, row -> !groups.contains("_month") || line.keys().contains(row.key("_month")));
                for (int i = 0; i < figures.size(); i++) {
                    double expected = figures.get(i)
                            .meaning
                            .of(
                                    period,
                                    row -> groups.stream()
                                            .map(row::key)
                                            .toList()
                                            .equals(line.keys()));
                    double found = line.values()
                            .get(i)
                            .number()
                            .map(BigDecimal::doubleValue)
                            .orElse(Double.NaN);
                    if (Double.isFinite(expected) != Double.isFinite(found)
                            || Math.abs(found - expected) > 1e-8 * Math.max(1, Math.abs(expected))) {
                        throw new AssertionError(figures.get(i).text + " of " + line.keys() + " is "
                                + line.values().get(i) + ", not " + expected);
                    }
                    numbers += Double.isNaN(found) ? 0 : 1;
                }
            }
        }
        return numbers;
    }

    private List<Row> period(Days days, Predicate<Row> month) {
        List<Row> all = rows.stream()
                .filter(month)
                .filter(row -> days.contains(row.time.toLocalDate()))
                .toList();
        return all.stream()
                .filter(row -> rule != Rule.SNAPSHOTS
                        || all.stream().noneMatch(other -> other.sender.equals(row.sender) && other.file > row.file))
                .toList();
    }

    private Written<Oracle> figure(int operators) {
        if (operators == 0) {
            return aggregate();
        }
        Written<Oracle> left = figure(operators - 1);
        Written<Oracle> right = aggregate();
        Written<BinaryOperator<Double>> operator = any(List.of(
                new Written<>("(%s + %s)", (x, y) -> x + y),
                new Written<>("ABS(%s - %s)", (x, y) -> Math.abs(x - y)),
                new Written<>("(%s * %s%%)", (x, y) -> x * y / 100),
                new Written<>("(%s / %s)", (x, y) -> y == 0 ? Double.NaN : x / y),
                new Written<>("IFERROR(%s; %s)", (x, y) -> x.isNaN() ? y : x)));
        return new Written<>(operator.text.formatted(left.text, right.text), (period, line) -> {
            double x = left.meaning.of(period, line);
            double y = right.meaning.of(period, line);
            return x == REFUSED || (y == REFUSED && !operator.text.startsWith("IFERROR"))
                    ? REFUSED
                    : operator.meaning.apply(x, y);
        });
    }

    private Written<Oracle> aggregate() {
        String function = any(List.of("SUM", "SUM", "SUM", "AVERAGE", "MIN", "MAX", "COUNT", "FIRST", "LAST"));
        Written<Function<Row, Double>> term = any(List.of(
                new Written<>("[quantity]", Row::quantity),
                new Written<>("[price]", Row::price),
                new Written<>("[quantity] * 1.5 - 2", row -> row.quantity * 1.5 - 2),
                new Written<>("ABS([price]) / 3", row -> Math.abs(row.price) / 3)));
        String item = any(ITEMS);
        Written<Predicate<Row>> condition = any(List.of(
                new Written<>("", row -> true),
                new Written<>("; [item] = \"" + item + '"', row -> row.item.equals(item)),
                new Written<>(
                        "; [price] > [quantity] OR [item] = \"TEA\"",
                        row -> row.price > row.quantity || row.item.equals("tea"))));
        boolean hasUnits = rule == Rule.FORM || (rule == Rule.BALANCES && term.text.contains("quantity"));
        return new Written<>(function + "(" + term.text + condition.text + ")", (period, line) -> {
            List<Row> filled = period.stream()
                    .filter(row -> !term.meaning.apply(row).isNaN())
                    .toList();
            List<Row> counted = filled.stream()
                    .filter(line.and(condition.meaning))
                    .filter(row -> !function.equals("SUM")
                            || filled.stream()
                                    .filter(other -> other.sender.equals(row.sender)
                                            && (!hasUnits || other.item.equals(row.item)))
                                    .noneMatch(other ->
                                            Integer.signum(other.time.compareTo(row.time)) * direction(term.text, row)
                                                    > 0))
                    .toList();
            if (function.equals("COUNT")) {
                return counted.size();
            }
            if (counted.isEmpty()) {
                return Double.NaN;
            }
            return hasUnits && counted.stream().map(Row::item).distinct().count() > 1
                    ? REFUSED
                    : value(function, term, counted);
        });
    }

    /** 1 if a later value replaces that of a row, and -1 if an earlier one does. */
    private int direction(String term, Row row) {
        return switch (rule) {
            case BALANCES -> term.contains("quantity") ? 1 : -1;
            case FORM -> Map.of("tea", 1, "jam", -1).getOrDefault(row.item, 0);
            case WEIGHTED, SNAPSHOTS -> 0;
        };
    }

    private double value(String function, Written<Function<Row, Double>> term, List<Row> counted) {
        List<Double> values = counted.stream().map(term.meaning).toList();
        List<LocalDateTime> times = counted.stream().map(Row::time).toList();
        return switch (function) {
            case "SUM" -> sum(counted, term.meaning);
            case "MIN" -> Collections.min(values);
            case "MAX" -> Collections.max(values);
            case "AVERAGE" -> {
                Function<Row, Double> weight =
                        rule == Rule.WEIGHTED && term.text.equals("[price]") ? Row::quantity : row -> 1.0;
                yield sum(counted, weight) == 0
                        ? Double.NaN
                        : sum(counted, row -> term.meaning.apply(row) * weight.apply(row)) / sum(counted, weight);
            }
            default -> {
                LocalDateTime end = function.equals("FIRST") ? Collections.min(times) : Collections.max(times);
                List<Double> ends = counted.stream()
                        .filter(row -> row.time.equals(end))
                        .map(term.meaning)
                        .distinct()
                        .toList();
                yield ends.size() == 1 ? ends.get(0) : REFUSED;
            }
        };
    }

    private static double sum(List<Row> some, Function<Row, Double> term) {
        return some.stream().map(term).filter(value -> !value.isNaN()).reduce(0.0, Double::sum);
    }
}
