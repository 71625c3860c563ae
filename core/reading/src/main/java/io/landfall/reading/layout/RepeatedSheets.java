package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.reading.Table;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.value.Periods;
import io.landfall.format.value.Rounding;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Finds the sheets that would count rows twice: a copy of an earlier one, a selection from another, and a summary of one or all others. */
final class RepeatedSheets {

    /** Smaller sums are equal by chance. */
    private static final double MIN_SUM = 1_000;

    /** The longest sheets, in which the rows of others are searched. */
    private static final int MAX_SEARCHED = 20;

    /** Rows with fewer values, such as a name and a day, are equal by chance. */
    private static final int MIN_COLUMNS = 3;

    private final List<Content> contents = new ArrayList<>();

    /** A hash of a table's rows, the sorted hashes of each, the sums of its columns of numbers, and the columns that have values. */
    @SuppressWarnings("ArrayRecordComponent") // compared by identity
    private record Content(Sheet sheet, long hash, int[] rows, Map<Integer, Double> sums, BitSet filled, Grid grid) {

        /** The list of one month may be a part of the next month's. */
        boolean isSelectionOf(Content other) {
            return rows.length > 1
                    && hash != other.hash
                    && !sums.isEmpty()
                    && IntStream.of(rows).allMatch(row -> Arrays.binarySearch(other.rows, row) >= 0)
                    && !(isOfPeriod() && other.isOfPeriod());
        }

        /** Whether it may repeat rows of another sheet without some of their columns. */
        boolean isNarrowerThan(Content other) {
            return rows.length > 1
                    && rows.length <= other.rows.length
                    && filled.cardinality() >= MIN_COLUMNS
                    && filled.cardinality() < other.filled.cardinality()
                    && filled.stream().allMatch(other.filled::get)
                    && !(isOfPeriod() && other.isOfPeriod());
        }

        /** Whether it has the total of a longer sheet, as sales by group have that of sales by item. Each row may be rounded. */
        boolean isBreakdownOf(Content other) throws IOException {
            if (rows.length >= other.rows.length || (isOfPeriod() && other.isOfPeriod())) {
                return false;
            }
            for (Map.Entry<Integer, Double> sum : sums.entrySet()) {
                if (Rounding.areSameTotal(sum.getValue(), other.sums.getOrDefault(sum.getKey(), 0.0), other.rows.length)
                        && Rounding.breakDownOneTotal(figures(sum.getKey()), other.figures(sum.getKey()))) {
                    return true;
                }
            }
            return false;
        }

        private double[] figures(int column) throws IOException {
            DoubleStream.Builder figures = DoubleStream.builder();
            grid.read(row -> {
                figures.add(number(row, column));
                return true;
            });
            return figures.build().toArray();
        }

        /** The sorted hashes of its rows in some columns. */
        int[] rowsIn(BitSet columns) throws IOException {
            IntStream.Builder hashes = IntStream.builder();
            grid.read(row -> {
                hashes.add(columns.stream().mapToObj(row::text).toList().hashCode());
                return true;
            });
            return hashes.build().sorted().toArray();
        }

        private boolean isOfPeriod() {
            return Periods.isPeriod(sheet.name());
        }
    }

    void add(Sheet sheet, Table table, List<Column> columns) throws IOException {

        long[] hash = {0};
        IntStream.Builder rows = IntStream.builder();
        Map<Integer, Double> sums = new HashMap<>();
        Grid body = sheet.grid(table.fields().columnOfField(), table.lines().body(), true);
        Grid grid = TableFinder.withoutSkipped(body, table.lines());
        BitSet filled = new BitSet();
        grid.read(row -> {
            int own = row.cells().hashCode();
            rows.add(own);
            hash[0] = hash[0] * 0x100000001B3L + own;
            for (int column = 0; column < row.size(); column++) {
                if (!filled.get(column) && !row.isBlank(column)) {
                    filled.set(column);
                }
                if (!row.isBlank(column) && columns.get(column).type().isNumber()) {
                    sums.merge(column, number(row, column), Double::sum);
                }
            }
            return true;
        });
        if (hash[0] != 0) {
            contents.add(new Content(sheet, hash[0], rows.build().sorted().toArray(), sums, filled, grid));
        }
    }

    /** Some programs write amounts as texts. */
    private static double number(Row row, int column) {
        return row.type(column) == CellType.NUMBER
                ? Double.parseDouble(row.text(column))
                : WrittenNumber.of(row.text(column))
                        .flatMap(number -> number.value("."))
                        .map(BigDecimal::doubleValue)
                        .orElse(0.0);
    }

    /** For each sheet whose rows are all on another, that one. A summary that consists of its selections is left to {@link #find}. */
    Map<Sheet, Sheet> selections() throws IOException {
        List<Sheet> summaries = find();
        List<Content> longestFirst = longestFirst();
        Map<Sheet, Sheet> found = new LinkedHashMap<>();
        for (int at = 0; at < Math.min(MAX_SEARCHED, longestFirst.size()); at++) {
            Content whole = longestFirst.get(at);
            List<Content> parts = longestFirst.stream()
                    .skip(at + 1L)
                    .filter(part -> part.isSelectionOf(whole))
                    .toList();
            if (!summaries.contains(whole.sheet())
                    || parts.stream().mapToLong(part -> part.rows().length).sum() != whole.rows().length) {
                parts.forEach(part -> found.putIfAbsent(part.sheet(), whole.sheet()));
            }
        }
        return found;
    }

    /** For each sheet, those that repeat some of its rows in fewer columns. Leaving out that sheet would lose the other columns. */
    Map<Sheet, List<Sheet>> extracts() throws IOException {
        List<Content> rest = new ArrayList<>(contents);
        Map<Sheet, List<Sheet>> found = new LinkedHashMap<>();
        for (Content whole : longestFirst().stream().limit(MAX_SEARCHED).toList()) {
            Map<BitSet, int[]> known = new HashMap<>();
            for (Content part : rest.contains(whole) ? List.copyOf(rest) : List.<Content>of()) {
                if (!part.isNarrowerThan(whole)) {
                    continue;
                }
                int[] rows = known.containsKey(part.filled()) ? known.get(part.filled()) : whole.rowsIn(part.filled());
                known.put(part.filled(), rows);
                if (IntStream.of(part.rowsIn(part.filled())).allMatch(row -> Arrays.binarySearch(rows, row) >= 0)) {
                    found.computeIfAbsent(whole.sheet(), any -> new ArrayList<>())
                            .add(part.sheet());
                    rest.remove(part);
                }
            }
        }
        return found;
    }

    private List<Content> longestFirst() {
        return contents.stream()
                .sorted(Comparator.comparingInt(content -> -content.rows().length))
                .toList();
    }

    void remove(Sheet sheet) {
        contents.removeIf(content -> content.sheet().equals(sheet));
    }

    /** Never all of them. */
    List<Sheet> find() throws IOException {
        Map<Integer, Double> all = new HashMap<>();
        contents.forEach(content -> content.sums().forEach((column, sum) -> all.merge(column, sum, Double::sum)));
        Set<Long> seen = new HashSet<>();
        Set<Sheet> found = contents.stream()
                .filter(content -> Vocabulary.occursIn(
                                Vocabulary.Meaning.SUMMARY, content.sheet().name())
                        || (contents.size() > 2 && isHalf(content, all)))
                .map(Content::sheet)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        if (found.size() == contents.size()) {
            found.clear();
        }
        List<Content> longest = longestFirst().stream()
                .filter(content -> !found.contains(content.sheet()))
                .limit(MAX_SEARCHED)
                .toList();
        for (Content content : contents) {
            if (!found.contains(content.sheet()) && (!seen.add(content.hash()) || isBreakdown(content, longest))) {
                found.add(content.sheet());
            }
        }
        return List.copyOf(found);
    }

    private static boolean isBreakdown(Content content, List<Content> others) throws IOException {
        for (Content other : others) {
            if (content.isBreakdownOf(other)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHalf(Content content, Map<Integer, Double> all) {
        return content.sums().entrySet().stream()
                .anyMatch(sum -> Math.abs(sum.getValue()) >= MIN_SUM
                        && Math.abs(all.getOrDefault(sum.getKey(), 0.0) / sum.getValue() - 2) < 1e-9);
    }
}
