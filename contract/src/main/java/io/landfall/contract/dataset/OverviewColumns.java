package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The columns that a dataset is summed up by ({@code landfall.overview}), declared or guessed.
 *
 * @param time its dates say which period a row belongs to
 * @param total its sum is the dataset's total
 */
public record OverviewColumns(Optional<String> time, Optional<String> total) {

    /** Rows are only counted, by their arrival. */
    public static final OverviewColumns NONE = new OverviewColumns(Optional.empty(), Optional.empty());

    static final String PROPERTY = "landfall.overview";

    /** Headers of numbers that people add up, the likeliest first. A sum of prices or temperatures means nothing. */
    private static final List<Pattern> SUMMED = List.of(
            Pattern.compile(
                    "(?iuU)\\b(total|amount|sum|revenue|sales|turnover|сумма|выручка|итого|всего|оборот|betrag|summe|umsatz)\\b"),
            Pattern.compile("(?iuU)\\b(costs?|expenses?|стоимость|затраты|начислено|оплачено|kosten)\\b"),
            Pattern.compile("(?iuU)\\b(quantity|qty|hours|количество|кол-во|часы|menge|anzahl)\\b"));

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
                declared(document, problems, place.appendProperty("total"), numbers, "numbers")
                        .or(() -> guessedTotal(numbers)));
    }

    /** The columns that can be added up. */
    public static List<Column> numbers(List<Column> columns) {
        return columns.stream()
                .filter(column -> column.type() instanceof ColumnType.Int64
                        || column.type() instanceof ColumnType.Float64
                        || column.type() instanceof ColumnType.Decimal)
                .toList();
    }

    private static Optional<String> guessedTotal(List<Column> numbers) {
        return SUMMED.stream()
                .flatMap(words -> numbers.stream()
                        .filter(column -> words.matcher((column.title() + " " + column.source()).replace('_', ' '))
                                .find())
                        .sorted(Comparator.comparingInt(column -> column.title().length())))
                .map(Column::name)
                .findFirst();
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
