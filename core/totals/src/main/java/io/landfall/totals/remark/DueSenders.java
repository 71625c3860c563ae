package io.landfall.totals.remark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.sender.Sender;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Who owes a file for a period. A sender whom titles name joins with a file, so without {@code from} they are due from their
 * first delivery, or until they have one from the newest period. Other senders were listed by a person, and are due from the start.
 */
public final class DueSenders {
    private record Due(LocalDate first, LocalDate last) {}

    private final Map<String, Due> byName = new LinkedHashMap<>();

    /** Takes the names of those who have delivered, by the first days of the periods. */
    public DueSenders(DatasetContract contract, Map<LocalDate, Set<String>> delivered) {
        Map<String, LocalDate> firsts = new HashMap<>();
        delivered.forEach((period, names) ->
                names.forEach(name -> firsts.merge(name, period, (one, other) -> one.isBefore(other) ? one : other)));
        LocalDate newest =
                delivered.keySet().stream().max(Comparator.naturalOrder()).orElse(LocalDate.MIN);
        for (Sender sender : contract.senders().all()) {
            if (sender.expected()) {
                LocalDate first = contract.reading()
                                .fromTitle()
                                .containsKey(
                                        sender.mark().map(Sender.Mark::column).orElse(""))
                        ? firsts.getOrDefault(sender.name(), newest)
                        : LocalDate.MIN;
                byName.put(
                        sender.name(),
                        new Due(sender.from().orElse(first), sender.until().orElse(LocalDate.MAX)));
            }
        }
    }

    /** Whether a sender owes a file for the period with these first and last days. */
    public boolean isDue(String sender, LocalDate from, LocalDate to) {
        return Optional.ofNullable(byName.get(sender))
                .filter(due -> !due.first().isAfter(to) && !due.last().isBefore(from))
                .isPresent();
    }

    /** All who do, in the order of the contract. */
    public List<String> in(LocalDate from, LocalDate to) {
        return byName.keySet().stream()
                .filter(sender -> isDue(sender, from, to))
                .toList();
    }
}
