package io.landfall.bot.report;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.totals.report.Outdating;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a report is current.
 *
 * @param changes of its files since it was made
 * @param again the command that makes it again
 * @param successor the newest report that was made in its place
 * @param copy the command that makes it again with the same figures, if its change is known
 */
public record Standing(
        Reports.Made made,
        List<Outdating.Cause> changes,
        Request again,
        Optional<Reports.Made> successor,
        Optional<Request> copy) {
    /** Whether it was asked for as of an earlier change. Nothing outdates such a report. */
    public boolean isCopy() {
        return again.find(Argument.CHANGE).isPresent();
    }

    /** Its changes, with only the last of those that read the same. */
    public List<Outdating.Cause> distinctChanges() {
        Map<List<?>, Outdating.Cause> last = new LinkedHashMap<>();
        changes.forEach(change -> last.put(List.of(change.kind(), change.name(), change.replacedBy()), change));
        return List.copyOf(last.values());
    }

    public boolean isOutdated() {
        return !changes.isEmpty() || successor.isPresent();
    }

    public String address() {
        return "/reports/" + made.report().reportId() + "/changes";
    }
}
