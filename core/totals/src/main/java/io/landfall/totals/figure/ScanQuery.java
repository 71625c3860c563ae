package io.landfall.totals.figure;

import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Total;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The query of an aggregate with a {@link Scan}. It joins the rows with a list of {@link Member}s, which says for each cell to which
 * parts of the result its rows belong, and with which arguments. So one query serves all lines of a table.
 */
final class ScanQuery {
    private final DatasetRows rows;
    private final CellQuery cells;
    private final Aggregate aggregate;
    private final Scan scan;
    private final Collection<Member> members;
    private final RowWindows run;

    /**
     * A cell in a part.
     *
     * @param file its value of {@code _file}
     * @param keys its {@link CellQuery#literals}
     */
    record Member(int part, String file, List<String> keys, List<Optional<BigDecimal>> arguments) {}

    /**
     * What the rows of a part give.
     *
     * @param micros the time of the row that FIRST or LAST has found, if rows have dates
     * @param stepBack a row at which the time goes back, if the aggregate needs the order of time
     */
    record Result(PartQuery.Part part, Optional<Long> micros, Optional<Long> stepBack) {}

    ScanQuery(DatasetRows rows, CellQuery cells, Aggregate aggregate, Collection<Member> members) {
        this.rows = rows;
        this.cells = cells;
        this.aggregate = aggregate;
        this.scan = aggregate.scan().orElseThrow();
        this.members = members;
        this.run = new RowWindows(
                rows, members.stream().map(Member::file).distinct().toList());
    }

    /** Runs it. A part is absent if none of its rows meets the conditions. */
    Map<Integer, Result> read() {
        return switch (aggregate.kind()) {
            case MEDIAN, PERCENTILE ->
                statistic("percentile_cont(" + scan.share().doubleValue() + ") WITHIN GROUP (ORDER BY _value)");
            case STDEV ->
                statistic("CASE WHEN count(*) > 1 AND min(_value) = max(_value) THEN 0 ELSE stddev_samp(_safe) END");
            case RMS -> statistic("sqrt(avg(_safe * _safe))");
            case DURATION, INTEGRAL -> area();
            case SUM, AVERAGE, MIN, MAX, COUNT, FIRST, LAST, ONLY -> totals();
        };
    }

    private Map<Integer, Result> totals() {
        CellQuery.Input input = CellQuery.Input.of(aggregate);
        List<PartQuery.Input> inputs = new ArrayList<>();
        boolean holds = aggregate.kind().isEnd()
                && isRecording()
                && !scan.tests().isEmpty()
                && aggregate.term().type() == RowTerm.Type.NUMBER;
        // A slow channel gives its last reading. Unless the row is that of another aggregate, readings of the chosen
        // rows go first.
        if (!holds || !scan.followsAggregate()) {
            inputs.add(inOrder(cells.terms(input, sql(aggregate.term(), UnaryOperator.identity()))));
        }
        if (holds) {
            inputs.add(inOrder(cells.terms(input, held())));
        }
        int count = inputs.size();
        rows.time()
                .filter(any -> aggregate.kind().isEnd())
                .ifPresent(time -> List.copyOf(inputs)
                        .forEach(end -> inputs.add(new PartQuery.Input(
                                end.summary(), end.value(), end.time(), end.counted(), "", "", rows.micros(time)))));
        PartQuery query = new PartQuery(List.of("_part"), inputs);
        return rows.select(query.sql(chosen(UnaryOperator.identity()))).stream()
                .map(query::read)
                .collect(Collectors.toMap(group -> Integer.valueOf(group.keys().get(0)), group -> {
                    int place = group.parts().get(0).sum().rows() > 0 ? 0 : count - 1;
                    Optional<Long> micros = group.parts().stream()
                            .skip((long) count + place)
                            .findFirst()
                            .flatMap(time -> integer(time.extremes().get(0)));
                    return new Result(group.parts().get(place), micros, Optional.empty());
                }));
    }

    /** As in a column, FIRST and LAST with a condition or a phase go by the time of a run, and not by its rows. */
    private PartQuery.Input inOrder(PartQuery.Input input) {
        boolean choosesRows = !scan.tests().isEmpty() || !aggregate.named().isEmpty();
        if (!aggregate.kind().isEnd() || !isRecording() || !choosesRows) {
            return input;
        }
        String place = run.placeInTime(aggregate.kind() == Aggregate.Kind.LAST);
        return new PartQuery.Input(input.summary(), input.value(), place, input.counted(), "", "", input.ranged());
    }

    /** The value from the last row in which all its channels have a reading, as in a column. */
    private String held() {
        String isReading = sql(aggregate.term().filled(), UnaryOperator.identity()) + " IS NOT NULL";
        return sql(
                aggregate.term(), channel -> run.lastReading("CASE WHEN %s THEN %s END".formatted(isReading, channel)));
    }

    private Map<Integer, Result> statistic(String function) {
        String value = number();
        return numbers("""
                SELECT _part, count(*), %s, max(abs(_value)), max(CAST(NULL AS BIGINT))
                FROM (SELECT *, %s AS _safe FROM (SELECT _part, %s AS _value FROM %s) AS chosen) AS safe
                WHERE _value IS NOT NULL GROUP BY _part""".formatted(function, safe("_value"), value, chosen(UnaryOperator.identity())));
    }

    /**
     * Trapezoids between readings that follow each other and both meet the conditions, in which a channel keeps its last reading.
     * As in a column, readings of the same time count as their mean. A duration is the area under 1, and each row is a reading of it.
     */
    private Map<Integer, Result> area() {
        String value = number();
        String seconds = run.seconds();
        RowTerm readings = aggregate.term().hasArguments() ? aggregate.term().filled() : aggregate.term();
        String isReading = run.add(
                "%s IS NOT NULL AND %s IS NOT NULL".formatted(seconds, sql(readings, UnaryOperator.identity())));
        String place = run.add("dense_rank() OVER (PARTITION BY _file, %s ORDER BY %s%s)"
                .formatted(isReading, seconds, aggregate.kind() == Aggregate.Kind.DURATION ? ", _row" : ""));
        String back = isRecording() ? run.firstStepBack() : "CAST(NULL AS BIGINT)";
        String points = """
                SELECT _part, _file, %s AS _place, max(%s) AS _at, avg(%s) AS _value, max(%s) AS _back
                FROM %s AND %s GROUP BY 1, 2, 3""".formatted(place, seconds, safe(value), back, chosen(run::held), isReading);
        return numbers("""
                SELECT _part, count(_value), coalesce(sum(_step), 0), max(abs(_value)), min(_back)
                FROM (SELECT *, CASE WHEN _place = lag(_place) OVER w + 1
                    THEN (_value + lag(_value) OVER w) / 2 * (_at - lag(_at) OVER w) END AS _step
                  FROM (%s) AS points WINDOW w AS (PARTITION BY _part, _file ORDER BY _place)) AS steps
                GROUP BY _part""".formatted(points));
    }

    /** PostgreSQL fails where a product leaves the range of doubles. A value that is cut here is refused as too large. */
    private static String safe(String value) {
        return "CASE WHEN abs(%1$s) < 1e-100 THEN 0 WHEN abs(%1$s) > 1e100 THEN 1e100 ELSE %1$s END".formatted(value);
    }

    /** Takes a query for the part, its count, its number, its largest value and its step back. */
    private Map<Integer, Result> numbers(String sql) {
        return rows.select(sql).stream()
                .filter(row -> !row.get(2).isEmpty())
                .collect(Collectors.toMap(row -> Integer.valueOf(row.get(0)), row -> {
                    Total.Part sum =
                            new Total.Part(0, Long.parseLong(row.get(1)), new BigDecimal(row.get(2)), BigDecimal.ZERO);
                    return new Result(
                            new PartQuery.Part(sum, true, List.of(row.get(3))), Optional.empty(), integer(row.get(4)));
                }));
    }

    private static Optional<Long> integer(String returned) {
        return returned.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(returned));
    }

    private boolean isRecording() {
        return Recording.of(rows.rules().contract()).isPresent();
    }

    private String number() {
        return sql(aggregate.term().inDoubles(), UnaryOperator.identity());
    }

    /** Takes what becomes of the term for each channel. */
    private String sql(RowTerm term, UnaryOperator<String> channel) {
        return term.sql(rows, name -> {
            if (name.equals(RowTerm.SECONDS_NAME)) {
                return run.seconds();
            }
            if (!term.columns().contains(name)) {
                return name;
            }
            String cell = cells.measured(term, name);
            return term.type() == RowTerm.Type.TEXT || !cells.isChannel(name) ? cell : channel.apply(cell);
        });
    }

    private String sql(Scan.Test test, UnaryOperator<String> channel) {
        if (test instanceof Scan.Joined joined) {
            Stream<String> parts = joined.parts().stream().map(part -> sql(part, channel));
            return joined.word().equals("NOT")
                    ? parts.collect(Collectors.joining("", "(NOT ", ")"))
                    : parts.collect(Collectors.joining(" " + joined.word() + " ", "(", ")"));
        }
        RowTerm term = test.terms().findFirst().orElseThrow();
        return test instanceof Scan.Blank
                ? "(" + sql(term, UnaryOperator.identity()) + " IS NULL)"
                : "(" + sql(term, channel) + " = 1)";
    }

    /** What follows {@code FROM}; it ends with a condition. Call it when all columns are added. */
    private String chosen(UnaryOperator<String> channel) {
        String tests =
                scan.tests().stream().map(test -> " AND " + sql(test, channel)).collect(Collectors.joining());
        List<String> keys = cells.identity();
        String names = Stream.concat(
                        IntStream.range(0, keys.size()).mapToObj(i -> "_key" + i),
                        IntStream.range(0, scan.arguments().size()).mapToObj(RowTerm::argumentName))
                .collect(Collectors.joining(", "));
        String matches = IntStream.range(0, keys.size())
                .mapToObj(i -> " AND " + keys.get(i) + " = _key" + i)
                .collect(Collectors.joining());
        String list = members.stream().map(this::literals).collect(Collectors.joining(", "));
        return "(%s) AS run JOIN (VALUES %s) AS members(_part, _id, %s) ON concat(_file, '') = _id%s WHERE %s%s"
                .formatted(run.query(), list, names, matches, cells.amongDays(), tests);
    }

    private String literals(Member member) {
        Stream<String> arguments = member.arguments.stream()
                .map(number ->
                        number.map(known -> "'" + known.doubleValue() + "'").orElse("NULL"))
                .map(number -> "CAST(" + number + " AS " + rows.doubleType() + ")");
        return Stream.concat(member.keys.stream(), arguments)
                .collect(Collectors.joining(", ", "(" + member.part + ", '" + member.file + "', ", ")"));
    }
}
