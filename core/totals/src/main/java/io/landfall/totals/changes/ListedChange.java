package io.landfall.totals.changes;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change for people. It names the rows and files of all senders, so it is not for a sender's link.
 *
 * @param summary such as "North, March 2026: 3 rows changed, Amount −4,210.00, by Anna"
 * @param versions the first of those that it is about, as it left them
 * @param moreVersions how many others there are
 * @param contract SHA-256; empty if the change has no undo
 * @param decided what an undo would take back
 */
public record ListedChange(
        long number,
        Change.Cause cause,
        Message summary,
        Message action,
        Effect effect,
        List<Version> versions,
        int moreVersions,
        String contract,
        List<Version> decided) {
    private static final int MAX_VERSIONS = 6;

    /** Empty for bookkeeping, such as a file that was touched or a question that was worded anew. */
    static Optional<ListedChange> of(Change change, Senders senders) {
        Map<String, Version> before =
                change.before().stream().collect(Collectors.toMap(Version::id, Function.identity()));
        List<Version> decided = change.versions().stream()
                .filter(version -> isDecided(before.get(version.id()), version))
                .sorted(Comparator.comparing(version -> version.status() != Decision.Status.ACCEPTED))
                .toList();
        List<Version> renamed = change.versions().stream()
                .filter(version ->
                        !before.getOrDefault(version.id(), version).name().equals(version.name()))
                .toList();
        List<Version> shown = decided;
        Message action = ChangeWords.action(change.cause());
        if (decided.isEmpty() && change.cause().kind() == Change.Kind.ANSWER) {
            shown = change.versions();
        } else if (decided.isEmpty() && !renamed.isEmpty()) {
            shown = renamed;
            action = Message.of("history.renamed")
                    .with(
                            "file",
                            Objects.requireNonNull(before.get(renamed.get(0).id()))
                                    .name());
        }
        if ((shown.isEmpty() || change.cause().kind() == Change.Kind.REVIEW)
                && change.effect().slices().isEmpty()
                && change.closing().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ListedChange(
                change.number(),
                change.cause(),
                ChangeWords.summary(change, shown, senders),
                action,
                change.effect(),
                shown.stream().limit(MAX_VERSIONS).toList(),
                Math.max(0, shown.size() - MAX_VERSIONS),
                change.canBeUndone() ? change.contract() : "",
                change.canBeUndone() ? decided : List.of()));
    }

    private static boolean isDecided(@Nullable Version old, Version now) {
        return old == null
                || !old.decision()
                        .doubting(Optional.empty())
                        .equals(now.decision().doubting(Optional.empty()))
                || !old.stored().contract().equals(now.stored().contract())
                || !old.stored().corrections().equals(now.stored().corrections())
                || !old.sender().equals(now.sender());
    }

    /** Whether to offer an undo: not if later changes must be undone first. The job decides, and may still refuse. */
    public boolean offersUndo(DatasetState state) {
        if (cause.kind() == Change.Kind.CONTRACT) {
            return contract.equals(state.contract());
        }
        return !decided.isEmpty()
                && decided.stream()
                        .allMatch(then -> state.version(then.id())
                                .filter(now -> now.status() == then.status())
                                .filter(now -> cause.kind() != Change.Kind.CORRECTION
                                        || now.stored()
                                                .corrections()
                                                .equals(then.stored().corrections()))
                                .isPresent());
    }
}
