package io.landfall.reading.date;

import io.landfall.contract.reading.Spelling.DateOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the order of day and month in the paths of a folder: beside {@code 03-22-2026.csv}, {@code 03-12-2026.csv} is of March. */
public final class UsualOrder {
    /** One name may be mistyped. */
    private static final int MIN_NAMES = 2;

    private static final int NAMES_PER_EXCEPTION = 10;

    private UsualOrder() {}

    /**
     * The order that nearly all paths have that can be read in only one way. Senders may differ, so each series of names must show
     * it. Empty if it is only the day before the month with dots, which needs no evidence.
     */
    public static Optional<DateOrder> of(List<String> paths) {
        Map<String, List<Set<DateOrder>>> bySeries = new HashMap<>();
        Set<String> dotted = new HashSet<>();
        boolean areDotted = true;
        for (String path : paths) {
            String text = path.toLowerCase(Locale.ROOT);
            for (DateInText date : DateSpellings.inAllOrders(text)) {
                Set<DateOrder> orders = date.meanings().keySet();
                if (orders.contains(DateOrder.DMY) || orders.contains(DateOrder.MDY)) {
                    areDotted &= DateSpellings.hasDots(date, text);
                    if (DateSpellings.hasDots(date, text)) {
                        dotted.add(FileDates.withoutPeriods(text));
                    }
                    bySeries.computeIfAbsent(FileDates.withoutPeriods(text), any -> new ArrayList<>())
                            .add(orders);
                }
            }
        }
        List<Set<DateOrder>> all =
                bySeries.values().stream().flatMap(List::stream).toList();
        return (areDotted ? Stream.of(DateOrder.MDY) : Stream.of(DateOrder.DMY, DateOrder.MDY))
                .filter(order -> Collections.frequency(all, Set.of(order)) >= MIN_NAMES && prevails(order, all))
                .filter(order -> bySeries.entrySet().stream()
                        .allMatch(series -> prevails(order, series.getValue())
                                // One name follows the others, unless its dots say otherwise.
                                || (series.getValue().size() < MIN_NAMES
                                        && (order == DateOrder.DMY || !dotted.contains(series.getKey())))))
                .findFirst();
    }

    private static boolean prevails(DateOrder order, List<Set<DateOrder>> dates) {
        long exceptions =
                dates.stream().filter(orders -> !orders.contains(order)).count();
        return Collections.frequency(dates, Set.of(order)) >= Math.max(1, NAMES_PER_EXCEPTION * exceptions);
    }
}
