package io.landfall.bot.report;

import io.landfall.contract.command.Request;
import java.util.List;
import java.util.Optional;

/**
 * Whether a report is current.
 *
 * @param changes of its files since it was made
 * @param again the command that makes it again
 * @param successor the newest report that was made in its place
 */
public record Standing(Reports.Made made, List<Change> changes, Request again, Optional<Reports.Made> successor) {
    /** What happened to a file. */
    public enum Kind {
        CHANGED,
        REPLACED,
        WITHDRAWN,
        ARRIVED
    }

    /** A file by its newest generation, and the name of the file that replaced it, if one did. */
    public record Change(Kind kind, String key, String name, String replacedBy) {}

    public boolean isOutdated() {
        return !changes.isEmpty() || successor.isPresent();
    }

    /** The address of its page. */
    public String address() {
        return "/reports/" + made.report().reportId() + "/changes";
    }
}
