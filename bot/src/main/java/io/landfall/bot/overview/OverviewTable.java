package io.landfall.bot.overview;

import io.landfall.bot.schedule.DeliveryGrid;
import io.landfall.bot.text.Texts;
import io.landfall.bot.totals.SenderTotals;
import io.landfall.contract.dataset.DatasetContract;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Some periods of a dataset's totals, as a page shows them.
 *
 * @param column the one that is added up
 * @param skipped how many newer periods there are
 */
public record OverviewTable(
        DatasetContract contract, SenderTotals totals, DeliveryGrid grid, Optional<String> column, int skipped) {

    private static final int MAX_PERIODS = 5;

    /** The periods that are shown, the newest first. */
    public List<LocalDate> periods() {
        return grid.periods().stream().skip(skipped).limit(MAX_PERIODS).toList();
    }

    /** The contract's senders, then others that files have; an empty name stands for files without one. */
    public List<String> senders() {
        List<String> named = contract.senders().names();
        return named.isEmpty()
                ? named
                : Stream.concat(
                                named.stream(),
                                totals.bySender().keySet().stream().sorted(Comparator.reverseOrder()))
                        .distinct()
                        .toList();
    }

    /** The expected senders with some status in a period. */
    public List<String> senders(LocalDate period, DeliveryGrid.Status... statuses) {
        return contract.senders().expected().stream()
                .filter(sender -> List.of(statuses).contains(grid.status(sender, period)))
                .toList();
    }

    /** The address of the older periods, if there are any. */
    public Optional<String> older() {
        return grid.periods().size() > skipped + MAX_PERIODS
                ? Optional.of(address(skipped + MAX_PERIODS))
                : Optional.empty();
    }

    /** The address of the newer periods, if there are any. */
    public Optional<String> newer() {
        return skipped > 0 ? Optional.of(address(Math.max(0, skipped - MAX_PERIODS))) : Optional.empty();
    }

    private String address(int from) {
        return "/datasets/" + contract.dataset() + "/overview?from=" + from + "&total=" + column.orElse("");
    }

    /** What people call a period. */
    public String title(LocalDate period, Texts texts) {
        return period.equals(SenderTotals.UNDATED) ? texts.get("overview.undated") : grid.title(period, texts);
    }

    /** What is added up. */
    public String measure(Texts texts) {
        return column.filter(any -> totals.hasSums()).map(contract::titleOf).orElse(texts.get("overview.row-count"));
    }

    /** Writes sums exactly, all with the same number of decimals; numbers of rows if there are no sums. */
    public Function<SenderTotals.Sum, String> figures(Texts texts) {
        int scale = totals.all().total().scale();
        return sum -> totals.hasSums() ? texts.number(sum.total().setScale(scale)) : texts.number(sum.rows());
    }
}
