package io.landfall.servers;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Value;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two seeded runs and formulas over them, with values that are worked out row by row. The same formulas are tested as columns, and as
 * figures and marks in each database. The seed also chooses the clock: milliseconds, instants, or times of day that pass midnight.
 */
public final class RandomRuns {
    /** The first of the seeds that the long tests take. */
    public static final long SEED = Long.getLong("seed", 100);

    public static final String REPORT = "columns: {time: t, phase: mode}";

    private static final Instant START = Instant.parse("2026-05-14T23:59:55Z");
    private static final List<String> MODES = List.of("idle", "it's load");

    private final long seed;
    private final Random random;
    private final List<Row> rows = new ArrayList<>();

    /** A run, with its parameter {@code mass} and a query for its rows that PostgreSQL and DuckDB read. */
    public record Run(String name, String mass, String query) {}

    /** NaN is an empty value, here and in results. */
    private record Row(int run, int place, double seconds, String mode, double x, double y, double slow) {
        double mass() {
            return 2 + run;
        }
    }

    /** A formula, with its value for the rows of a line of a table. */
    public static final class Formula {
        private final String text;
        private final ToDoubleFunction<List<Row>> meaning;

        private Formula(String text, ToDoubleFunction<List<Row>> meaning) {
            this.text = text;
            this.meaning = meaning;
        }

        public String text() {
            return text;
        }
    }

    private record Term(String text, ToDoubleFunction<Row> of) {}

    /** Takes the rows of its group, for the aggregate that it may have. */
    private record Condition(String text, Function<List<Row>, Predicate<Row>> in) {}

    public RandomRuns(long seed) {
        this.seed = seed;
        this.random = new Random(seed * 7_919);
        for (int run = 0; run < 2; run++) {
            double seconds = 0;
            for (int place = 0; place < 40; place++) {
                String mode = MODES.get((place / 9 + run) % 2);
                double x = random.nextInt(12) == 0 ? Double.NaN : (random.nextInt(16) - 4) / 2.0;
                double slow = place % 5 == 2 ? random.nextInt(9) : Double.NaN;
                rows.add(new Row(run, place, seconds, mode, x, random.nextGaussian() * 3, slow));
                seconds += (1 + random.nextInt(3)) / 4.0;
            }
        }
    }

    /** The columns of the contract, as YAML. */
    public String columns() {
        String time = byClock(
                "number, customProperties: [{property: landfall.unit, value: ms}]",
                "timestamp, logicalTypeOptions: {defaultTimezone: Europe/Moscow}",
                "time");
        return "{name: t, logicalType: " + time
                + "}, {name: mode, logicalType: string}, {name: x, logicalType: number},"
                + " {name: y, logicalType: number}, {name: slow, logicalType: number}";
    }

    /** The same in SQL. */
    public String sqlColumns() {
        return "t " + timeType() + ", mode text, x float8, y float8, slow float8";
    }

    public String contract() {
        return """
                {apiVersion: v3.1.0, kind: DataContract, id: rig, version: 1.0.0, status: active,
                 schema: [{name: rows, properties: [%s]}],
                 customProperties: [{property: landfall.report, value: {form: recording-summary, %s}}]}
                """.formatted(columns(), REPORT);
    }

    private String timeType() {
        return byClock("float8", "timestamptz", "time");
    }

    private <T> T byClock(T elapsed, T instant, T timeOfDay) {
        return List.of(elapsed, instant, timeOfDay).get(Math.floorMod(seed, 3));
    }

    public List<Run> runs() {
        return IntStream.range(0, 2)
                .mapToObj(run -> new Run(
                        run + ".csv",
                        String.valueOf(2 + run),
                        rows.stream()
                                .filter(row -> row.run == run)
                                .map(this::sql)
                                .collect(Collectors.joining(
                                        ", ", "SELECT * FROM (VALUES ", ") r(t, mode, x, y, slow)"))))
                .toList();
    }

    private String sql(Row row) {
        Instant at = START.plusMillis(Math.round(row.seconds * 1_000));
        Object time = byClock(row.seconds * 1_000, at, LocalTime.ofInstant(at, ZoneOffset.UTC));
        return "('%s'::%s, $$%s$$, '%s'::float8, '%s'::float8, '%s'::float8)"
                .formatted(time, timeType(), row.mode, row.x, row.y, row.slow)
                .replace("'NaN'", "NULL");
    }

    /** New formulas. Those with FIRST or LAST have a value only within one run. */
    public List<Formula> formulas(int count) {
        return Stream.generate(this::formula).limit(count).toList();
    }

    /**
     * Compares figures for all rows, each phase, each run, and each phase of each run.
     *
     * @return how many numbers were compared
     */
    public int check(DatasetContract contract, FigureSource source, int count) {
        List<Formula> formulas = formulas(count);
        FigureTable table = source.read(
                formulas.stream()
                        .map(each -> Figure.parse(each.text, contract, List.of()))
                        .toList(),
                List.of(FigureTable.FILE, "mode"));
        List<String> files = table.by(List.of(FigureTable.FILE)).stream()
                .map(line -> line.keys().get(0))
                .toList();
        int numbers = 0;
        for (List<String> groups : List.of(
                List.<String>of(), List.of("mode"), List.of(FigureTable.FILE), List.of(FigureTable.FILE, "mode"))) {
            for (FigureTable.Line line : table.by(groups)) {
                int run = groups.contains(FigureTable.FILE)
                        ? files.indexOf(line.keys().get(0))
                        : -1;
                String mode = groups.contains("mode") ? line.keys().get(groups.size() - 1) : "";
                for (int i = 0; i < count; i++) {
                    Formula formula = formulas.get(i);
                    if (run >= 0 || !formula.text.matches("(FIRST|LAST).*")) {
                        numbers +=
                                check(formula, run, mode, number(line.values().get(i)));
                    }
                }
            }
        }
        return numbers;
    }

    public static double number(Value value) {
        return value.number().map(BigDecimal::doubleValue).orElse(Double.NaN);
    }

    /**
     * Compares a value, and returns 1 if it is a number.
     *
     * @param run its place, or -1 for all
     * @param mode empty for all
     * @throws AssertionError if it is wrong
     */
    public int check(Formula formula, int run, String mode, double found) {
        // A phase that the formula names replaces that of the line.
        boolean namesPhase = MODES.stream().anyMatch(name -> formula.text.contains("; \"" + name));
        double expected = formula.meaning.applyAsDouble(rows.stream()
                .filter(row -> (run < 0 || row.run == run) && (namesPhase || mode.isEmpty() || row.mode.equals(mode)))
                .toList());
        if (Double.isNaN(expected) != Double.isNaN(found)
                || Math.abs(found - expected) > 1e-9 * Math.max(1, Math.abs(expected))) {
            throw new AssertionError("seed %s: %s in run %s and phase '%s' is %s, not %s"
                    .formatted(seed, formula.text, run, mode, found, expected));
        }
        return Double.isNaN(found) ? 0 : 1;
    }

    private <T> T any(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private Formula formula() {
        String function =
                any(List.of("SUM AVERAGE MIN MAX COUNT FIRST FIRST LAST MEDIAN PERCENTILE STDEV RMS DURATION INTEGRAL"
                        .split(" ", -1)));
        List<Term> terms = List.of(
                new Term("[x]", Row::x),
                new Term("[y]", Row::y),
                new Term("[slow]", Row::slow),
                new Term("SECONDS()", Row::seconds),
                new Term("[x] * [y] / [mass]", row -> row.x * row.y / row.mass()),
                new Term("SQRT([y]^2 + 1) * PI()", row -> Math.sqrt(row.y * row.y + 1) * Math.PI));
        Term term = function.equals("DURATION") ? new Term("", row -> 1) : any(terms);
        String phase = random.nextInt(3) == 0 ? any(MODES) : "";
        List<Condition> conditions = Stream.generate(() -> condition(function.matches("DURATION|INTEGRAL")))
                .limit(random.nextInt(3))
                .toList();
        double share = function.equals("PERCENTILE") ? random.nextInt(21) / 20.0 : 0.5;
        String text = Stream.concat(
                        Stream.of(
                                term.text,
                                function.equals("PERCENTILE") ? String.valueOf(share) : "",
                                phase.isEmpty() ? "" : '"' + phase + '"'),
                        conditions.stream().map(Condition::text))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; ", function + "(", ")"));
        return new Formula(text.replace("DURATION(\"", "DURATION(1 = 1; \""), line -> {
            List<Row> group = line.stream()
                    .filter(row -> phase.isEmpty() || row.mode.equals(phase))
                    .toList();
            List<Row> chosen = group.stream()
                    .filter(row -> conditions.stream()
                            .allMatch(each -> each.in.apply(group).test(row)))
                    .toList();
            return switch (function) {
                case "DURATION", "INTEGRAL" -> chosen.isEmpty() && term.text.isEmpty() ? 0 : area(term, chosen);
                case "FIRST", "LAST" -> end(function, term, chosen, conditions);
                default -> statistic(function, values(chosen, term.of), share);
            };
        });
    }

    /** Over time, a channel keeps its last reading. */
    private Condition condition(boolean holds) {
        ToDoubleFunction<Row> x = holds ? held(Row::x) : Row::x;
        ToDoubleFunction<Row> slow = holds ? held(Row::slow) : Row::slow;
        int bound = random.nextInt(5);
        return any(List.of(
                new Condition("[x] > " + bound, group -> row -> x.applyAsDouble(row) > bound),
                new Condition("[slow] >= " + bound, group -> row -> slow.applyAsDouble(row) >= bound),
                new Condition("NOT([y] < 0.5 * [mass])", group -> row -> row.y >= 0.5 * row.mass()),
                new Condition("SECONDS() <= " + 4 * bound, group -> row -> row.seconds <= 4 * bound),
                new Condition("OR([mode] = \"IDLE\"; [y] > 1)", group -> row -> row.mode.equals("idle") || row.y > 1),
                new Condition("[x] = MAX([x])", group -> row -> x.applyAsDouble(row) == of("MAX", group, Row::x)),
                new Condition("[y] = MIN([y])", group -> row -> row.y == of("MIN", group, Row::y)),
                new Condition("[y] < 40% * MAX([y])", group -> row -> row.y < 0.4 * of("MAX", group, Row::y)),
                new Condition("[y] >= MEDIAN([y])", group -> row -> row.y >= of("MEDIAN", group, Row::y))));
    }

    private ToDoubleFunction<Row> held(ToDoubleFunction<Row> channel) {
        return at -> rows.stream()
                .filter(row -> row.run == at.run && row.place <= at.place)
                .mapToDouble(channel)
                .reduce(Double.NaN, (last, next) -> Double.isNaN(next) ? last : next);
    }

    private double end(String function, Term term, List<Row> chosen, List<Condition> conditions) {
        double[] values = values(chosen, term.of);
        boolean followsAggregate = conditions.stream().anyMatch(each -> each.text.matches(".*(MAX|MIN|MEDIAN).*"));
        if (followsAggregate || (values.length == 0 && !conditions.isEmpty())) {
            values = values(chosen, held(term.of));
        }
        return values.length == 0 ? Double.NaN : values[function.equals("FIRST") ? 0 : values.length - 1];
    }

    private double area(Term term, List<Row> chosen) {
        List<Row> readings = rows.stream()
                .filter(row -> !Double.isNaN(term.of.applyAsDouble(row)))
                .toList();
        double area = readings.stream().anyMatch(chosen::contains) ? 0 : Double.NaN;
        for (int i = 1; i < readings.size(); i++) {
            Row from = readings.get(i - 1);
            Row to = readings.get(i);
            if (from.run == to.run && chosen.contains(from) && chosen.contains(to)) {
                area += (term.of.applyAsDouble(from) + term.of.applyAsDouble(to)) / 2 * (to.seconds - from.seconds);
            }
        }
        return area;
    }

    private static double of(String function, List<Row> group, ToDoubleFunction<Row> channel) {
        return statistic(function, values(group, channel), 0.5);
    }

    private static double[] values(List<Row> some, ToDoubleFunction<Row> term) {
        return some.stream()
                .mapToDouble(term)
                .filter(value -> !Double.isNaN(value))
                .toArray();
    }

    private static double statistic(String function, double[] values, double share) {
        int count = values.length;
        if (count == 0) {
            return function.equals("COUNT") ? 0 : Double.NaN;
        }
        double[] sorted = Arrays.stream(values).sorted().toArray();
        double mean = Arrays.stream(values).sum() / count;
        double place = share * (count - 1);
        double below = sorted[(int) place];
        return switch (function) {
            case "COUNT" -> count;
            case "SUM" -> Arrays.stream(values).sum();
            case "AVERAGE" -> mean;
            case "MIN" -> sorted[0];
            case "MAX" -> sorted[count - 1];
            case "STDEV" ->
                count == 1
                        ? Double.NaN
                        : Math.sqrt(Arrays.stream(values)
                                        .map(x -> Math.pow(x - mean, 2))
                                        .sum()
                                / (count - 1));
            case "RMS" -> Math.sqrt(Arrays.stream(values).map(x -> x * x).sum() / count);
            default -> below + (sorted[(int) Math.ceil(place)] - below) * (place - Math.floor(place));
        };
    }
}
