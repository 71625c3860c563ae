package io.landfall.bot.page.overview;

import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.TotalRules;

/** What a card leads with, in the order of the home page. It follows from the contract, so cards stay in place while files arrive. */
public enum CardKind {
    /** A total of all rows, and who has delivered. */
    TOTAL_OF_SENDERS,
    /** The total of one line of a fixed form, and who has delivered. */
    FORM_OF_SENDERS,
    TOTAL,
    /** The last run with its verdict. */
    RUNS,
    /** Only a number of rows. */
    ROWS,
    /** The dataset has no file yet, or its contract can't be read. */
    NOTHING;

    static CardKind of(DatasetContract contract) {
        if (Datasets.hasRuns(contract)) {
            return RUNS;
        }
        TotalRules rules = TotalRules.of(contract);
        if (rules.total().isEmpty() || !KeptTotals.isPublished(contract)) {
            return ROWS;
        }
        if (contract.senders().expected().isEmpty()) {
            return TOTAL;
        }
        return rules.form().isPresent() ? FORM_OF_SENDERS : TOTAL_OF_SENDERS;
    }
}
