package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns that a dataset is summed up by ({@code landfall.overview}), declared or guessed.
 *
 * @param time its dates say which period a row belongs to
 * @param sums the amounts and quantities, which are added up wherever totals are shown; the dataset's total first
 * @param category totals are shown for each of its values
 */
public record OverviewColumns(Optional<String> time, List<String> sums, Optional<String> category) {

    /** Rows are only counted, by their arrival. */
    public static final OverviewColumns NONE = new OverviewColumns(Optional.empty(), List.of(), Optional.empty());

    static final String PROPERTY = "landfall.overview";

    /** Copies the list. */
    public OverviewColumns {
        sums = List.copyOf(sums);
    }

    /** The column whose sum is the dataset's total. */
    public Optional<String> total() {
        return sums.stream().findFirst();
    }

    /**
     * Parses the property at a place.
     *
     * @param month the column of the monthly workbooks
     */
    static OverviewColumns read(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer place,
            List<Column> columns,
            Optional<String> month) {
        List<Column> times = columns.stream()
                .filter(column ->
                        column.type() instanceof ColumnType.Date || column.type() instanceof ColumnType.Timestamp)
                .toList();
        List<Column> numbers = numbers(columns);
        return new OverviewColumns(
                declared(document, problems, place.appendProperty("time"), times, "dates")
                        .or(() -> month)
                        .or(() -> times.stream().map(Column::name).findFirst()),
                Stream.concat(
                                declared(document, problems, place.appendProperty("total"), numbers, "numbers")
                                        .stream(),
                                sums(document, problems, place.appendProperty("sums"), numbers))
                        .distinct()
                        .toList(),
                declared(
                        document,
                        problems,
                        place.appendProperty("category"),
                        categories(columns),
                        "texts or integers"));
    }

    /** The columns that can be added up. */
    public static List<Column> numbers(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.type() instanceof ColumnType.Int64
                        || column.type() instanceof ColumnType.Float64
                        || column.type() instanceof ColumnType.Decimal)
                .toList();
    }

    /** The columns that rows can be grouped by. */
    public static List<Column> categories(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.type() instanceof ColumnType.Text || column.type() instanceof ColumnType.Int64)
                .toList();
    }

    private static Stream<String> sums(
            ContractDocument document, ContractProblems problems, JsonPointer place, List<Column> numbers) {
        List<String> declared = IntStream.range(0, document.at(place).size())
                .boxed()
                .flatMap(i -> declared(document, problems, place.appendIndex(i), numbers, "numbers").stream())
                .toList();
        return numbers.stream()
                .filter(column -> document.at(place).isArray()
                        ? declared.contains(column.name())
                        : SummedHeaders.isSummed(header(column)))
                .sorted(Comparator.comparingInt((Column column) -> SummedHeaders.rank(header(column)))
                        .thenComparingInt(column -> column.title().length()))
                .map(Column::name);
    }

    private static String header(Column column) {
        return column.title() + " " + column.source() + " " + column.unit().orElse("");
    }

    private static Optional<String> declared(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer place,
            List<Column> possible,
            String kind) {
        List<String> names = possible.stream().map(Column::name).toList();
        Optional<String> name = document.text(place);
        name.filter(given -> !names.contains(given))
                .ifPresent(given -> problems.value(
                        place,
                        MessageExcerpt.quoted(given) + " is not a column with " + kind
                                + NearestName.hint(given, names)));
        return name;
    }
}
