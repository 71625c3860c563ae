package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Releases up to 1.1 overwrote by name and by delivery without comparing rows. An instance does those comparisons for one upgrade:
 * it doubts the lost rows, and records which versions are edits of each other.
 */
final class ReleasedOverwrites {
    /** A name may have been overwritten daily for years. Versions further back are compared only if they have something in common. */
    private static final int ALWAYS_COMPARED = 3;

    private static final Set<Status> ONCE_ACCEPTED =
            Set.of(Status.ACCEPTED, Status.EDITED, Status.OVERWRITTEN, Status.REPLACED);

    private final RelationRules rules;
    private final VersionRows rows;
    private final Succession succession;
    private final Pending pending;
    /** By the ids of the later and the earlier version. */
    private final Map<List<String>, Boolean> knownEdits = new HashMap<>();
    /** For versions of the path that is being searched: the ids of the smaller ones that resemble each. */
    private final Map<String, Set<String>> resembling = new HashMap<>();

    ReleasedOverwrites(RelationRules rules, VersionRows rows, Succession succession, Pending pending) {
        this.rules = rules;
        this.rows = rows;
        this.succession = succession;
        this.pending = pending;
    }

    void compare() throws IOException {
        Set<String> paths = new LinkedHashSet<>();
        for (Version ended : pending.all(version ->
                version.status() == Status.EDITED || (version.status() == Status.REPLACED && rules.hasDeliveries()))) {
            Optional<Version> counting = Interventions.inPlaceOf(pending, ended);
            if (counting.isPresent()) {
                paths.add(ended.path());
                doubtLoss(ended, counting.get().id());
            }
        }
        for (String path : paths) {
            findEdits(path);
        }
    }

    private void doubtLoss(Version ended, String counting) throws IOException {
        Optional<Finding> loss = loss(ended);
        if (loss.isPresent()) {
            Status status = ended.status() == Status.EDITED ? Status.OVERWRITTEN : Status.REPLACED;
            pending.put(ended.with(ended.decision().to(status, counting)));
            Doubts.markAmber(pending, counting, List.of(loss.get()));
        }
    }

    /** What its first comparable successor lacks of a version. A damaged edit would look like other rows under a known name. */
    private Optional<Finding> loss(Version ended) throws IOException {
        Version next = ended;
        while (next.status() != Status.ACCEPTED) {
            next = pending.get(next.decision().successor());
            Succession.Relation relation = succession.relate(next, ended);
            knownEdits.put(List.of(next.id(), ended.id()), relation.isEdit());
            if (!next.mayShareTime(ended) || !(rows.isDamaged(next) || rows.isDamaged(ended))) {
                return relation.loss();
            }
            if (rows.isDamaged(ended)) {
                break;
            }
        }
        return Optional.empty();
    }

    private void findEdits(String path) throws IOException {
        resembling.clear();
        List<Version> earlier = new ArrayList<>();
        for (Version version : pending.at(path).stream().sorted(Version.BY_TURN).toList()) {
            if (ONCE_ACCEPTED.contains(version.status())) {
                List<Version> candidates = succession.editable(pending, version, earlier);
                int near = Math.min(ALWAYS_COMPARED, candidates.size());
                Optional<Version> edited = firstEdited(version, candidates.subList(0, near));
                if (edited.isEmpty() && near < candidates.size()) {
                    edited = firstEdited(version, related(version, candidates.subList(near, candidates.size())));
                }
                edited.ifPresent(before -> Succession.join(pending, version, before));
                earlier.add(pending.get(version.id()));
            }
        }
    }

    private Optional<Version> firstEdited(Version version, List<Version> candidates) throws IOException {
        for (Version before : candidates) {
            Boolean known = knownEdits.get(List.of(version.id(), before.id()));
            if (known == null ? succession.relate(version, before).isEdit() : known) {
                return Optional.of(before);
            }
        }
        return Optional.empty();
    }

    private List<Version> related(Version version, List<Version> candidates) throws IOException {
        boolean hasKey = !rules.key().isEmpty();
        List<String> sharing = hasKey ? sharingKeys(version, candidates) : List.of();
        List<Version> related = new ArrayList<>();
        for (Version other : candidates) {
            if (succession.isEditAnyway(version, other)
                    || (hasKey ? sharing.contains(other.id()) : resemble(version, other))) {
                related.add(other);
            }
        }
        return related;
    }

    private boolean resemble(Version larger, Version smaller) throws IOException {
        if (larger.stored().rows() < smaller.stored().rows()) {
            return resemble(/* larger= */ smaller, /* smaller= */ larger);
        }
        Set<String> ids = resembling.get(larger.id());
        if (ids == null) {
            List<Version> all = pending.at(larger.path()).stream()
                    .filter(other -> ONCE_ACCEPTED.contains(other.status())
                            && other.stored().rows() <= larger.stored().rows()
                            && !other.id().equals(larger.id())
                            && larger.mayShareTime(other)
                            && !rules.areOfTwoDates(larger, other))
                    .toList();
            ids = rows.resembling(larger, all).stream().map(Version::id).collect(Collectors.toSet());
            resembling.put(larger.id(), ids);
        }
        return ids.contains(smaller.id());
    }

    /** The ids of the few that share the largest part of their keys with a version. */
    private List<String> sharingKeys(Version version, List<Version> candidates) throws IOException {
        Map<String, Version> byId = new HashMap<>();
        candidates.forEach(each -> byId.put(each.id(), each));
        return rows.find(version, rules.pairsBy(), id -> Optional.ofNullable(byId.get(id)), Integer.MAX_VALUE).stream()
                .sorted(Comparator.comparingDouble(shared -> -part(version, shared)))
                .limit(ALWAYS_COMPARED)
                .map(VersionRows.Shared::other)
                .toList();
    }

    private double part(Version version, VersionRows.Shared shared) {
        long fewer = Math.min(
                version.stored().rows(), pending.get(shared.other()).stored().rows());
        return (double) shared.theirs().size() / fewer;
    }
}
