package io.landfall.history.decision;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.ClosedPeriod.Rereading;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Closing.Move;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Takes the steps of one change, and holds each that would alter a closed period. A file is stopped earlier, by its {@link Admission},
 * since it waits with a question.
 */
final class ClosingGuard {
    private final DatasetState state;
    private final Change.Cause cause;
    private final ClosedRows rows;
    private final Steps steps;
    private final long number;
    private final Map<CalendarPeriod, ClosedPeriod> closed = new LinkedHashMap<>();
    private final Map<Long, HeldChange> held = new LinkedHashMap<>();
    private final Set<Long> settled = new TreeSet<>();

    /** Takes a step, whatever it alters. */
    interface Steps {
        void take(Pending pending, Step step) throws IOException, ImpossibleStepException;
    }

    ClosingGuard(DatasetState state, Change.Cause cause, ClosedRows rows, Steps steps) {
        this.state = state;
        this.cause = cause;
        this.rows = rows;
        this.steps = steps;
        this.number = state.number() + 1;
        state.closed().forEach(each -> closed.put(each.period(), each));
    }

    /** A fork that knows the periods that are closed by now. */
    Pending guarded(Pending pending) {
        return pending.fork(closed.keySet().stream()
                .sorted(Comparator.comparing(CalendarPeriod::id))
                .toList());
    }

    void take(Pending pending, Step step) throws IOException, ImpossibleStepException {
        if (step instanceof Step.ClosePeriod close) {
            close(close.period());
            askAnew(pending, close.period());
        } else if (step instanceof Step.ReopenPeriod reopen) {
            reopen(reopen.period());
            askAnew(pending, reopen.period());
        } else if (step instanceof Step.HoldOnly only) {
            ClosingGuard trial = new ClosingGuard(state, cause, rows, steps);
            trial.take(pending.fork(), only.step());
            trial.held.values().forEach(this::hold);
        } else if (step instanceof Step.HoldContract contract) {
            hold(new HeldChange(
                    number, cause, contract.sha256(), state.contract(), List.of(), List.of(), contract.moves()));
        } else if (step instanceof Step.Accept accept) {
            accept(pending, waiting(accept.held()));
            beginRereading(accept.outdated());
        } else if (step instanceof Step.Decline decline) {
            settled.add(waiting(decline.held()).number());
        } else if (closed.isEmpty()) {
            steps.take(pending, step);
        } else {
            check(pending, step);
        }
    }

    private void close(CalendarPeriod period) throws ImpossibleStepException {
        Optional<CalendarPeriod> around = around(period);
        if (around.isPresent()) {
            throw new ImpossibleStepException(Message.of("closing.closed-already")
                    .with("period", around.get().inWords()));
        }
        closed.put(period, new ClosedPeriod(period, cause.at(), cause.by(), number, 0, Optional.empty()));
    }

    private void reopen(CalendarPeriod period) throws ImpossibleStepException {
        boolean wasClosed = closed.remove(period) != null;
        Optional<CalendarPeriod> around = around(period);
        if (around.isPresent()) {
            throw new ImpossibleStepException(
                    Message.of("closing.within").with("period", around.get().inWords()));
        }
        if (!wasClosed) {
            throw new ImpossibleStepException(Message.of("closing.not-closed").with("period", period.inWords()));
        }
    }

    private Optional<CalendarPeriod> around(CalendarPeriod period) {
        return closed.keySet().stream()
                .filter(other -> other.covers(period.first(), period.last()))
                .max(Comparator.comparing(CalendarPeriod::length));
    }

    /** Questions say whether their answers alter a closed period. */
    private void askAnew(Pending pending, CalendarPeriod period) throws IOException, ImpossibleStepException {
        // Corrections come last, so that another reading of their file does not overwrite them.
        List<Version> doubted = pending.all(each -> each.decision().doubt().isPresent()).stream()
                .sorted(Comparator.comparing(each -> WaitingCorrections.isCorrection(pending, each)))
                .toList();
        for (Version version : doubted) {
            Doubt doubt = version.decision().doubt().orElseThrow();
            if (doubt.topic() == Doubt.Topic.CLOSED
                    || doubt.options().stream().anyMatch(option -> period.mayHave(option.effect()))) {
                take(pending, new Step.Review(version.id(), Map.of()));
            }
        }
    }

    private void check(Pending pending, Step step) throws IOException, ImpossibleStepException {
        Pending before = pending.fork(closed.values().stream()
                .filter(period -> !wasAccepted(pending, period, step))
                .map(ClosedPeriod::period)
                .sorted(Comparator.comparing(CalendarPeriod::id))
                .toList());
        Pending fork = isOfTopic(step) ? before.fork(List.of()) : before.fork();
        steps.take(fork, step);
        List<Move> moves = rows.moves(before, fork);
        // A reply is carried out only if its question showed these very moves.
        boolean isAccepted =
                step instanceof Step.Reply reply && !reply.question().isEmpty();
        List<Version> decided = moves.isEmpty() || isAccepted || cannotWait(step) ? List.of() : decided(before, fork);
        if (decided.isEmpty()) {
            pending.merge(fork);
            note(moves, isAccepted);
            return;
        }
        if (step instanceof Step.Arrive || step instanceof Step.Repeat) {
            fork.touchedPlaces().forEach(pending::put); // known bytes are back, whether they count or not
        }
        List<Version> old =
                decided.stream().map(version -> before.get(version.id())).toList();
        String path = step instanceof Step.Withdraw withdraw ? withdraw.path() : "";
        hold(new HeldChange(number, cause, path, state.contract(), decided, old, moves));
    }

    /** A contract is held before it is in force. A recovery repeats withdrawals that have happened. */
    private boolean cannotWait(Step step) {
        return isOfTopic(step)
                || step instanceof Step.Expire
                || step instanceof Step.Recompare
                || cause.kind() == Change.Kind.ADOPTION
                || cause.kind() == Change.Kind.RECOVERY;
    }

    private static boolean isOfTopic(Step step) {
        return step instanceof Step.Arrive arrive && arrive.version().name().startsWith(FileRef.TOPIC);
    }

    /** Empty if rows changed only because damaged parts can be compared again. */
    private static List<Version> decided(Pending before, Pending fork) {
        return fork.touched().stream()
                .map(fork::get)
                .filter(now -> before.find(now.id())
                        .filter(old -> !Interventions.isDecidedAlike(old, now) || !Interventions.isMadeAlike(old, now))
                        .isPresent())
                .toList();
    }

    /** The same request, made twice, waits once. The steps of one change wait together. */
    private void hold(HeldChange change) {
        state.held().stream()
                .filter(old ->
                        old.subject().equals(change.subject()) && old.versions().equals(change.versions()))
                .forEach(old -> settled.add(old.number()));
        held.merge(
                change.number(),
                change,
                (one, other) -> new HeldChange(
                        number,
                        cause,
                        "",
                        state.contract(),
                        both(one.versions(), other.versions(), Version::id),
                        both(one.before(), other.before(), Version::id),
                        both(one.moves(), other.moves(), move -> move)));
    }

    private static <T> List<T> both(List<T> one, List<T> other, Function<T, Object> key) {
        Map<Object, T> all = new LinkedHashMap<>();
        Stream.concat(one.stream(), other.stream()).forEach(each -> all.put(key.apply(each), each));
        return List.copyOf(all.values());
    }

    private HeldChange waiting(long change) throws ImpossibleStepException {
        return state.held(change)
                .orElseThrow(() -> new ImpossibleStepException(
                        Message.of("closing.not-held").with("change", change)));
    }

    private void accept(Pending pending, HeldChange change) throws IOException, ImpossibleStepException {
        List<Move> moves = change.moves();
        if (change.cause().kind() != Change.Kind.CONTRACT) {
            Pending before = guarded(pending);
            Pending fork = before.fork();
            steps.take(
                    fork,
                    change.subject().isEmpty() ? new Step.Undo(change.inverse()) : new Step.Withdraw(change.subject()));
            moves = rows.moves(before, fork);
            if (!change.moves().containsAll(moves)) {
                hold(change.moving(number, moves));
                return;
            }
            pending.merge(fork);
        }
        settled.add(change.number());
        note(moves, true);
    }

    private void beginRereading(List<Version> outdated) {
        closed.replaceAll((period, old) -> {
            List<String> ids = outdated.stream()
                    .filter(version -> rows.reaches(version, period))
                    .map(Version::id)
                    .toList();
            return ids.isEmpty() ? old : old.revised(number, Optional.of(new Rereading(state.contract(), ids)));
        });
    }

    /** Whether a step only brings the rows of an accepted contract. A correction that comes with them is a change of its own. */
    private boolean wasAccepted(Pending pending, ClosedPeriod period, Step step) {
        return step instanceof Step.Reread reread
                && period.rereading()
                        .filter(open -> open.versions().contains(reread.id()) && isAwaited(pending, open, reread.id()))
                        .filter(open -> isMadeUnder(open, reread.version()))
                        .isPresent()
                && !WaitingCorrections.differ(pending.get(reread.id()), reread.version());
    }

    /** A later contract is in force only if it is harmless or accepted. */
    private boolean isMadeUnder(Rereading open, Version version) {
        return List.of(open.contract(), state.contract())
                .contains(version.stored().contract());
    }

    /** False once a version has its new rows, and if a person must decide: its file has failed, or new rows of it wait or were refused. */
    private boolean isAwaited(Pending pending, Rereading open, String id) {
        return pending.find(id)
                .filter(old -> pending.counts(old) && !isMadeUnder(open, old))
                .filter(old -> pending.place(old.path())
                        .filter(place -> place.outcome().isUnread())
                        .isEmpty())
                .filter(old -> pending.at(old.path()).stream()
                        .filter(other -> other.rereads(old)
                                && other.stored()
                                        .sealedAt()
                                        .isAfter(old.stored().sealedAt()))
                        .noneMatch(other -> isMadeUnder(open, other) || !WaitingCorrections.differ(old, other)))
                .isPresent();
    }

    /** Takes a fork whose changes can't wait. */
    void pass(Pending pending, Pending fork) throws IOException {
        note(rows.moves(guarded(pending), fork), false);
        pending.merge(fork);
    }

    private void note(List<Move> moves, boolean isAccepted) {
        moves.forEach(move -> closed.computeIfPresent(move.period(), (period, old) -> old.moved(number, isAccepted)));
    }

    /** What the steps have done to closed periods and held changes. */
    Optional<Closing> result(Pending pending) {
        // A period is revised when its last awaited version is settled.
        closed.replaceAll((period, old) -> old.rereading()
                .filter(open -> open.versions().stream().noneMatch(id -> isAwaited(pending, open, id)))
                .map(any -> old.revised(number, Optional.empty()))
                .orElse(old));
        return Optional.of(new Closing(
                        closed.values().stream()
                                .filter(each -> each.revised() == number || each.passed() == number)
                                .toList(),
                        state.closed().stream()
                                .map(ClosedPeriod::period)
                                .filter(period -> !closed.containsKey(period))
                                .toList(),
                        List.copyOf(held.values()),
                        List.copyOf(settled)))
                .filter(closing -> !closing.equals(Closing.NONE));
    }
}
