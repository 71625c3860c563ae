package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.HistoryModel.Content;
import io.landfall.history.decision.HistoryModel.Kind;
import io.landfall.history.decision.HistoryModel.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares a dataset that has followed its folder with a fresh one that gets the folder as it is, as {@code combine --yes} does. */
final class FolderAgreement {
    private static final Set<Change.Kind> OF_PEOPLE =
            Set.of(Change.Kind.ANSWER, Change.Kind.UNDO, Change.Kind.RESTORATION, Change.Kind.WITHDRAWAL);

    private final Kind kind;
    private final PlayedDataset living;

    /** The ids of the versions that a person has decided about. */
    private final Set<String> decided = new HashSet<>();

    FolderAgreement(Kind kind, PlayedDataset living) {
        this.kind = kind;
        this.living = living;
        living.changes.stream()
                .filter(change -> OF_PEOPLE.contains(change.cause().kind()))
                .forEach(change -> change.versions().forEach(version -> decided.add(version.id())));
    }

    /**
     * No earlier content of a document counts beside the one in the folder.
     *
     * @param overruled the documents about which the owner did something that was not recommended
     */
    void assertNoVersionCountsBesideItsSuccessor(Set<Integer> overruled) {
        for (Version old : living.state.counting()) {
            Content content = living.content(old.id());
            if (isInFolder(old) || overruled.contains(content.document())) {
                continue;
            }
            for (Version next : living.state.counting()) {
                if (isInFolder(next)
                        && living.content(next.id()).document() == content.document()
                        && ids(living.counting(next)).stream().anyMatch(ids(living.counting(old))::contains)) {
                    assertThat(isDoubted(old) || isDoubted(next))
                            .as("%s counts beside its successor %s", old.name(), next.name())
                            .isTrue();
                }
            }
        }
    }

    /** Each row that counts in only one of the two datasets has a reason at a version that has the row. */
    void assertAgreesWith(PlayedDataset fresh, Map<String, Content> folder) throws Exception {
        for (Map.Entry<String, Content> file : folder.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getValue().modified()))
                .toList()) {
            fresh.put(file.getKey(), file.getValue(), file.getValue().modified());
        }
        List<Content> explaining = living.state.versions().stream()
                .filter(this::namesReason)
                .map(version -> living.content(version.id()))
                .toList();
        // A file that one dataset has left out may raise a question about another file in the other dataset.
        Set<Integer> explained = explaining.stream().map(Content::document).collect(Collectors.toSet());
        List<Content> open = new ArrayList<>();
        for (Version asked : fresh.state.doubted()) {
            if (asked.decision().doubt().orElseThrow().others().stream()
                    .anyMatch(other -> explained.contains(fresh.content(other).document()))) {
                open.add(fresh.content(asked.id()));
            }
        }
        takeRecommendations(fresh);
        List<Row> surplus = living.counting();
        List<Row> differing = new ArrayList<>(fresh.counting());
        differing.removeIf(surplus::remove);
        // Where such a file counts only in the living dataset, the fresh one still has the rows that it replaces.
        Set<Integer> replaced = ids(surplus.stream()
                .filter(row -> open.stream().anyMatch(content -> content.rows().contains(row)))
                .toList());
        differing.removeIf(row -> kind == Kind.CUMULATIVE && replaced.contains(row.id()));
        differing.addAll(surplus);
        // What the folder alone leaves open, the history may know.
        fresh.state.doubted().forEach(version -> open.add(fresh.content(version.id())));
        differing.removeIf(row -> explaining.stream().anyMatch(content -> concerns(content, row))
                || open.stream().anyMatch(content -> content.rows().contains(row)));
        assertThat(differing)
                .as("rows that differ from the folder without a reason")
                .isEmpty();
    }

    private static void takeRecommendations(PlayedDataset fresh) throws Exception {
        for (int round = 0; round < 100; round++) {
            Optional<Version> next = fresh.state.doubted().stream()
                    .filter(version -> !version.decision().doubt().orElseThrow().recommendsNone())
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            Doubt doubt = next.get().decision().doubt().orElseThrow();
            fresh.commit(
                    Change.Kind.ANSWER,
                    new Step.Reply(next.get().id(), doubt.question().id(), doubt.recommended()));
        }
    }

    /** Where files replace each other by time, a version also decides about the other rows of its days. */
    private boolean concerns(Content content, Row row) {
        boolean byTime = kind == Kind.COMPLETE || kind == Kind.CUMULATIVE || kind == Kind.DELIVERY;
        return ids(content.rows()).contains(row.id())
                || (byTime && content.first() <= row.day() && row.day() <= content.last());
    }

    private boolean namesReason(Version version) {
        if (isDoubted(version) || !version.stored().corrections().isEmpty()) {
            return true;
        }
        if (isInFolder(version)) {
            return version.status() == Status.ACCEPTED ? isAnswered(version) : isEndedByDecision(version);
        }
        return version.status() == Status.ACCEPTED && (isGone(version) || keepsEarlierContent(version));
    }

    private boolean isAnswered(Version version) {
        return decided.contains(version.id())
                || !version.decision().links().isEmpty()
                || living.state.mayBeLinked(version.decision().line());
    }

    /** A later file of its delivery may have replaced it. */
    private boolean isEndedByDecision(Version version) {
        return decided.contains(version.id()) || (kind == Kind.DELIVERY && version.status() == Status.REPLACED);
    }

    /** An overwritten version counts on in a series of exports, after an answer about its name, or until the new content counts. */
    private boolean keepsEarlierContent(Version version) {
        boolean hasExports = kind == Kind.BY_KEY || kind == Kind.COMPLETE || kind == Kind.SNAPSHOTS;
        return hasExports
                || living.state.versionsAt(version.path()).stream()
                        .anyMatch(other -> isAnswered(other) || isDoubted(other));
    }

    private boolean isDoubted(Version version) {
        return version.decision().doubt().isPresent();
    }

    private boolean isInFolder(Version version) {
        return !living.state.placesOf(version.id()).stream().allMatch(Place::gone);
    }

    private boolean isGone(Version version) {
        return living.state.place(version.path()).filter(Place::gone).isPresent();
    }

    private static Set<Integer> ids(List<Row> rows) {
        return rows.stream().map(Row::id).collect(Collectors.toSet());
    }
}
