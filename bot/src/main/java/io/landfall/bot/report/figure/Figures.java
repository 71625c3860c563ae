package io.landfall.bot.report.figure;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The numbers in the tables of a report.
 *
 * @param isComplete false if the report has more than were read
 */
public record Figures(List<Figure> all, boolean isComplete) {
    /** A number, with the caption of its table and the labels of its row and column; these are external text. */
    public record Figure(String table, List<String> row, String column, BigDecimal value) {}

    /** A figure that differs between two reports; one of them may lack it. */
    public record Move(Figure figure, Optional<BigDecimal> before, Optional<BigDecimal> after) {
        /** Empty unless both reports have the figure. */
        public Optional<BigDecimal> difference() {
            return before.flatMap(old -> after.map(now -> now.subtract(old)));
        }
    }

    private record Place(String table, List<String> row, String column) {
        /** Captions contain the table's number and its days, which may change. */
        static Place of(Figure figure) {
            return new Place(
                    figure.table().replaceAll("(Table|Таблица)\\h\\d+|\\d+([.-]\\d+){2}", ""),
                    figure.row(),
                    figure.column());
        }
    }

    /** What differs in a later report, table by table. Figures are matched by their labels, so a new row moves no others. */
    public List<Move> movesTo(Figures later) {
        Map<Place, List<Figure>> before = byPlace();
        Map<Place, List<Figure>> after = later.byPlace();
        Set<Place> places = new LinkedHashSet<>(after.keySet());
        places.addAll(before.keySet());
        Map<String, List<Move>> tables = new LinkedHashMap<>();
        for (Place place : places) {
            tables.computeIfAbsent(place.table(), table -> new ArrayList<>())
                    .addAll(moves(before.getOrDefault(place, List.of()), after.getOrDefault(place, List.of())));
        }
        return tables.values().stream().flatMap(List::stream).toList();
    }

    private Map<Place, List<Figure>> byPlace() {
        return all.stream().collect(Collectors.groupingBy(Place::of, LinkedHashMap::new, Collectors.toList()));
    }

    /** Among rows with the same labels, equal values are paired first. */
    private static List<Move> moves(List<Figure> before, List<Figure> after) {
        List<Figure> old = new ArrayList<>(before);
        List<Figure> fresh = new ArrayList<>();
        for (Figure figure : after) {
            old.stream()
                    .filter(other -> other.value().compareTo(figure.value()) == 0)
                    .findFirst()
                    .ifPresentOrElse(old::remove, () -> fresh.add(figure));
        }
        return IntStream.range(0, Math.max(old.size(), fresh.size()))
                .mapToObj(i -> new Move((i < fresh.size() ? fresh : old).get(i), value(old, i), value(fresh, i)))
                .toList();
    }

    private static Optional<BigDecimal> value(List<Figure> figures, int index) {
        return index < figures.size() ? Optional.of(figures.get(index).value()) : Optional.empty();
    }
}
