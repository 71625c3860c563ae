package io.landfall.totals.figure;

import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Calculates an aggregate with a {@link Scan} for all lines of a table: add each line, and then ask for their values. */
final class Scanning {
    /** Each is a line in the text of the query. */
    private static final int MAX_MEMBERS = 20_000;

    private final DatasetRows rows;
    private final CellQuery cells;
    private final Aggregate aggregate;
    private final Aggregation aggregation;
    private final Scan scan;
    private final Map<String, String> idsByKey = new HashMap<>();
    private final Set<ScanQuery.Member> members = new LinkedHashSet<>();

    /** Any cell of each part. A part is a line's rows of one unit; for FIRST and LAST also of one file. */
    private final List<Cell> parts = new ArrayList<>();

    private Optional<Map<Integer, ScanQuery.Result>> results = Optional.empty();

    /** Gives the value of a figure in one line of a table, with the texts and the parameters of a cell. */
    interface Arguments extends BiFunction<Figure, Cell, Value> {}

    Scanning(DatasetRows rows, CellQuery cells, Aggregate aggregate, Aggregation aggregation) {
        this.rows = rows;
        this.cells = cells;
        this.aggregate = aggregate;
        this.aggregation = aggregation;
        this.scan = aggregate.scan().orElseThrow();
        rows.files().forEach((id, file) -> idsByKey.put(file.key(), id));
    }

    /** Adds the cells of a line. The first value that is asked for runs the query. */
    Supplier<Value> add(List<Cell> line, Arguments arguments) {
        Map<List<String>, Integer> own = new HashMap<>();
        List<ScanQuery.Member> added = new ArrayList<>();
        for (Cell cell : line) {
            List<Optional<BigDecimal>> numbers = new ArrayList<>();
            for (Figure argument : scan.arguments()) {
                Value value = Evaluator.asNumber(arguments.apply(argument, cell));
                if (value instanceof Value.Missing && !value.equals(Value.NONE)) {
                    return () -> value;
                }
                numbers.add(value.number());
            }
            String file = cell.file().key();
            int part = own.computeIfAbsent(
                    List.of(aggregation.unit(cell), aggregate.kind().isEnd() ? file : ""), any -> {
                        parts.add(cell);
                        return parts.size() - 1;
                    });
            added.add(new ScanQuery.Member(
                    part, Objects.requireNonNull(idsByKey.get(file)), cells.literals(cell), numbers));
        }
        members.addAll(added);
        return () -> members.size() > MAX_MEMBERS
                ? new Value.Missing(Message.of("figure.many-groups").with("max", MAX_MEMBERS))
                : value(List.copyOf(own.values()), arguments);
    }

    private record Found(Cell cell, ScanQuery.Result result) {}

    private Value value(List<Integer> own, Arguments arguments) {
        List<Found> found = own.stream()
                .flatMap(part -> Stream.ofNullable(results().get(part)).map(result -> found(parts.get(part), result)))
                .filter(each -> each.result.part().sum().rows() > 0)
                .toList();
        for (Found each : found) {
            if (each.result.stepBack().isPresent()) {
                return new Value.Missing(Message.of("figure.time-goes-back")
                        .with("file", each.cell.file().name())
                        .with("row", each.result.stepBack().get()));
            }
        }
        List<Cell> chosen = amongRuns(found).stream().map(Found::cell).toList();
        if (scan.ofRun().isPresent()) {
            return Aggregation.only(aggregation.ends(chosen).stream()
                    .map(cell -> arguments.apply(scan.ofRun().get(), cell)));
        }
        return aggregation.value(chosen, 1);
    }

    private Found found(Cell cell, ScanQuery.Result result) {
        return new Found(
                new Cell(cell.file(), cell.day(), cell.keys(), Map.of(CellQuery.Input.of(aggregate), result.part())),
                result);
    }

    /** Of equal extremes in several runs, the earliest or the latest one counts, if all have dates. */
    private List<Found> amongRuns(List<Found> found) {
        if (!scan.followsAggregate()
                || found.isEmpty()
                || found.stream().anyMatch(each -> each.result.micros().isEmpty())) {
            return found;
        }
        Comparator<Long> order =
                aggregate.kind() == Aggregate.Kind.FIRST ? Comparator.naturalOrder() : Comparator.reverseOrder();
        Optional<Long> end =
                found.stream().flatMap(each -> each.result.micros().stream()).min(order);
        return found.stream().filter(each -> each.result.micros().equals(end)).toList();
    }

    private Map<Integer, ScanQuery.Result> results() {
        if (results.isEmpty()) {
            results = Optional.of(new ScanQuery(rows, cells, aggregate, members).read());
        }
        return results.get();
    }
}
