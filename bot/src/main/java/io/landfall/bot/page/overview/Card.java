package io.landfall.bot.page.overview;

import io.landfall.bot.report.Standing;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.totals.KeptTotals;
import java.util.Comparator;
import java.util.Optional;

/**
 * A dataset on the home page.
 *
 * @param totals empty for a dataset whose rows are not added up
 * @param hasRuns whether its files are recordings
 * @param files how many it has
 */
public record Card(
        CardKind kind,
        Needs needs,
        Optional<KeptTotals.Known> totals,
        boolean hasRuns,
        boolean isPaused,
        int files,
        Optional<FileView> lastFile,
        Optional<Standing> lastReport) {

    static final Comparator<Card> ORDER =
            Comparator.comparing(Card::kind).thenComparing(card -> card.needs().title(), String.CASE_INSENSITIVE_ORDER);

    /** Whether senders may be late without being listed. */
    public boolean isUncertain() {
        return totals.isPresent() && needs.table().isEmpty() && !needs.senders().isEmpty();
    }
}
