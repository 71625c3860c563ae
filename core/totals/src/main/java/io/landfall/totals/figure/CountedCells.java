package io.landfall.totals.figure;

import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Total;
import io.landfall.totals.query.PartQuery;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cells of more senders than fit into the heap. Which values count depends only on their own sender, so a few senders are read
 * at a time, and what counts of them is added up. A month has other last values than its year, so each choice among the groups of
 * time has cells of its own. All cells of a period get the same time, and so all of them count.
 */
final class CountedCells {
    private static final PartQuery.Part NOTHING = new PartQuery.Part(Total.Part.ZERO, false, List.of());

    private final DatasetRows rows;
    private final List<Aggregate> aggregates;
    private final UnaryOperator<String> senderKey;

    /** The file that stands for all senders with a key. */
    private final Map<String, DatasetRows.File> files = new HashMap<>();

    private final Map<Set<String>, Map<Place, Cell>> byTimes = new HashMap<>();

    private record Place(String sender, Optional<LocalDate> day, Map<RowTerm, String> keys) {}

    /** Takes a key that is equal for the senders that no group or filter distinguishes. */
    CountedCells(DatasetRows rows, List<Aggregate> aggregates, List<String> groups, UnaryOperator<String> senderKey) {
        this.rows = rows;
        this.aggregates = List.copyOf(aggregates.stream()
                .collect(Collectors.toMap(CellQuery.Input::of, Function.identity(), (one, other) -> one))
                .values());
        this.senderKey = senderKey;
        byTimes.put(Set.of(), new HashMap<>());
        for (String time : ReportPlan.TIMES.stream().filter(groups::contains).toList()) {
            for (Set<String> others : List.copyOf(byTimes.keySet())) {
                byTimes.put(
                        Stream.concat(others.stream(), Stream.of(time)).collect(Collectors.toSet()), new HashMap<>());
            }
        }
    }

    /**
     * Reads all senders; empty if one of them, or the result, has too many cells.
     *
     * @param query the cells of some senders; empty if they are too many
     */
    Optional<CountedCells> read(Function<Set<String>, Optional<List<Cell>>> query) {
        List<String> senders = rows.files().values().stream()
                .map(DatasetRows.File::sender)
                .distinct()
                .sorted()
                .toList();
        int atOnce = Math.max(1, senders.size() / 4);
        int done = 0;
        while (done < senders.size()) {
            List<String> some = senders.subList(done, Math.min(done + atOnce, senders.size()));
            Optional<List<Cell>> cells = query.apply(Set.copyOf(some));
            if (cells.isPresent()) {
                add(cells.get());
                done += some.size();
            } else {
                atOnce = some.size() / 2;
            }
            if (atOnce == 0 || byTimes.values().stream().mapToInt(Map::size).sum() > CellQuery.MAX_CELLS) {
                return Optional.empty();
            }
        }
        return Optional.of(this);
    }

    /** The cells for a table with these groups of time. */
    List<Cell> by(List<String> times) {
        return List.copyOf(
                Objects.requireNonNull(byTimes.get(Set.copyOf(times))).values());
    }

    private void add(List<Cell> cells) {
        GroupKeys keys = new GroupKeys(rows.rules().contract(), rows.rules(), cells);
        byTimes.forEach((times, sums) -> cells.stream()
                .collect(Collectors.groupingBy(cell -> start(cell, times)))
                .forEach((day, period) -> add(Aggregation.current(period, rows.rules()), keys, day, sums)));
    }

    private void add(List<Cell> period, GroupKeys keys, Optional<LocalDate> day, Map<Place, Cell> sums) {
        period.forEach(cell -> sumFor(cell, day, sums)); // a group has a line even if none of its values counts
        for (Aggregate aggregate : aggregates) {
            CellQuery.Input input = CellQuery.Input.of(aggregate);
            for (Cell cell : new Aggregation(rows, aggregate, keys).counted(period)) {
                Map<CellQuery.Input, PartQuery.Part> parts =
                        sumFor(cell, day, sums).parts();
                parts.put(
                        input,
                        plus(
                                parts.getOrDefault(input, NOTHING),
                                Objects.requireNonNull(cell.parts().get(input)),
                                input.term()));
            }
        }
    }

    /** The first day that has the same keys as a cell. */
    private static Optional<LocalDate> start(Cell cell, Set<String> times) {
        return cell.day()
                .flatMap(day -> times.stream()
                        .map(time -> Periods.of(day, time).first())
                        .max(Comparator.naturalOrder()));
    }

    private Cell sumFor(Cell cell, Optional<LocalDate> day, Map<Place, Cell> sums) {
        return sums.computeIfAbsent(
                new Place(senderKey.apply(cell.file().sender()), day, cell.keys()),
                place -> new Cell(
                        files.computeIfAbsent(place.sender, any -> cell.file()), day, cell.keys(), new HashMap<>()));
    }

    private static PartQuery.Part plus(PartQuery.Part sum, PartQuery.Part part, RowTerm term) {
        List<String> values = new ArrayList<>(sum.extremes());
        values.addAll(part.extremes());
        Comparator<String> order = term.type() == RowTerm.Type.NUMBER && !values.contains("")
                ? Comparator.comparing(BigDecimal::new)
                : Comparator.naturalOrder();
        return new PartQuery.Part(
                sum.sum().plus(part.sum()),
                sum.hasSum() || part.hasSum(),
                List.of(Collections.min(values, order), Collections.max(values, order)));
    }
}
