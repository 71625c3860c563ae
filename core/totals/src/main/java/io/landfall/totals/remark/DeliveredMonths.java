package io.landfall.totals.remark;

import io.landfall.contract.internal.total.TotalRules;
import java.time.YearMonth;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Who has delivered for which months. A few rows of another month's file are no delivery. */
public final class DeliveredMonths {
    private final NavigableMap<YearMonth, Set<String>> senders = new TreeMap<>();
    private final boolean needsEachMonth;

    /** Some rows of one file. */
    public record Rows(String file, String sender, YearMonth month, long count) {}

    /** Takes all dated rows of the files. */
    public DeliveredMonths(TotalRules rules, List<Rows> rows) {
        this.needsEachMonth = !rules.isSnapshots();
        for (List<Rows> file :
                rows.stream().collect(Collectors.groupingBy(Rows::file)).values()) {
            Map<YearMonth, Long> months = file.stream().collect(Collectors.toMap(Rows::month, Rows::count, Long::sum));
            long largest = Collections.max(months.values());
            months.forEach((month, count) -> {
                if (rules.delivers(count, largest)) {
                    senders.computeIfAbsent(month, any -> new HashSet<>())
                            .add(file.get(0).sender());
                }
            });
        }
    }

    /** Those who have each of some months that anyone has; of snapshots, any of them. */
    public Set<String> senders(YearMonth first, YearMonth last) {
        Collection<Set<String>> months = senders.subMap(first, true, last, true).values();
        return months.stream()
                .flatMap(Set::stream)
                .filter(sender -> !needsEachMonth || months.stream().allMatch(month -> month.contains(sender)))
                .collect(Collectors.toSet());
    }
}
