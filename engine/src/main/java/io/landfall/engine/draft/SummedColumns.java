package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.engine.draft.ColumnDraft.Values;
import io.landfall.engine.draft.ColumnProfile.Sign;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Corrects the sums that a draft has guessed from headers, by what a person states, or else by the values. */
final class SummedColumns {
    private static final int MAX_FILES = 5;
    private static final int MAX_ROWS = 100;

    /** Beyond so many columns of numbers, a table is no statement of an account, and comparing all pairs takes long. */
    private static final int MAX_NUMBERS = 12;

    private static final int MIN_STEPS = 3;

    /** Digits of one such width may be years or codes. */
    private static final int MIN_CODE_WIDTH = 4;

    /** Units of what accumulates. */
    private static final Pattern ADDITIVE = Pattern.compile("(?iuU)[kmg]?wh|t|l|m[3³]|h|pcs|[км]?вт.?ч|т|л|м[3³]|ч");

    /** A header that names only a tax, with its rate or currency; "Amount with VAT" is none. */
    private static final Pattern TAX = Pattern.compile("(?iuU)(tax|vat|налог|ндс)(\\P{L}+\\p{L}{0,3}\\P{L}*)?");

    private final Stated stated;
    private final List<ColumnDraft> numbers;
    private final DraftColumns columns;
    private final List<FileSample.Table> tables;
    private final Map<List<Object>, double[]> values = new HashMap<>();
    private final List<String> balances;

    SummedColumns(List<ColumnDraft> drafts, DraftColumns columns, List<FileSample> files, Stated stated) {
        this.stated = stated;
        this.columns = columns;
        this.numbers = drafts.stream()
                .filter(column -> column.type().logicalType().matches("number|integer"))
                .toList();
        this.tables = files.stream()
                .limit(MAX_FILES)
                .map(file -> file.tables().get(0))
                .toList();
        List<String> named = DraftTotals.sums(numbers);
        this.balances = numbers.stream()
                .filter(column -> named.contains(column.name()) && isBalance(column))
                .map(ColumnDraft::name)
                .toList();
    }

    /** A table that has none of the stated columns keeps its own: a folder may have tables of several kinds. */
    String corrected(String yaml) {
        if (stated.sums().isEmpty() && balances.isEmpty()) {
            return yaml;
        }
        DatasetContract contract = ContractDraft.read(yaml);
        List<String> guessed = contract.overview().sums();
        List<String> sums = stated(contract)
                .orElseGet(() -> contract.overview().summaries().form().isPresent()
                        ? guessed
                        : guessed.stream()
                                .filter(name -> !balances.contains(name))
                                .toList());
        return sums.equals(guessed) ? yaml : withSums(yaml, sums);
    }

    private Optional<List<String>> stated(DatasetContract contract) {
        return stated.sums()
                .map(given -> given.stream()
                        .flatMap(name -> Stated.column(name, OverviewColumns.numbers(contract.columns())).stream())
                        .map(Column::name)
                        .distinct()
                        .toList())
                .filter(found -> !found.isEmpty() || stated.sums().orElseThrow().isEmpty());
    }

    private static String withSums(String yaml, List<String> sums) {
        return TableDraft.edited(yaml, List.of(Edit.of("", Attribute.SUMS, sums)));
    }

    /**
     * Gives a total to a table of dated rows in which no header names one: the numbers with a currency or an additive unit, or else
     * the only ones that vary as amounts do. Beside quantities and taxes, it adds the only decimals that are new from row to row.
     */
    String completed(String yaml) {
        List<String> named = DraftTotals.sums(numbers).stream()
                .filter(name -> !balances.contains(name))
                .toList();
        List<ColumnDraft> others = numbers.stream()
                .filter(column -> !named.contains(column.name()))
                .toList();
        if (others.isEmpty()
                || numbers.size() > MAX_NUMBERS
                || numbers.stream().anyMatch(column -> named.contains(column.name()) && !accompaniesAmount(column))) {
            return yaml;
        }
        DatasetContract contract = ContractDraft.read(yaml);
        TotalRules rules = TotalRules.of(contract);
        if (stated(contract).isPresent() || rules.time().isEmpty() || rules.isSnapshots()) {
            return yaml;
        }
        List<ColumnDraft> possible = others.stream().filter(this::mayBeAmount).toList();
        if (!named.isEmpty()) {
            return possible.size() == 1 && variesFreely(possible.get(0)) && isAlwaysNew(possible.get(0))
                    ? withSums(
                            yaml,
                            Stream.concat(Stream.of(possible.get(0).name()), named.stream())
                                    .toList())
                    : yaml;
        }
        List<ColumnDraft> sums =
                possible.stream().filter(column -> isAdditive(column.unit())).toList();
        if (sums.isEmpty() && possible.size() == 1 && variesFreely(possible.get(0))) {
            sums = possible;
        }
        return sums.isEmpty()
                ? yaml
                : withSums(yaml, sums.stream().map(ColumnDraft::name).toList());
    }

    private static boolean accompaniesAmount(ColumnDraft column) {
        return SummedHeaders.isQuantity(column.header())
                || TAX.matcher(column.header()).matches();
    }

    static boolean isAdditive(String unit) {
        return ADDITIVE.matcher(unit).matches() || !Vocabulary.currency(unit).isEmpty();
    }

    private boolean mayBeAmount(ColumnDraft column) {
        ColumnProfile profile = columns.merged(column.name()).orElseThrow();
        String header = column.header() + " " + column.unit();
        boolean hasOneWidth = profile.count(Sign.DIGITS) == profile.count(Sign.NUMBER)
                && profile.lengths.cardinality() == 1
                && profile.lengths.length() > MIN_CODE_WIDTH;
        return !column.header().isEmpty()
                && column.unpivot().isEmpty()
                && !Set.of(Values.KEY, Values.PERCENTS, Values.FRACTIONS).contains(column.values())
                && !SummedHeaders.isNeverSummed(header)
                && !SummedHeaders.isCode(column.header())
                && Stream.of(Meaning.LEVEL, Meaning.RUNNING, Meaning.STANDING, Meaning.MEASURED, Meaning.COORDINATE)
                        .noneMatch(meaning -> Vocabulary.occursIn(meaning, header))
                && (isAdditive(column.unit()) || !(hasOneWidth || DraftChannels.isPhysical(profile)))
                && !isBalance(column)
                && !onlyRises(column.name());
    }

    /** Prices come again, within a file or in the next one. */
    private boolean isAlwaysNew(ColumnDraft column) {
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
    private boolean onlyRises(String column) {
        return readings(column).allMatch(each -> each.falls() == 0 || each.rises() == 0);
    }

    /** Levels and quotations change little from row to row. */
    private boolean variesFreely(ColumnDraft column) {
        return readings(column.name()).noneMatch(each -> each.isSmooth() || each.isCounter() || each.isCorrelated());
    }

    private Stream<Readings> readings(String column) {
        return tables.stream()
                .flatMap(table ->
                        columns.in(table, column).map(field -> Readings.ofNumbers(rows(table), field)).stream());
    }

    /** Whether it changes from row to row by another number of the same row, as a running balance does. The newest row may be first. */
    private boolean isBalance(ColumnDraft column) {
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
