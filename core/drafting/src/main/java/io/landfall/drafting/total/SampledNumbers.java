package io.landfall.drafting.total;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.value.AmountHeaders;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnDraft.Values;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the values of a draft's first rows show about its columns of numbers. */
final class SampledNumbers {
    /** Beyond so many columns of numbers, a table is no statement of an account, and comparing all pairs takes long. */
    static final int MAX_NUMBERS = 12;

    /** The same for the search for a product, which ends at the first rows that differ. */
    private static final int MAX_FACTORS = 30;

    private static final int MAX_FILES = 5;
    private static final int MAX_ROWS = 100;
    private static final int MIN_STEPS = 3;

    private final List<ColumnDraft> numbers;
    private final DraftColumns columns;
    private final List<FileSample> files;
    private final List<FileSample.Table> tables;
    private final Map<List<Object>, double[]> values = new HashMap<>();

    /** In most rows, the amount is the price times the quantity. */
    record Product(ColumnDraft amount, ColumnDraft price, ColumnDraft quantity) {}

    SampledNumbers(List<ColumnDraft> numbers, DraftColumns columns, List<FileSample> files) {
        this.numbers = numbers;
        this.columns = columns;
        this.files = files;
        this.tables = files.stream()
                .limit(MAX_FILES)
                .map(file -> file.tables().get(0))
                .toList();
    }

    /** Whether a total line of a file states the sum of all its rows, but for rounding. */
    boolean hasOwnTotal(ColumnDraft column) {
        return files.stream()
                .limit(MAX_FILES)
                .anyMatch(file -> columns.in(file.tables().get(0), column.name())
                        .filter(field -> isStated(file, field))
                        .isPresent());
    }

    private static boolean isStated(FileSample file, ColumnProfile field) {
        FileSample.Table table = file.tables().get(0);
        if (table.found().totals().stream().noneMatch(line -> Double.isFinite(Readings.number(line, field)))) {
            return false;
        }
        double sum = file.everyRow(table).orElse(List.of()).stream()
                .mapToDouble(row -> Readings.number(row, field))
                .filter(Double::isFinite)
                .sum();
        return sum != 0
                && table.found().totals().stream()
                        .anyMatch(line -> Math.abs(Readings.number(line, field) - sum) <= 1e-3 * Math.abs(sum));
    }

    /** The quantity has whole numbers, or a header that says so. */
    List<Product> products() {
        List<ColumnDraft> factors = numbers.stream()
                .filter(column -> numbers.size() <= MAX_FACTORS
                        && !Set.of(Values.KEY, Values.PERCENTS, Values.FRACTIONS)
                                .contains(column.values()))
                .toList();
        return factors.stream()
                .filter(quantity ->
                        namesQuantity(quantity) || quantity.type().logicalType().equals("integer"))
                .filter(quantity -> !AmountHeaders.namesNoAmount(quantity.header()))
                .flatMap(quantity -> factors.stream()
                        .flatMap(price -> factors.stream().map(amount -> new Product(amount, price, quantity))))
                .filter(each -> Stream.of(each.amount, each.price, each.quantity)
                                .distinct()
                                .count()
                        == 3)
                .filter(this::holds)
                .toList();
    }

    static boolean namesQuantity(ColumnDraft column) {
        return SummedHeaders.isQuantity(column.header()) || Vocabulary.occursIn(Meaning.QUANTITY, column.header());
    }

    /** Factors of 0 and 1 prove nothing. A price may be rounded to the cent. */
    private boolean holds(Product product) {
        Set<Double> proving = new HashSet<>();
        int fitting = 0;
        int others = 0;
        for (FileSample.Table table : tables) {
            double[] amounts = values(table, product.amount.name());
            double[] prices = values(table, product.price.name());
            double[] quantities = values(table, product.quantity.name());
            for (int row = 0; row < amounts.length && 4 * others <= fitting + MAX_ROWS / 5; row++) {
                double gap = Math.abs(Math.abs(amounts[row]) - Math.abs(prices[row] * quantities[row]));
                if (Double.isNaN(gap) || amounts[row] == 0) {
                    continue;
                }
                if (gap > Math.min(0.005 * (1 + Math.abs(quantities[row])), 0.01 * Math.abs(amounts[row]))) {
                    others++;
                    continue;
                }
                fitting++;
                if (Math.abs(prices[row]) != 1 && Math.abs(quantities[row]) != 1) {
                    proving.add(amounts[row]);
                }
            }
        }
        return proving.size() >= MIN_STEPS && fitting >= 4 * others;
    }

    /** The sum of its absolute values. */
    double size(ColumnDraft column) {
        return tables.stream().mapToDouble(table -> size(table, column)).sum();
    }

    private double size(FileSample.Table table, ColumnDraft column) {
        return DoubleStream.of(values(table, column.name()))
                .filter(Double::isFinite)
                .map(Math::abs)
                .sum();
    }

    /** Whether the rows of each file have one value in a column. */
    boolean isOnceInEachFile(String column) {
        return files.size() > 1
                && tables.stream()
                        .allMatch(table -> columns.in(table, column)
                                .filter(field -> table.rows().head().stream()
                                                .map(row -> row.text(field.field))
                                                .distinct()
                                                .count()
                                        == 1)
                                .isPresent());
    }

    /** See {@link YearToDateSigns#followsCalendarYears}. */
    boolean followsCalendarYears(ColumnDraft column) {
        return new YearToDateSigns(files).followsCalendarYears(table -> size(table, column));
    }

    /** See {@link YearToDateSigns#keepsItems}. */
    boolean keepsItems() {
        return new YearToDateSigns(files).keepsItems();
    }

    /** Prices come again, within a file or in the next one. */
    boolean isAlwaysNew(ColumnDraft column) {
        double[] first = values(tables.get(0), column.name());
        long all = tables.stream()
                .flatMapToDouble(table -> DoubleStream.of(values(table, column.name())))
                .distinct()
                .count();
        return column.type().logicalType().equals("number")
                && 10 * DoubleStream.of(first).distinct().count() >= 9L * first.length
                && 2 * all > 3L * first.length;
    }

    /** As a meter's readings and line numbers do. */
    boolean onlyRises(String column) {
        return readings(column).allMatch(each -> each.falls() == 0 || each.rises() == 0);
    }

    /** Levels and quotations change little from row to row. */
    boolean variesFreely(ColumnDraft column) {
        return readings(column.name()).noneMatch(each -> each.isSmooth() || each.isCounter() || each.isCorrelated());
    }

    private Stream<Readings> readings(String column) {
        return tables.stream()
                .flatMap(table ->
                        columns.in(table, column).map(field -> Readings.ofNumbers(rows(table), field)).stream());
    }

    /** Whether it changes from row to row by another number of the same row, as a running balance does. The newest row may be first. */
    boolean isBalance(ColumnDraft column) {
        // So does any amount beside its change, as in "Revenue, Growth".
        boolean isLevel = Vocabulary.occursIn(Meaning.LEVEL, column.header());
        List<String> others = numbers.stream()
                .filter(other -> !other.name().equals(column.name()))
                .filter(other -> isLevel || !Vocabulary.occursIn(Meaning.STATISTIC, other.header()))
                .map(ColumnDraft::name)
                .toList();
        return numbers.size() <= MAX_NUMBERS
                && (isBalance(column.name(), others, 0) || isBalance(column.name(), others, 1));
    }

    /** One column may be added and one subtracted. Among more, small numbers would fit by chance. */
    private boolean isBalance(String column, List<String> others, int back) {
        int steps = 0;
        int[] explained = new int[2 * others.size()];
        Set<Double> sizes = new HashSet<>();
        for (FileSample.Table table : tables) {
            double[] own = values(table, column);
            List<double[]> entries =
                    others.stream().map(other -> values(table, other)).toList();
            for (int row = 1; row < own.length; row++) {
                double step = own[row] - own[row - 1];
                if (step == 0 || Double.isNaN(step)) {
                    continue;
                }
                steps++;
                for (int other = 0; other < entries.size(); other++) {
                    double entry = entries.get(other)[row - back];
                    if (Math.abs(Math.abs(entry) - Math.abs(step)) < 1e-4) {
                        explained[2 * other + (entry * step > 0 ? 0 : 1)]++;
                        sizes.add(Math.rint(100 * Math.abs(step)));
                        break;
                    }
                }
            }
        }
        int byBestTwo = IntStream.of(explained)
                .sorted()
                .skip(Math.max(0, explained.length - 2))
                .sum();
        return sizes.size() >= MIN_STEPS && 5 * byBestTwo >= 4 * steps;
    }

    /** NaN where a row has none. */
    private double[] values(FileSample.Table table, String column) {
        return values.computeIfAbsent(List.of(table.columns(), column), any -> {
            Optional<ColumnProfile> field = columns.in(table, column);
            return rows(table).stream()
                    .mapToDouble(
                            row -> field.map(own -> Readings.number(row, own)).orElse(Double.NaN))
                    .toArray();
        });
    }

    private static List<Row> rows(FileSample.Table table) {
        return table.rows()
                .head()
                .subList(0, Math.min(MAX_ROWS, table.rows().head().size()));
    }
}
