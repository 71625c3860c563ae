package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the corrections that would no longer count if a version did. Under a contract without a series, a correction without a
 * reason ends with its version, as in release 1.1.
 */
public final class LostCorrections {
    private static final int MAX_LINES = 5;
    private static final String UNCORRECTED = "cell.doubt.uncorrected";

    private final RelationRules rules;
    private final VersionRows rows;

    LostCorrections(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
    }

    /** One finding for each corrected version that loses a correction in any fork in which the version is accepted. */
    List<Finding> in(Pending pending, Collection<Pending> forks, String id) throws IOException {
        Version version = pending.get(id);
        if (version.stored().file().wasCollected() || !pending.mayHaveCorrected(any -> true)) {
            return List.of();
        }
        Map<String, RowSet> ending = new TreeMap<>();
        for (Pending fork : forks) {
            for (String other : fork.touched()) {
                if (pending.accepted(other)
                        .filter(old -> isCorrected(pending, old, version))
                        .isPresent()) {
                    ending.merge(other, pending.counting(other).minus(fork.counting(other)), RowSet::plus);
                }
            }
        }
        ending.values().removeIf(RowSet::isEmpty);
        if (rules.is(SeriesRules.Kind.OVERLAPPING)) {
            // A row whose key or date was corrected does not end, and its record would count twice.
            pending.all(old -> pending.counts(old) && mayOverlap(old, version) && isCorrected(pending, old, version))
                    .forEach(old -> ending.putIfAbsent(old.id(), RowSet.NONE));
        }
        List<Finding> found = new ArrayList<>();
        for (Map.Entry<String, RowSet> each : ending.entrySet()) {
            Version old = pending.get(each.getKey());
            for (Version corrected : corrected(pending, old)) {
                find(version, corrected, pending.counting(old.id()), each.getValue())
                        .ifPresent(found::add);
            }
        }
        if (!pending.mayHaveCorrected(LostCorrections::isReturned)) {
            return Collections.unmodifiableList(found);
        }
        for (Version old : pending.all(other -> isReturned(other) && mayFollow(other, version))) {
            if (mayOverlap(old, version) ? !isOutdated(pending, forks, old) : isFirstToFollow(pending, old, version)) {
                find(version, old, RowSet.ALL, sentAgain(old, version)).ifPresent(found::add);
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** Its sender mends their own copy, which never had these corrections. */
    private static boolean isReturned(Version old) {
        return old.decision().returned().isPresent()
                && !old.stored().corrections().isEmpty();
    }

    private boolean mayFollow(Version returned, Version version) {
        return version.status() == Decision.Status.WAITING
                && !returned.stored().sha256().equals(version.stored().sha256())
                && returned.sender().equals(version.sender())
                && rules.shareRecords(version, returned);
    }

    /** Whether a later version has taken the place of a returned one, so that its corrections decide. */
    private static boolean isOutdated(Pending pending, Collection<Pending> forks, Version returned) {
        Stream<Version> ending = forks.stream()
                .flatMap(fork -> fork.touched().stream()
                        .flatMap(id -> pending.accepted(id).stream())
                        .filter(old -> !pending.counting(old.id()).equals(fork.counting(old.id()))));
        Stream<Version> returnedToo = pending.at(returned.path()).stream().filter(LostCorrections::isReturned);
        return Stream.concat(ending, returnedToo)
                .anyMatch(other -> mayOverlap(returned, other)
                        && other.stored().sealedAt().isAfter(returned.stored().sealedAt()));
    }

    /** For a version with other dates, which may be what was wrong. Later periods with that name or key are not asked again. */
    private boolean isFirstToFollow(Pending pending, Version returned, Version version) throws IOException {
        Predicate<Version> isLater = other -> other.sender().equals(returned.sender())
                && !other.stored().sha256().equals(returned.stored().sha256())
                && other.stored().sealedAt().isAfter(returned.stored().sealedAt());
        List<Version> since = pending.all(isLater.and(other -> pending.counts(other) || isReturned(other)));
        if (!isLater.test(version)
                || WaitingCorrections.base(pending, version).isPresent()
                || since.stream().anyMatch(other -> other.path().equals(returned.path()))
                || sentAgain(returned, version).isEmpty()) {
            return false;
        }
        for (Version other : since) {
            if (rows.corrected(returned, other).orElse(List.of()).stream()
                    .anyMatch(row -> row.isKept() || !row.imposed().rows().isEmpty())) {
                return false;
            }
        }
        return true;
    }

    /** The rows of a returned version that another stands for. Under another name, it must have one of the corrected records. */
    private RowSet sentAgain(Version returned, Version version) throws IOException {
        boolean isSameFile = returned.path().equals(version.path())
                || rows.corrected(returned, version).orElse(List.of()).stream()
                        .anyMatch(row -> !row.imposed().rows().isEmpty());
        return isSameFile ? RowSet.ALL : RowSet.NONE;
    }

    /** The same for an ordered replacement, which may also bring back an earlier reading of the same bytes. */
    List<Finding> inPlaceOf(Pending pending, Pending trial, Version version, List<Version> ending) throws IOException {
        List<Finding> found = new ArrayList<>(in(pending, List.of(trial), version.id()));
        for (Version old : ending) {
            if (version.stored().sha256().equals(old.stored().sha256())
                    && WaitingCorrections.differ(version, old)
                    && !old.stored().corrections().isEmpty()) {
                find(version, old, pending.counting(old.id()), RowSet.ALL).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Offers to keep the corrections that can be kept. A doubt that no one has seen is left to the job if that can end it. */
    static Doubt offer(Doubt doubt, Version version, List<Finding> findings) {
        List<Doubt.Option> options = new ArrayList<>(doubt.options());
        if (doubt.recommended() != Doubt.Answer.ADD
                && findings.stream().anyMatch(finding -> finding.recommended() == Doubt.Answer.KEEP)) {
            options.add(new Doubt.Option(Doubt.Answer.KEEP, Effect.NONE));
        }
        boolean isCarrying = version.status() == Decision.Status.WAITING
                && (version.decision().doubt().isEmpty() || version.decision().awaitsCorrections())
                && findings.stream().allMatch(finding -> finding.text().code().equals(UNCORRECTED));
        return doubt.with(isCarrying ? Doubt.Topic.CARRYING : doubt.topic(), options);
    }

    static void ask(Pending pending, Version version) {
        Decision decision = version.decision();
        if (decision.awaitsCorrections()) {
            pending.put(version.with(decision.doubting(
                    decision.doubt().map(doubt -> doubt.with(Doubt.Topic.CORRECTED, doubt.options())))));
        }
    }

    private static boolean isCorrected(Pending pending, Version old, Version version) {
        return !old.stored().sha256().equals(version.stored().sha256())
                && !corrected(pending, old).isEmpty();
    }

    /** An accepted version if it has corrections, and the further ones that wait beside it. */
    private static List<Version> corrected(Pending pending, Version old) {
        Version latest = WaitingCorrections.latest(old, pending.at(old.path()));
        return (WaitingCorrections.differ(old, latest) ? Stream.of(old, latest) : Stream.of(old))
                .filter(each -> !each.stored().corrections().isEmpty())
                .toList();
    }

    static boolean mayOverlap(Version old, Version version) {
        return old.sender().equals(version.sender()) && old.mayShareTime(version);
    }

    private Optional<Finding> find(Version version, Version old, RowSet counting, RowSet ending) throws IOException {
        Optional<List<CorrectedRow>> all = rows.corrected(old, version);
        if (all.isEmpty()) {
            return Optional.of(Finding.of(Doubt.Topic.CORRECTED, old, 0, DoubtKind.LOSS, Doubt.Answer.STORE))
                    .filter(any -> !ending.isEmpty() && rules.hasSeries());
        }
        boolean isSource = rules.shareRecords(version, old)
                && !version.stored().sha256().equals(old.stored().sha256());
        boolean mayCarry = isSource && !isApartFromReturned(old, version);
        Predicate<CorrectedRow> isCarried = row -> row.canBeCarried() && mayCarry;
        List<CorrectedRow> lost = all.get().stream()
                .filter(row -> !row.isKept() && rules.keepsCorrection(row) && counting.contains(row.number()))
                .filter(row -> ending.contains(row.number()) || isCarried.test(row))
                .toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        Message lines = Phrases.some(
                lost.stream().limit(MAX_LINES).map(row -> row.place().inWords()).toList(), lost.size());
        boolean canBeKept = isSource
                && (old.status() == Decision.Status.ACCEPTED || isReturned(old))
                && lost.stream().anyMatch(row -> !row.imposed().rows().isEmpty());
        return Optional.of(new Finding(
                Doubt.Topic.CORRECTED,
                old,
                lost.size(),
                DoubtKind.LOSS,
                canBeKept ? Doubt.Answer.KEEP : Doubt.Answer.STORE,
                text(old, lines, lost.stream().allMatch(isCarried))));
    }

    private static Message text(Version old, Message lines, boolean canBeCarried) {
        if (old.status() == Decision.Status.WAITING) {
            return Message.of("cell.doubt.waiting").with("file", old.name()).with("lines", lines);
        }
        return canBeCarried
                ? Message.of("cell.doubt.uncorrected").with("file", old.name()).with("lines", lines)
                : Message.of("cell.doubt.differs").with("file", old.name()).with("lines", lines);
    }

    /** Whether a version has none of the dates of a returned one. It may be the next period, so only a person carries corrections. */
    public static boolean isApartFromReturned(Version old, Version version) {
        return old.decision().returned().isPresent() && !mayOverlap(old, version);
    }
}
