package io.landfall.history.check;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import io.landfall.history.decision.Links;
import io.landfall.rows.series.RelationRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the checks "nothing twice" and "the folder agrees" from a dataset's state, without reading rows. A check fails only at the
 * version that has the doubt, so that file is amber and has the answers. At the other file of the pair it is not checked.
 */
public final class DatasetChecks {
    private static final int MAX_NAMES = 3;

    /** These doubts are not about two versions that count side by side. */
    private static final Set<Topic> OTHER_TOPICS =
            Set.of(Topic.FOREIGN, Topic.LATE, Topic.UNCOMPARED, Topic.CORRECTED, Topic.CARRYING, Topic.CLOSED);

    private final DatasetState state;
    private final RelationRules rules;

    public DatasetChecks(DatasetState state, DatasetContract contract) {
        this.state = state;
        this.rules = new RelationRules(contract);
    }

    /** All checks of a version that counts, given the checks and notes of its ledger entry. */
    public CheckList of(Version version, List<Check> stored, List<Message> notes) {
        List<Check> all = new ArrayList<>(stored);
        List<Version> rivals = rivals(version);
        all.add(nothingTwice(version, rivals, notes));
        if (!version.stored().file().wasCollected()) {
            all.add(folderAgrees(version, rivals));
        }
        if (stored.isEmpty()) { // an earlier release may have stored it, which noticed less
            all.replaceAll(check -> check.state() == State.HOLDS ? new Check(check.kind(), State.NOT_CHECKED) : check);
        }
        return new CheckList(all);
    }

    /** The versions that count beside one, and that its doubt is about. */
    private List<Version> rivals(Version version) {
        return version.decision().doubt().stream()
                .filter(doubt -> state.counts(version) && !OTHER_TOPICS.contains(doubt.topic()))
                .flatMap(doubt -> doubt.others().stream())
                .filter(id -> !id.equals(version.id()))
                .flatMap(id -> state.version(id).stream())
                .filter(state::counts)
                .toList();
    }

    private Check nothingTwice(Version version, List<Version> rivals, List<Message> notes) {
        Kind kind = Kind.NOTHING_TWICE;
        if (!rivals.isEmpty()) {
            return new Check(kind, State.FAILS, Message.of("check.beside").with("files", names(rivals)));
        }
        FileRef file = version.stored().file();
        if (!rules.contract().looksForConflicts() || !(rules.asksAboutRepeats(file) || rules.displacesByKey(file))) {
            return Recording.of(rules.contract()).isPresent()
                    ? new Check(kind, State.NOT_APPLICABLE)
                    : new Check(kind, State.NOT_CHECKED, Message.of("check.uncompared"));
        }
        List<Version> doubting = state.doubted().stream()
                .filter(other -> other.decision().doubt().stream().anyMatch(doubt -> leavesOpen(other, doubt, version)))
                .toList();
        if (!doubting.isEmpty()) {
            return new Check(kind, State.NOT_CHECKED, Message.of("check.open").with("files", names(doubting)));
        }
        if (notes.stream().anyMatch(note -> note.code().equals("search.sampled"))) {
            return new Check(kind, State.NOT_CHECKED, Message.of("check.sample"));
        }
        if (notes.stream().anyMatch(note -> note.code().equals("search.limited"))) {
            return new Check(kind, State.NOT_CHECKED, Message.of("check.limited"));
        }
        List<Version> kept = version.decision().links().stream()
                .filter(link -> link.answer() == Doubt.Answer.ADD)
                .flatMap(link -> state.version(link.line()).stream())
                .toList();
        return new Check(
                kind,
                State.HOLDS,
                kept.isEmpty() ? Message.NONE : Message.of("check.kept").with("files", names(kept)));
    }

    /** Whether the doubt of an accepted version leaves open if the rows of a version count once. */
    private boolean leavesOpen(Version doubted, Doubt doubt, Version version) {
        boolean isAbout = doubt.others().contains(version.id());
        return doubt.topic() == Topic.UNCOMPARED
                ? isAbout || doubted.id().equals(version.id())
                : isAbout && rivals(doubted).contains(version);
    }

    private Check folderAgrees(Version version, List<Version> rivals) {
        Kind kind = Kind.FOLDER_AGREES;
        List<Version> former =
                rivals.stream().filter(other -> !isInFolder(other)).toList();
        if (!former.isEmpty()) {
            return new Check(
                    kind, State.FAILS, Message.of("check.folder.former").with("files", names(former)));
        }
        if (isInFolder(version)) {
            return new Check(
                    kind,
                    State.HOLDS,
                    state.ended(version.id()).isEmpty() ? Message.NONE : Message.of("check.folder.displaced"));
        }
        Optional<Place> place = state.place(version.path()).filter(known -> !known.gone());
        if (place.isEmpty()) {
            // In the state, a move looks like an equal list of another month.
            List<Version> twins = state.versionsWith(version.stored().sha256()).stream()
                    .filter(other -> state.counts(other) && isInFolder(other))
                    .filter(other -> Links.between(version, other).isEmpty())
                    .toList();
            return twins.isEmpty()
                    ? new Check(kind, State.HOLDS, Message.of("check.folder.gone"))
                    : new Check(
                            kind,
                            State.NOT_CHECKED,
                            Message.of("check.folder.twin").with("files", names(twins)));
        }
        return place.filter(known -> known.outcome() == Place.Outcome.READ)
                .flatMap(known -> state.version(known.version()))
                .filter(now -> now.decision().doubt().isEmpty())
                .map(now -> new Check(
                        kind,
                        State.HOLDS,
                        now.status() == Decision.Status.LEFT_OUT
                                ? Message.of("check.folder.left-out")
                                : Message.of("check.folder.earlier")))
                .orElseGet(() -> new Check(kind, State.NOT_CHECKED, Message.of("check.folder.undecided")));
    }

    private boolean isInFolder(Version version) {
        return state.placesOf(version.id()).stream()
                .anyMatch(place -> !place.gone() && !place.outcome().isUnread());
    }

    private static Message names(List<Version> versions) {
        return Phrases.first(versions.stream().map(Version::name).distinct().toList(), MAX_NAMES);
    }
}
