package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.engine.trial.ContractTrial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rows of one file under a drafted contract, to compare them with those of another. */
record SeenRows(List<Row> rows) {
    /** A revised number differs by no more than this share. */
    private static final double TOLERANCE = 0.15;

    /**
     * One row.
     *
     * @param time in ISO 8601, which sorts as text; empty if it has none
     * @param labels the other values that are no numbers
     */
    record Row(String time, List<String> labels, List<Double> numbers) {
        private boolean isNear(Row other) {
            return IntStream.range(0, numbers.size())
                    .allMatch(i ->
                            Math.abs(numbers.get(i) - other.numbers.get(i)) <= TOLERANCE * Math.abs(numbers.get(i)));
        }
    }

    static SeenRows of(DatasetContract contract, ContractTrial trial) {
        int time = contract.overview().time().map(contract::indexOf).orElse(-1);
        List<Column> numbers = OverviewColumns.numbers(contract.columns());
        Map<Boolean, List<Integer>> isNumber = IntStream.range(
                        0, contract.columns().size())
                .filter(i -> i != time)
                .boxed()
                .collect(Collectors.partitioningBy(i -> numbers.contains(
                                contract.columns().get(i))
                        && !SummedHeaders.isCode(contract.columns().get(i).source())));
        return new SeenRows(trial.stored().kept().stream()
                .map(row -> new Row(
                        time < 0 ? "" : row.get(time).orElse(""),
                        isNumber.getOrDefault(false, List.of()).stream()
                                .map(i -> row.get(i).orElse(""))
                                .toList(),
                        isNumber.getOrDefault(true, List.of()).stream()
                                .map(i -> Double.valueOf(row.get(i).orElse("0")))
                                .toList()))
                .sorted(Comparator.comparing(Row::time))
                .toList());
    }

    String first() {
        return rows.get(0).time();
    }

    String last() {
        return rows.get(rows.size() - 1).time();
    }

    SeenRows between(String first, String last) {
        return new SeenRows(rows.stream()
                .filter(row -> row.time().compareTo(first) >= 0 && row.time().compareTo(last) <= 0)
                .toList());
    }

    SeenRows undated() {
        return new SeenRows(rows.stream()
                .map(row -> new Row("", row.labels(), row.numbers()))
                .toList());
    }

    /** Whether it lists different items at one time. */
    boolean isList() {
        return rows.size() > 1
                && first().equals(last())
                && rows.stream().map(Row::labels).distinct().count() == rows.size();
    }

    /** The share of the rows of the longer one that both have, with nearly the same numbers. */
    double agreement(SeenRows other) {
        Map<List<Object>, List<Row>> unpaired = new HashMap<>();
        other.rows.forEach(row -> unpaired.computeIfAbsent(List.of(row.time(), row.labels()), any -> new ArrayList<>())
                .add(row));
        int pairs = 0;
        for (Row row : rows) {
            List<Row> alike = unpaired.getOrDefault(List.<Object>of(row.time(), row.labels()), List.of());
            Optional<Row> pair = alike.stream().filter(row::isNear).findFirst();
            pair.ifPresent(alike::remove);
            pairs += pair.isPresent() ? 1 : 0;
        }
        return pairs / (double) Math.max(rows.size(), other.rows.size());
    }
}
