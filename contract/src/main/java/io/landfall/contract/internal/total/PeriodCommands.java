package io.landfall.contract.internal.total;

import io.landfall.contract.event.EventData.ReportReady;

/** The commands that ask for the reports of {@code onChange}. */
public final class PeriodCommands {
    /** Begins their ids. The bot asks for their revisions, too, so that a backlog does not revise each of its periods. */
    public static final String PREFIX = ReportReady.AUTOMATIC + "period-";

    private PeriodCommands() {}
}
