package io.landfall.totals.report;

import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.layout.FileRef;
import java.util.Optional;

/** The commands that ask for the reports of {@code onChange}, and of closed periods. */
public final class PeriodCommands {
    /** Begins their ids. The bot asks for their revisions, too, so that a backlog does not revise each of its periods. */
    public static final String PREFIX = ReportReady.AUTOMATIC + "period-";

    /** Follows the period in the id of a report that closing or an acceptance asks for. These have revisions of their own. */
    public static final String CLOSED = "closed";

    private PeriodCommands() {}

    /** Begins the ids for one report of a dataset: a saved form with an occasion of its own, or else the standard report. */
    public static String prefix(String dataset, Optional<String> form) {
        return PREFIX + FileRef.idOf(dataset, form.orElse("")).substring(0, 8);
    }

    /** What the ids of the {@code onChange} reports of one dataset, form and period share; empty for other commands. */
    public static Optional<String> openPeriod(Optional<String> commandId) {
        return commandId
                .filter(id -> id.startsWith(PREFIX) && !isOfClosedPeriod(commandId))
                .map(id -> id.substring(0, id.lastIndexOf('-')));
    }

    /** Whether a command asks for a draft of an open period. Its revision only orders the drafts, and is not shown to people. */
    public static boolean isDraft(Optional<String> commandId) {
        return openPeriod(commandId).isPresent();
    }

    public static boolean isOfClosedPeriod(Optional<String> commandId) {
        return commandId
                .filter(id -> id.startsWith(PREFIX) && id.contains("-" + CLOSED))
                .isPresent();
    }
}
