package io.landfall.totals.changes;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One page of the changes that mean something to people, the newest first.
 *
 * @param older what to give as {@code before} for the next page; empty on the last one
 */
public record ChangeList(List<ListedChange> changes, Optional<Long> older) {
    /** Each change is one request, so a page ends early rather than search for long. */
    private static final int MAX_HIDDEN = 500;

    public ChangeList {
        changes = List.copyOf(changes);
    }

    /**
     * Reads the changes below a number.
     *
     * @param before at most one more than the number of the state
     */
    public static ChangeList read(History history, Senders senders, long before, int limit) throws IOException {
        List<ListedChange> listed = new ArrayList<>();
        long number = before;
        while (number > 1 && listed.size() < limit && before - number - listed.size() < MAX_HIDDEN) {
            number--;
            history.change(number)
                    .flatMap(change -> ListedChange.of(change, senders))
                    .ifPresent(listed::add);
        }
        return new ChangeList(listed, number > 1 ? Optional.of(number) : Optional.empty());
    }

    /** What to show in place of a page without changes. */
    public static Message whyEmpty(DatasetState state) {
        return state.number() == 0 && !state.versions().isEmpty()
                ? Message.of("history.not-begun")
                : Message.of("history.none");
    }
}
