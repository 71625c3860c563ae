package io.landfall.totals.query;

import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The one generator of queries for totals, in SQL that both Spark and PostgreSQL read. It reduces groups of rows to
 * {@link Total.Part}s, which {@code TotalRules} combines. Figures, the page and the standard reports differ only in their terms.
 */
public final class PartQuery {
    /** The terms of its three steps, each once: of a row, of whether the row counts in its group, and of a group. */
    private final List<String> chosen = new ArrayList<>();

    private final List<String> marks = new ArrayList<>();
    private final List<String> selected = new ArrayList<>();

    private final List<String> keys;

    /** For each input, where a result has its time, count, sum, weight, lowest and highest value; -1 if it is not needed. */
    private final List<List<Integer>> places;

    /**
     * What is calculated of one number. All are terms of a row, and empty if they are not needed.
     *
     * @param time an integer. With it, only a group's first or last time with a {@code value} counts, if the summary says so
     * @param counted NULL in the rows that are not counted
     * @param weight of a row in a mean
     * @param ranged gives the extremes
     */
    public record Input(
            Measure.Summary summary,
            String value,
            String time,
            String counted,
            String summand,
            String weight,
            String ranged) {}

    /** What a group has of an input. The extremes are the lowest and the highest value, as the database returned them. */
    public record Part(Total.Part sum, boolean hasSum, List<String> extremes) {}

    /** The keys and the parts of a group, in the order of the query's. */
    public record Group(List<String> keys, List<Part> parts) {}

    /** Takes the terms to group by, which are the first columns of the result. */
    public PartQuery(List<String> keys, List<Input> inputs) {
        this.keys = keys.stream().map(this::column).toList();
        selected.addAll(this.keys);
        this.places = inputs.stream().map(this::aggregates).toList();
    }

    private List<Integer> aggregates(Input input) {
        String counts = input.time.isEmpty()
                ? "true"
                : new CountedTimes(column(input.value), column(input.time), String.join(", ", keys))
                        .counts(input.summary);
        String mark = "m" + place(marks, counts);
        boolean isMean = !input.weight.isEmpty();
        return List.of(
                aggregate("max", mark, input.time),
                aggregate("count", mark, input.counted),
                aggregate("sum", mark, isMean ? input.summand + " * " + input.weight : input.summand),
                isMean ? aggregate("sum", mark + " AND " + column(input.value) + " IS NOT NULL", input.weight) : -1,
                aggregate("min", mark, input.ranged),
                aggregate("max", mark, input.ranged));
    }

    private int aggregate(String function, String condition, String term) {
        return term.isEmpty()
                ? -1
                : place(selected, function + "(CASE WHEN " + condition + " THEN " + column(term) + " END)");
    }

    private String column(String term) {
        return "c" + place(chosen, term);
    }

    private static int place(List<String> terms, String term) {
        if (!terms.contains(term)) {
            terms.add(term);
        }
        return terms.indexOf(term);
    }

    /** Takes what follows {@code FROM}. */
    public String sql(String rows) {
        return "SELECT %s FROM (SELECT *%s FROM (SELECT %s FROM %s) AS chosen) AS marked GROUP BY %s"
                .formatted(
                        named(selected, "a"),
                        marks.isEmpty() ? "" : ", " + named(marks, "m"),
                        named(chosen, "c"),
                        rows,
                        String.join(", ", keys));
    }

    /** The same for the groups in which the total of the first input is farthest from zero. */
    public String largest(String rows, int limit) {
        String sum = "a" + places.get(0).get(2);
        int weight = places.get(0).get(3);
        String total = weight < 0 ? sum : "coalesce(%1$s / nullif(a%2$s, 0), %1$s)".formatted(sum, weight);
        return "SELECT * FROM (%s) AS totals ORDER BY abs(%s) DESC NULLS LAST, a0 LIMIT %s"
                .formatted(sql(rows), total, limit);
    }

    private static String named(List<String> terms, String prefix) {
        return IntStream.range(0, terms.size())
                .mapToObj(i -> terms.get(i) + " AS " + prefix + i)
                .collect(Collectors.joining(", "));
    }

    /** What the result calls the lowest and the highest value of an input. */
    public List<String> extremes(int input) {
        return places.get(input).subList(4, 6).stream()
                .map(place -> "a" + place)
                .toList();
    }

    /** Reads a row of the result, in which NULL is the empty text. */
    public Group read(List<String> row) {
        List<Part> parts = new ArrayList<>();
        for (List<Integer> input : places) {
            List<String> own =
                    input.stream().map(place -> place < 0 ? "" : row.get(place)).toList();
            long time = own.get(0).isEmpty() ? Long.MIN_VALUE : Long.parseLong(own.get(0));
            Total.Part sum = new Total.Part(time, Long.parseLong(own.get(1)), decimal(own.get(2)), decimal(own.get(3)));
            parts.add(new Part(sum, !own.get(2).isEmpty(), List.of(own.get(4), own.get(5))));
        }
        return new Group(row.subList(0, keys.size()), parts);
    }

    private static BigDecimal decimal(String returned) {
        return returned.isEmpty() ? BigDecimal.ZERO : new BigDecimal(returned);
    }
}
