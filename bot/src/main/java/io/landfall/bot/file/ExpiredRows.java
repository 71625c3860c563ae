package io.landfall.bot.file;

import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.web.PageChanges;
import io.landfall.contract.event.EventData;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows up to when the janitor has removed the rows of each dataset. The job has no event for it. */
public final class ExpiredRows {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiredRows.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Datasets datasets;
    private final Ledger ledger;
    private final PageChanges pages;

    /** Takes its parts. */
    public ExpiredRows(Datasets datasets, LedgerFiles hdfs, PageChanges pages) {
        this.datasets = datasets;
        this.ledger = new Ledger(hdfs);
        this.pages = pages;
    }

    /** Returns when to do it again. */
    public Duration check() {
        try {
            for (EventData.Dataset each : datasets.all()) {
                if (datasets.keepsRowsSince(each.dataset(), ledger.keptSince(each.dataset()))) {
                    pages.touch();
                }
            }
        } catch (IOException e) {
            LOG.warn("expired rows are not known; trying again in {} s: {}", INTERVAL.toSeconds(), e.toString());
        }
        return INTERVAL;
    }
}
