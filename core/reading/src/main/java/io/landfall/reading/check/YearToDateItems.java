package io.landfall.reading.check;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.value.Periods;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that a table with a year to date still lists the items of its year. Its total is the sum of the latest rows, so the pay of
 * an employee who left in February is missing from a March file without that employee.
 */
public final class YearToDateItems {
    private static final int MAX_NAMES = 3;
    private static final int MAX_NAME_LENGTH = 60;

    private YearToDateItems() {}

    /**
     * A row that has a value in the column with the year to date.
     *
     * @param unit each unit has its own latest rows
     * @param labels its values other than figures and dates
     */
    public record Item(LocalDateTime time, String unit, List<String> labels, BigDecimal value) {}

    private record Total(int year, String unit) {}

    /** Checks a column in the rows of a file, given those in its sender's files of the same and earlier times. */
    public static Check check(String column, List<Item> own, List<Item> others) {
        Map<Total, NavigableMap<LocalDateTime, List<Item>>> all = byTime(Stream.concat(own.stream(), others.stream()));
        List<Item> gone = new ArrayList<>();
        State state = State.NOT_APPLICABLE;
        for (Map.Entry<Total, NavigableMap<LocalDateTime, List<Item>>> total :
                byTime(own.stream()).entrySet()) {
            Collection<List<Item>> lists = all.getOrDefault(total.getKey(), total.getValue())
                    .headMap(total.getValue().lastKey(), true)
                    .descendingMap()
                    .values();
            if (lists.size() > 1) {
                state = State.HOLDS;
                gone.addAll(gone(List.copyOf(lists)));
            }
        }
        return gone.isEmpty()
                ? new Check(Kind.YEAR_TO_DATE, state)
                : new Check(Kind.YEAR_TO_DATE, State.FAILS, inWords(column, gone));
    }

    private static Map<Total, NavigableMap<LocalDateTime, List<Item>>> byTime(Stream<Item> items) {
        return items.collect(Collectors.groupingBy(
                item -> new Total(item.time.getYear(), item.unit),
                Collectors.groupingBy(Item::time, TreeMap::new, Collectors.toList())));
    }

    /**
     * The items that the first list lacks, each with its last value. The latest list comes first. An item whose name has changed is
     * still known by its code.
     */
    private static List<Item> gone(List<List<Item>> lists) {
        Stream<List<Integer>> codes = IntStream.range(
                        0, lists.get(0).get(0).labels.size())
                .filter(label -> IntStream.range(1, lists.size())
                        .allMatch(age -> isCode(label, lists.get(age - 1), lists.get(age))))
                .mapToObj(List::of);
        return Stream.concat(Stream.of(identity(lists.get(0), lists.get(1))), codes)
                .map(identity -> gone(lists, identity))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    /** Whether a label differs in all rows, and stays with its item. Where it passes to a newcomer, its value falls. */
    private static boolean isCode(int label, List<Item> later, List<Item> earlier) {
        Map<String, BigDecimal> before = new HashMap<>();
        earlier.forEach(item -> before.put(item.labels.get(label), item.value.abs()));
        return before.size() == earlier.size()
                && before.size() > 1
                && !areRowNumbers(before.keySet())
                && later.stream()
                        .allMatch(item ->
                                item.value.abs().compareTo(before.getOrDefault(item.labels.get(label), BigDecimal.ZERO))
                                        >= 0);
    }

    private static boolean areRowNumbers(Set<String> values) {
        return values.stream().anyMatch(value -> value.matches("0*1[.)]?"))
                && values.stream().allMatch(value -> value.matches("\\d+[.)]?"));
    }

    private static List<Item> gone(List<List<Item>> lists, List<Integer> identity) {
        Map<List<String>, Integer> known = new HashMap<>();
        List<Item> gone = new ArrayList<>();
        for (int age = 0; age < lists.size(); age++) {
            Map<List<String>, Integer> listed = new HashMap<>();
            for (Item item : lists.get(age)) {
                List<String> name = identity.stream().map(item.labels::get).toList();
                int namesakes = listed.merge(name, 1, Integer::sum);
                if (namesakes > known.getOrDefault(name, 0)) {
                    known.put(name, namesakes);
                    if (age > 0 && item.value.signum() != 0) {
                        gone.add(new Item(item.time, item.unit, name, item.value));
                    }
                }
            }
        }
        return gone;
    }

    /**
     * The labels that identify an item. One that differs in all rows is enough, so that an employee may change departments. A
     * month's name identifies nothing, nor does a payslip's number where other labels recur.
     */
    private static List<Integer> identity(List<Item> later, List<Item> earlier) {
        Map<Integer, Long> recurring = new TreeMap<>();
        IntStream.range(0, later.get(0).labels.size())
                .filter(label -> !values(later, label).stream().allMatch(Periods::isPeriod))
                .filter(label -> later.size() == 1
                        || values(later, label).size() > 1
                        || values(earlier, label).size() > 1)
                .forEach(label -> recurring.put(
                        label,
                        values(earlier, label).stream()
                                .filter(values(later, label)::contains)
                                .count()));
        if (recurring.values().stream().anyMatch(count -> count > 0)) {
            recurring.values().removeIf(count -> count == 0);
        }
        // Row numbers recur even if an item has left, so the label with the fewest recurring values decides.
        return recurring.keySet().stream()
                .filter(label -> values(earlier, label).size() == earlier.size())
                .min(Comparator.comparing(recurring::get))
                .map(List::of)
                .orElseGet(() -> List.copyOf(recurring.keySet()));
    }

    private static Set<String> values(List<Item> items, int label) {
        return items.stream().map(item -> item.labels.get(label)).collect(Collectors.toSet());
    }

    private static Message inWords(String column, List<Item> gone) {
        List<String> names = gone.stream()
                .map(item -> UntrustedText.line(String.join(", ", item.labels), MAX_NAME_LENGTH))
                .filter(name -> !name.isEmpty())
                .sorted()
                .toList();
        String title = UntrustedText.line(column, MAX_NAME_LENGTH);
        return names.isEmpty()
                ? Message.of("arithmetic.lacks-rows")
                        .with("column", title)
                        .with("amount", sum(gone))
                        .with("count", gone.size())
                : Message.of("arithmetic.lacks-items")
                        .with("column", title)
                        .with("amount", sum(gone))
                        .with("items", Phrases.first(names, MAX_NAMES));
    }

    /** Whole, or with at least two decimals. */
    private static BigDecimal sum(List<Item> items) {
        BigDecimal sum = items.stream()
                .map(Item::value)
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .stripTrailingZeros();
        return sum.setScale(sum.scale() > 0 ? Math.max(2, sum.scale()) : 0, RoundingMode.UNNECESSARY);
    }
}
