package io.landfall.bot.state.totals;

import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.totals.remark.Remark;
import io.landfall.totals.remark.TotalRemarks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The remarks on the totals of one column by sender and period. Each is found once, since that goes over all files. */
public final class SenderRemarks {

    private final TotalRemarks all;
    private final List<String> columns;
    private final Map<String, TotalRemarks> bySender = new ConcurrentHashMap<>();
    private final Map<Map.Entry<Optional<String>, Days>, List<Message>> found = new ConcurrentHashMap<>();

    SenderRemarks(TotalRemarks all, Optional<String> column) {
        this.all = all;
        this.columns = all.rules().columnsOf(column.stream().toList());
    }

    /** On the total of all senders and periods. */
    public List<Message> all() {
        return find(Optional.empty(), Days.ALL);
    }

    /** On the total of a sender, or of all, in some days. */
    public List<Message> on(Optional<String> sender, Days days) {
        // Only these may have a remark in some days, and none in all.
        boolean hasDatedTotals = all.rules().isSnapshots()
                || (sender.isEmpty() && all.rules().form().isPresent());
        return all().isEmpty() && !hasDatedTotals ? List.of() : find(sender, days);
    }

    private List<Message> find(Optional<String> sender, Days days) {
        return found.computeIfAbsent(
                Map.entry(sender, days),
                any ->
                        sender
                                .map(name -> bySender.computeIfAbsent(name, all::ofSender))
                                .orElse(all)
                                .on(days, columns)
                                .stream()
                                .map(Remark::text)
                                .toList());
    }
}
