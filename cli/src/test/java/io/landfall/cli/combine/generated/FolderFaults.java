package io.landfall.cli.combine.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares what {@code combine} made of a folder with the true table: the rows, by their files and lines; that each true
 * column is one column; the dates; and the totals in all and by month. Of equal rows in several files, any one may count.
 */
final class FolderFaults {
    private static final List<String> ABOUT_DATES = List.of("date", "month", "title", "period");
    private static final List<String> ABOUT_TOTALS = List.of("snapshot", "series", "added up", "sender");
    private static final Set<Field> CODES = Set.of(Field.ROW_NUMBER, Field.DOCUMENT, Field.ARTICLE);

    /**
     * One difference from the true table.
     *
     * @param pointers a flag points at the fault if it has one of these paths, headers or words
     */
    record Fault(String text, List<String> pointers) {}

    private final GeneratedFolder folder;
    private final JsonNode json;
    private final List<Fault> faults = new ArrayList<>();

    /** The cells of the rows that count, whether they are true or not. */
    private final Map<Entry, List<String>> found = new LinkedHashMap<>();

    private int width;

    private FolderFaults(GeneratedFolder folder, JsonNode json) {
        this.folder = folder;
        this.json = json;
    }

    static List<Fault> of(GeneratedFolder folder, Combined combined) {
        FolderFaults comparison = new FolderFaults(folder, combined.json());
        comparison.compareRows(Reading.records(combined.table()));
        if (!comparison.found.isEmpty()) {
            comparison.compareDates();
            // Wrong rows or dates explain wrong totals.
            boolean withTotals = comparison.faults.isEmpty();
            folder.sheets.columns().forEach(field -> comparison.compareColumn(field, withTotals));
        }
        return comparison.faults;
    }

    private void compareRows(List<List<String>> records) {
        Set<Entry> missing = new HashSet<>(folder.expected);
        List<Entry> extra = new ArrayList<>();
        width = records.isEmpty() ? 0 : records.get(0).indexOf("_file");
        for (List<String> cells : records.stream().skip(1).toList()) {
            String path = cells.get(width);
            int line = Integer.parseInt(cells.get(records.get(0).indexOf("_line")));
            Optional<Entry> entry = folder.entryAt(path, line);
            entry.ifPresentOrElse(
                    row -> found.put(row, cells),
                    () -> faults.add(new Fault("line " + line + " of " + path + " is no row", List.of(path))));
            entry.filter(row -> !missing.remove(row)).ifPresent(extra::add);
        }
        addByFiles("extra", extra);
        addByFiles("missing", folder.expected.stream().filter(missing::contains).toList());
    }

    private void addByFiles(String what, List<Entry> rows) {
        Map<List<String>, Integer> counts = new LinkedHashMap<>();
        rows.forEach(row -> counts.merge(pointers(row), 1, Integer::sum));
        counts.forEach((files, count) -> faults.add(new Fault(count + " " + what + " rows of " + files, files)));
    }

    /** The two lists of one month are about each other, whichever table is true. */
    private List<String> pointers(Entry row) {
        return folder.plan.has(FolderHabit.SECOND_LIST)
                ? Stream.of("", "b")
                        .flatMap(sender ->
                                folder.filesWith(new Entry(sender, row.date(), row.number(), row.values())).stream())
                        .toList()
                : folder.filesWith(row);
    }

    /** A row without a date of its own needs only its month. A recording may keep its time in any form. */
    private void compareDates() {
        if (folder.plan.story == Story.RIGS) {
            return;
        }
        OptionalInt column = column((row, cell) -> folder.plan.story.hasEvents()
                ? Score.equal(new Cell.Day(row.date()), cell)
                : cell.startsWith(YearMonth.from(row.date()).toString()));
        if (column.isEmpty()) {
            faults.add(new Fault("no column has the dates", ABOUT_DATES));
        }
    }

    private void compareColumn(Field field, boolean withTotals) {
        if (CODES.contains(field)) {
            rejectSum(field);
        } else if (field.isFigure() || field == Field.PARTY || field == Field.PRODUCT) {
            OptionalInt column = column((row, cell) -> row.values().get(field) instanceof Cell.Text text
                    ? text.text().equals(cell)
                    : Score.equal(new Cell.Figure(row.figure(field)), cell));
            if (column.isEmpty()) {
                faults.add(new Fault("no column has the values of " + field, folder.sheets.headers(field)));
            } else if (withTotals && field.isFigure()) {
                compareTotals(field, json.path("columns").path(column.getAsInt()));
            }
        }
    }

    private void compareTotals(Field field, JsonNode column) {
        List<String> pointers = new ArrayList<>(folder.sheets.headers(field));
        Optional<BigDecimal> total = total(column);
        if (!field.isSummed()) {
            BigDecimal sum =
                    folder.expected.stream().map(row -> row.figure(field)).reduce(BigDecimal.ZERO, BigDecimal::add);
            if (total.equals(Optional.of(sum.stripTrailingZeros()))) {
                faults.add(new Fault(field + " is added up", pointers));
            }
        } else if (field == folder.plan.story.figure()) {
            SortedMap<String, BigDecimal> months = months(column);
            SortedMap<String, BigDecimal> expected = folder.totalsByMonth();
            expected.replaceAll((month, sum) -> sum.stripTrailingZeros());
            if (!total.equals(Optional.of(folder.total().stripTrailingZeros())) || !months.equals(expected)) {
                pointers.addAll(ABOUT_TOTALS);
                faults.add(new Fault(
                        "total " + total.map(BigDecimal::toPlainString).orElse("none") + " " + months, pointers));
            }
        }
    }

    private void rejectSum(Field field) {
        for (JsonNode column : json.path("columns")) {
            if (folder.sheets.headers(field).contains(column.path("header").asText())
                    && total(column).isPresent()) {
                faults.add(new Fault(field + " is added up", folder.sheets.headers(field)));
            }
        }
    }

    private static Optional<BigDecimal> total(JsonNode column) {
        return parts(column).stream()
                .map(part -> part.path("total"))
                .filter(JsonNode::isTextual)
                .map(FolderFaults::number)
                .reduce(FolderFaults::add);
    }

    private static SortedMap<String, BigDecimal> months(JsonNode column) {
        SortedMap<String, BigDecimal> months = new TreeMap<>();
        for (JsonNode part : parts(column)) {
            part.path("months")
                    .properties()
                    .forEach(month -> months.merge(month.getKey(), number(month.getValue()), FolderFaults::add));
        }
        return months;
    }

    /** A column may have its totals for each unit, such as pieces and boxes. They are right if their sum is. */
    private static List<JsonNode> parts(JsonNode column) {
        List<JsonNode> parts = new ArrayList<>(List.of(column));
        column.path("units").forEach(parts::add);
        return parts;
    }

    private static BigDecimal add(BigDecimal one, BigDecimal other) {
        return one.add(other).stripTrailingZeros();
    }

    private static BigDecimal number(JsonNode text) {
        return new BigDecimal(text.asText()).stripTrailingZeros();
    }

    private OptionalInt column(BiPredicate<Entry, String> holds) {
        return IntStream.range(0, width)
                .filter(column -> found.entrySet().stream()
                        .allMatch(row -> holds.test(row.getKey(), row.getValue().get(column))))
                .findFirst();
    }
}
