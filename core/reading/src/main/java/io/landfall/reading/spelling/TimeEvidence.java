package io.landfall.reading.spelling;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.WrittenDate;
import io.landfall.format.value.WrittenTime;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the dates and times of a column show of their spelling. */
public final class TimeEvidence {
    private static final int MAX_PATTERNS = 100;
    private static final int MAX_DAYS = 20_000;

    /** Two digits in front are a year only if the dates lie so many times closer together then. */
    private static final int CLOSER = 10;

    /** Different dates whose order their spelling does not show. */
    private final Map<WrittenDate, String> open = new LinkedHashMap<>();

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, Example> examples = new HashMap<>();

    private boolean hasRare;

    /** A value with its text. */
    public record Example(WrittenTime time, String text) {}

    public void add(WrittenTime time, String text) {
        time.date()
                .filter(date -> date.fixed().isEmpty() && open.size() < MAX_DAYS)
                .ifPresent(date -> open.putIfAbsent(date, text));
        hasRare |= time.isRare();
        String pattern = time.pattern(DateOrder.DMY);
        if (counts.size() < MAX_PATTERNS || counts.containsKey(pattern)) {
            counts.merge(pattern, 1L, Long::sum);
            examples.putIfAbsent(pattern, new Example(time, text));
        }
    }

    /** A value of each pattern, the most frequent first. */
    public List<Example> examples() {
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(pattern -> Objects.requireNonNull(examples.get(pattern.getKey())))
                .toList();
    }

    /**
     * The same without a few days that don't exist, such as 31.04.26. They would prove that the year comes first,
     * although all other dates lie much closer together with the year last.
     */
    TimeEvidence withoutTypingErrors() {
        TimeEvidence others = new TimeEvidence();
        open.forEach((date, text) -> {
            if (Stream.of(DateOrder.DMY, DateOrder.MDY)
                    .anyMatch(order -> date.day(order).isPresent())) {
                others.open.put(date, text);
            }
        });
        int errors = open.size() - others.open.size();
        boolean areErrors = errors > 0
                && errors <= Math.max(1, open.size() / 4)
                && others.needsOrder()
                && others.orders(Optional.empty()).stream()
                        .anyMatch(order -> order != DateOrder.YMD && 2 * others.span(order) < span(DateOrder.YMD));
        return areErrors ? others : this;
    }

    /** The only order in which all dates exist, if at least one date shows it. */
    Optional<DateOrder> provenOrder() {
        List<DateOrder> orders = orders(Optional.empty());
        return orders.stream().findFirst().filter(order -> orders.size() == 1 && misfits(order) == 0);
    }

    /** The only one of some orders in which all dates are wanted ones. */
    Optional<DateOrder> orderWithin(List<DateOrder> orders, Predicate<LocalDate> wanted) {
        List<DateOrder> fitting = orders.stream()
                .filter(order -> open.keySet().stream()
                        .allMatch(date -> date.day(order).filter(wanted).isPresent()))
                .toList();
        return fitting.stream().findFirst().filter(any -> fitting.size() == 1);
    }

    /** Whether a format has the signs between the parts that these dates have, whatever the widths of day and month. */
    boolean hasShapeOf(String format) {
        String shape = format.replaceAll("[dMy]+", "0");
        return needsOrder()
                && open.keySet().stream()
                        .allMatch(date -> shape.startsWith(date.template().replaceAll("\\d", "0")));
    }

    boolean hasRare() {
        return hasRare;
    }

    boolean needsOrder() {
        return !open.isEmpty();
    }

    boolean hasDots() {
        return open.keySet().stream().allMatch(date -> date.template().contains("."));
    }

    /** How many different dates don't exist in an order. */
    long misfits(DateOrder order) {
        return open.size() - days(order).getCount();
    }

    /** The orders that remain, the likeliest first: those that fit all dates, or else any. */
    List<DateOrder> orders(Optional<DateOrder> declared) {
        List<DateOrder> orders = Stream.of(DateOrder.values())
                .filter(order -> misfits(order) < open.size())
                .sorted(Comparator.comparingLong(this::misfits).thenComparingLong(this::span))
                .collect(Collectors.toCollection(ArrayList::new));
        if (orders.stream().anyMatch(order -> misfits(order) == 0)) {
            orders.removeIf(order -> misfits(order) > 0);
        }
        if (!declared.equals(Optional.of(DateOrder.YMD))
                && orders.stream()
                        .anyMatch(order -> order != DateOrder.YMD
                                && span(order) <= CLOSER * span(DateOrder.YMD)
                                && (open.size() > 1
                                        || hasDots()
                                        || open.keySet()
                                                .iterator()
                                                .next()
                                                .template()
                                                .contains("/")))) {
            orders.remove(DateOrder.YMD);
        }
        return orders;
    }

    /** The first date that exists in two of the orders, as different days. */
    Optional<Map.Entry<WrittenDate, String>> ambiguous(List<DateOrder> orders) {
        return open.entrySet().stream()
                .filter(date -> orders.stream()
                                .flatMap(order -> date.getKey().day(order).stream())
                                .distinct()
                                .count()
                        > 1)
                .findFirst();
    }

    private long span(DateOrder order) {
        LongSummaryStatistics days = days(order);
        return days.getCount() == 0 ? 0 : days.getMax() - days.getMin();
    }

    private LongSummaryStatistics days(DateOrder order) {
        return open.keySet().stream()
                .flatMap(date -> date.day(order).stream())
                .mapToLong(LocalDate::toEpochDay)
                .summaryStatistics();
    }
}
