package io.landfall.history.decision;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which rows count: a state and some {@link Step}s give a change. It writes nothing, so a preview is an uncommitted change.
 * {@link Sightings} follows the folder, {@link Admission} judges each new version, and {@link Interventions} carries out commands.
 */
public final class Decide {
    private final RelationRules rules;
    private final VersionRows rows;
    private final Displacement displacement;
    private final Succession succession;
    private final Admission admission;
    private final Sightings sightings;
    private final Interventions interventions;
    private final Effects effects;
    private final ClosedRows closed;

    public Decide(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
        this.displacement = new Displacement(rules, rows);
        this.succession = new Succession(rules, rows, displacement);
        this.admission = new Admission(rules, rows, displacement, succession);
        this.sightings = new Sightings(rules, displacement, admission, succession);
        this.interventions = new Interventions(displacement, admission, new Revival(rules, displacement, succession));
        this.closed = new ClosedRows(rules, rows);
        this.effects = new Effects(rules, rows);
    }

    /**
     * What is known of a file before it is read.
     *
     * @param sender the id that its path gives, or empty
     * @param date the date that its path gives, if the contract takes it from there
     */
    public record Sighting(FileRef file, String sha256, String variant, String sender, Optional<LocalDateTime> date) {}

    /** The versions with a file's bytes that it may repeat. */
    public static List<Version> repeatable(DatasetState state, RelationRules rules, FileRef file, String sha256) {
        return Sightings.repeatable(new Pending(state), rules, file, sha256);
    }

    /** The version that a file repeats, so that it need not be read. */
    public static Optional<Version> known(DatasetState state, RelationRules rules, Sighting seen) {
        return Sightings.known(new Pending(state), rules, seen);
    }

    /** The next change. Arrivals of one unit should come in the {@linkplain RelationRules#order order} of their versions. */
    public Change change(DatasetState state, Change.Cause cause, List<? extends Step> steps)
            throws IOException, ImpossibleStepException {
        rows.takeAsLost(takenAsLost(state, cause, steps));
        try {
            return decide(state, cause, steps);
        } finally {
            rows.takeAsLost(any -> false);
        }
    }

    /**
     * The rows that are taken as lost if HDFS lacks one of their blocks. An arriving file fails and is tried again instead, unless it
     * replaces those rows. Commands of people and of the janitor always go on, since only they can remove the damaged file.
     */
    private static Predicate<Version.Stored> takenAsLost(
            DatasetState state, Change.Cause cause, List<? extends Step> steps) {
        Set<Version.Stored> replaced = new HashSet<>();
        boolean waits = cause.kind() == Change.Kind.ADOPTION;
        for (Step step : steps) {
            if (step instanceof Step.Reread reread) {
                state.version(reread.id()).map(Version::stored).ifPresent(replaced::add);
            }
            waits |= step instanceof Step.Arrive
                    || step instanceof Step.Repeat
                    || step instanceof Step.Reread
                    || (step instanceof Step.Review && cause.kind() == Change.Kind.REVIEW);
        }
        return waits ? replaced::contains : any -> true;
    }

    private Change decide(DatasetState state, Change.Cause cause, List<? extends Step> steps)
            throws IOException, ImpossibleStepException {
        Pending before = new Pending(state);
        Pending pending = before.fork();
        ClosingGuard guard = new ClosingGuard(state, cause, closed, (fork, step) -> take(fork, step, cause));
        for (Step step : steps) {
            guard.take(pending, step);
        }
        WaitingCorrections.endOutdated(before, pending);
        Pending reviewed = guard.guarded(pending);
        reviewAccepted(state, before, reviewed, pending.touched());
        guard.pass(pending, reviewed);
        List<Version> versions = pending.touched().stream()
                .map(pending::get)
                .filter(version -> !state.version(version.id()).equals(Optional.of(version)))
                .toList();
        List<Change.Rows> rowChanges = pending.touched().stream()
                .filter(id -> !pending.ended(id).equals(state.ended(id))
                        || !pending.lost(id).equals(state.lost(id)))
                .map(id -> new Change.Rows(
                        id,
                        pending.ended(id).minus(state.ended(id)),
                        state.ended(id).minus(pending.ended(id)),
                        pending.lost(id).minus(state.lost(id))))
                .toList();
        return new Change(
                state.number() + 1,
                cause,
                rules.contract().sha256(),
                List.of(),
                versions,
                versions.stream()
                        .flatMap(version -> state.version(version.id()).stream())
                        .toList(),
                rowChanges,
                pending.touchedPlaces().stream()
                        .filter(place -> !state.place(place.file().fileId()).equals(Optional.of(place)))
                        .toList(),
                cause.kind() == Change.Kind.ADOPTION ? Effect.NONE : effects.of(before, pending),
                guard.result(pending));
    }

    /** What each closed period would contain after some steps. Each is returned as a move from an empty period. */
    public List<Closing.Move> closedRows(DatasetState state, Change.Cause cause, List<Step> steps)
            throws IOException, ImpossibleStepException {
        Pending pending = new Pending(state).fork();
        for (Step step : steps) {
            take(pending, step, cause);
        }
        List<Closing.Move> all = new ArrayList<>();
        for (ClosedPeriod each : state.closed()) {
            all.add(new Closing.Move(each.period(), closed.content(pending, each.period())));
        }
        return all;
    }

    /**
     * The waiting versions whose questions a change may have outdated, the earliest first. They need a {@link Step.Review}, in a
     * change of its own, since it may accept them.
     *
     * @param state with the change in it
     */
    public List<Version> outdated(DatasetState state, Change change) {
        Set<String> touched = new HashSet<>();
        change.versions().stream()
                .filter(version -> version.status() != Status.WAITING)
                .forEach(version -> touched.add(version.id()));
        change.before().stream()
                .filter(version -> version.status() == Status.ACCEPTED)
                .forEach(version -> touched.add(version.id()));
        change.rows().forEach(rows -> touched.add(rows.version()));
        Set<String> seen = seenAgain(state, change);
        Set<String> asked = change.versions().stream().map(Version::id).collect(Collectors.toSet());
        boolean isUndo = change.cause().kind() == Change.Kind.UNDO;
        boolean affectsAll = change.cause().kind() == Change.Kind.CONTRACT
                || change.closing().filter(news -> !news.reopened().isEmpty()).isPresent()
                || !change.effect().equals(Effect.NONE);
        return state.doubted().stream()
                .filter(version -> version.status() == Status.WAITING && !(isUndo && asked.contains(version.id())))
                .filter(version -> affectsAll
                        || isAboutAny(version, touched)
                        || seen.contains(version.id())
                        || isAboutAny(version, seen))
                .sorted(rules.order())
                .toList();
    }

    /** The known versions that may have left the folder or returned, which their questions say. */
    private static Set<String> seenAgain(DatasetState state, Change change) {
        Set<String> ids = new HashSet<>();
        if (change.cause().kind() == Change.Kind.FOLDER || change.cause().kind() == Change.Kind.ARRIVAL) {
            for (Place place : change.places()) {
                ids.add(place.version());
                state.versionsAt(place.file().fileId()).forEach(version -> ids.add(version.id()));
            }
            change.versions().forEach(version -> ids.remove(version.id()));
            change.before().forEach(version -> ids.add(version.id()));
        }
        return ids;
    }

    private void take(Pending pending, Step step, Change.Cause cause) throws IOException, ImpossibleStepException {
        switch (step) {
            case Step.Arrive arrive -> sightings.arrive(pending, arrive);
            case Step.Repeat repeat -> sightings.repeat(pending, repeat);
            case Step.Reread reread -> sightings.reread(pending, requireKept(pending, reread.id()), reread.version());
            case Step.Close close -> Sightings.close(pending, close);
            case Step.Presence presence -> sightings.presence(pending, presence, cause.at());
            case Step.Recompare recompare ->
                recompare(pending, recompare.facts(), cause.kind() == Change.Kind.ADOPTION);
            case Step.Review review ->
                admission.review(pending, requireKept(pending, review.version()).id(), review.lasting());
            default -> intervene(pending, step);
        }
    }

    private void intervene(Pending pending, Step step) throws IOException, ImpossibleStepException {
        switch (step) {
            case Step.Reply reply -> {
                requireKept(pending, reply.version());
                admission.reply(pending, reply);
            }
            case Step.Ask ask ->
                pending.find(ask.version()).ifPresent(version -> LostCorrections.ask(pending, version));
            case Step.Confirm confirm -> admission.confirm(pending, confirm.version());
            case Step.Replace replace ->
                interventions.replace(
                        pending, requireKept(pending, replace.version()), requireKept(pending, replace.other()));
            case Step.Restore restore -> {
                Optional<Version> erased = pending.find(restore.version()).filter(old -> old.status() == Status.ERASED);
                if (erased.isPresent()) {
                    pending.put(Links.allowCopy(erased.get()));
                } else {
                    interventions.restore(pending, requireKept(pending, restore.version()));
                }
            }
            case Step.Withdraw withdraw -> interventions.withdraw(pending, withdraw.path());
            case Step.Return back -> interventions.giveBack(pending, requireKept(pending, back.version()), back.how());
            case Step.Undo undo -> interventions.undo(pending, undo.change());
            case Step.Expire expire -> interventions.expire(pending, expire.before());
            default -> {
                Step.Erase erase = (Step.Erase) step;
                interventions.erase(pending, requireKept(pending, erase.version()), erase.status());
            }
        }
    }

    static Version requireKept(Pending pending, String id) throws ImpossibleStepException {
        return pending.find(id)
                .filter(version -> version.status() != Status.ERASED)
                .orElseThrow(() -> new ImpossibleStepException(Message.of("doubt.not-kept")));
    }

    private void recompare(Pending pending, Map<String, Version.Facts> facts, boolean isAdoption) throws IOException {
        facts.forEach((id, about) ->
                pending.find(id).ifPresent(version -> pending.put(version.with(version.stored(), about))));
        List<Version> accepted = pending.all(version -> version.status() == Status.ACCEPTED).stream()
                .sorted(rules.order().reversed())
                .toList();
        for (Version version : accepted) {
            displacement.recalculate(pending, version);
        }
        if (isAdoption) {
            new ReleasedOverwrites(rules, rows, succession, pending).compare();
        }
        for (Version version : accepted) {
            admission.review(pending, version.id(), Map.of());
        }
    }

    /** Updates the doubts of accepted versions after the steps: rows that count again, as after an undo, may repeat others. */
    private void reviewAccepted(DatasetState state, Pending before, Pending pending, Set<String> touched)
            throws IOException {
        Set<String> due = new LinkedHashSet<>();
        for (String id : touched) {
            Version version = pending.get(id);
            boolean gains = before.find(id)
                    .filter(old -> !old.stored().equals(version.stored())
                            || !pending.counting(id).minus(before.counting(id)).isEmpty())
                    .isPresent();
            if (gains && pending.counts(version) && before.get(id).stored().equals(version.stored())) {
                due.addAll(admission.doubtNewer(pending, version));
            }
            if (gains || version.decision().doubt().isPresent()) {
                due.add(id);
            }
        }
        state.doubted().stream()
                .filter(version -> isAboutAny(version, touched))
                .forEach(version -> due.add(version.id()));
        for (String id : due) {
            if (pending.accepted(id).isPresent()) {
                admission.review(pending, id, Map.of());
            }
        }
    }

    private static boolean isAboutAny(Version version, Set<String> ids) {
        return version.decision()
                .doubt()
                .filter(doubt -> doubt.others().stream().anyMatch(ids::contains))
                .isPresent();
    }
}
