package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Snapshots;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.comparison.Comparing;
import io.landfall.job.ledger.log.Amendment;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what lost changes did to paths that have changed again since. Decided now, their entries would undo what came later. So the
 * history is folded once more, with each entry decided in the place of its change.
 */
final class LostChanges {
    private final Hdfs hdfs;
    private final String dataset;
    private final DatasetState state;
    private final DatasetState replayed;
    private final Comparing under;

    LostChanges(Hdfs hdfs, String dataset, DatasetState state, Comparing comparing) throws IOException {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.state = state;
        this.replayed = Snapshots.newest(hdfs, dataset); // it has what was lost before it
        this.under = Comparing.under(comparing.contract(), hdfs, replayed);
    }

    /**
     * The versions that the state lacks or has otherwise.
     *
     * @param lost the numbers of the lost changes
     * @param entries the ledger, the earliest first
     */
    List<Version> versions(Set<Long> lost, List<LedgerEntry> entries, Change.Cause cause) throws IOException {
        History history = new History(hdfs, dataset);
        List<Change> changes = new ArrayList<>();
        for (long number = replayed.number() + 1; number <= state.number(); number++) {
            Optional<Change> change = history.change(number);
            if (change.isEmpty()) {
                throw hdfs.notFound(HistoryLayout.change(dataset, number));
            }
            changes.add(change.get());
        }
        LastingAnswers answers = LastingAnswers.read(hdfs, dataset);
        boolean isTorn = false;
        for (int at = 0; at < changes.size(); at++) {
            Change change = changes.get(at);
            if (lost.contains(change.number())) {
                isTorn = true;
                List<Change> following = changes.subList(at + 1, changes.size()).stream()
                        .takeWhile(next -> !lost.contains(next.number()))
                        .toList();
                for (LedgerEntry entry : hiddenBy(following, entries)) {
                    apply(under.change(replayed, cause, new UnitSteps(hdfs, under, replayed).again(entry, answers)));
                }
            } else {
                if (isTorn) {
                    change.before().forEach(version -> endPredecessor(version, cause));
                }
                apply(change);
            }
        }
        return replayed.versions().stream()
                .filter(version -> !state.version(version.id()).equals(Optional.of(version)))
                .toList();
    }

    /** The entries that these changes pass over. */
    private List<LedgerEntry> hiddenBy(List<Change> changes, List<LedgerEntry> entries) {
        Set<String> units = new HashSet<>();
        Map<String, Integer> generations = new HashMap<>();
        for (Change change : changes) {
            if (change.cause().kind() != Change.Kind.RECOVERY) {
                units.addAll(change.units());
                change.places()
                        .forEach(place -> generations.merge(
                                place.file().fileId(), place.file().generation(), Math::max));
            }
        }
        return entries.stream()
                .filter(entry -> !replayed.hasSeen(entry.file())
                        && !units.contains(entry.unit())
                        && entry.file().generation()
                                <= generations.getOrDefault(entry.file().fileId(), 0))
                .toList();
    }

    /** Of a version that has lost its entry too, a later change still shows that it was accepted, and so what it had ended. */
    private void endPredecessor(Version version, Change.Cause cause) {
        if (version.status() != Status.ACCEPTED
                || replayed.version(version.id()).isPresent()) {
            return;
        }
        List<Version> accepted = replayed.versionsAt(version.path()).stream()
                .filter(old -> old.status() == Status.ACCEPTED)
                .toList();
        boolean overwrites = under.contract().series().isEmpty()
                && accepted.size() == 1
                && version.decision().links().isEmpty();
        List<Version> ended = new ArrayList<>();
        for (Version old : accepted) {
            boolean isEdited = old.decision().line().equals(version.decision().line());
            if (isEdited || overwrites) {
                ended.add(old.with(old.decision().to(isEdited ? Status.EDITED : Status.OVERWRITTEN, version.id())));
            }
        }
        apply(new Change(
                replayed.number(),
                cause,
                replayed.contract(),
                List.of(),
                ended,
                List.of(),
                List.of(),
                List.of(),
                Effect.NONE));
    }

    private void apply(Change change) {
        replayed.apply(change);
        under.rows().know(change.versions());
    }

    /** Alters the state; see {@link Amendment}. The ended rows are still to be found anew. */
    static Change change(DatasetState state, List<Version> versions, Comparing under, Change.Cause cause)
            throws IOException {
        List<Effect.Slice> slices = new ArrayList<>();
        for (Version version : versions) {
            long gained = state.rows(version)
                    - state.version(version.id()).map(state::rows).orElse(0L);
            if (gained != 0) {
                slices.add(LostUnits.slice(version, Math.max(gained, 0), Math.max(-gained, 0)));
            }
        }
        Amendment amendment = new Amendment(state);
        amendment.put(versions, List.of());
        return amendment.change(under, cause, List.of(), slices);
    }
}
