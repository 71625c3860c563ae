package io.landfall.history.decision;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Doubts.Case;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Accepts a version, lets it wait, or makes it amber. It accepts the version in a fork, and collects the findings of
 * {@link Succession}, {@link Overlaps} and {@link Repetitions} there. If none needs an answer, it merges the fork; otherwise
 * {@link Doubts} makes the question.
 */
final class Admission {
    private final RelationRules rules;
    private final Displacement displacement;
    private final Succession succession;
    private final Deliveries deliveries;
    private final Moves moves;
    private final Repetitions repetitions;
    private final TwinForms twins;
    private final Overlaps overlaps;
    private final Doubts doubts;
    private final LostCorrections corrections;
    private final ClosedRows closed;
    private final Answering answering;

    Admission(RelationRules rules, VersionRows rows, Displacement displacement, Succession succession) {
        this.rules = rules;
        this.displacement = displacement;
        this.succession = succession;
        this.deliveries = new Deliveries(rules, displacement, succession);
        this.moves = new Moves(rules, displacement, succession);
        this.repetitions = new Repetitions(rules, rows);
        this.twins = new TwinForms(rules, rows);
        this.overlaps = new Overlaps(rules, rows, displacement, succession);
        this.doubts = new Doubts(rules, rows);
        this.answering = new Answering(rules, rows, displacement, new Revival(rules, displacement, succession));
        this.closed = new ClosedRows(rules, rows);
        this.corrections = new LostCorrections(rules, rows);
    }

    void admit(Pending pending, String id, Map<Topic, Answer> lasting) throws IOException {
        if (Links.toReplace(pending, pending.get(id)).isEmpty()) {
            succession.clearPath(pending, pending.get(id));
        }
        Case open = caseOfWaiting(pending, id);
        Optional<Pending> known = answeredUnasked(pending, open, lasting);
        if (known.isPresent()) {
            pending.merge(known.get());
        } else if (open.findings().stream().anyMatch(doubts::asks) || closed.areTouched(pending, open.trial())) {
            updateDoubt(pending, open);
        } else {
            pending.merge(open.trial());
            Doubts.markAmber(pending, id, open.findings());
        }
    }

    /** Lets a version count in place of others, as a person has ordered. It waits if it lacks their corrections. */
    void replace(Pending pending, Version version, List<Version> ending) throws IOException, ImpossibleStepException {
        Case open = inPlaceOf(pending, version, ending);
        if (open.findings().isEmpty() || (ending.isEmpty() && !hasYetToSucceed(pending, version, ending))) {
            pending.merge(open.trial());
        } else {
            Pending waiting = pending.fork();
            displacement.set(waiting, version.id(), Status.WAITING, "");
            if (closed.areTouched(pending, waiting)) {
                // An admin would accept a change of the closed period that lacks the rows of this version.
                throw new ImpossibleStepException(
                        Message.of("closing.lacks-corrections").with("file", version.name()));
            }
            pending.merge(waiting);
            pending.put(Links.replacing(pending.get(version.id()), ending));
            admit(pending, version.id(), Map.of());
        }
    }

    private Case inPlaceOf(Pending pending, Version version, List<Version> ending) throws IOException {
        Pending trial = pending.fork();
        List<Finding> losses = new ArrayList<>();
        if (hasYetToSucceed(pending, version, ending)) {
            losses.addAll(succeed(trial, version));
        }
        for (Version other : ending) {
            displacement.set(trial, other.id(), Status.REPLACED, version.id());
        }
        Version placed = trial.get(version.id());
        displacement.put(
                trial,
                placed.status() == Status.ACCEPTED
                        ? placed
                        : placed.with(placed.decision().to(Status.ACCEPTED, "")));
        losses.addAll(deliveries.replaceByOrder(trial, trial.get(version.id())));
        Doubts.markAmber(trial, version.id(), losses);
        return doubts.about(version.id(), trial, corrections.inPlaceOf(pending, trial, version, ending));
    }

    /** Whether an edit that does not count yet must still end the version that it edits, which an order about other files does not name. */
    private boolean hasYetToSucceed(Pending pending, Version version, List<Version> ending) throws IOException {
        if (version.status() != Status.WAITING && version.status() != Status.LEFT_OUT) {
            return false;
        }
        return ending.stream().noneMatch(other -> other.path().equals(version.path()))
                || succession.editsAnyBesides(pending, version, ending);
    }

    private List<Finding> succeed(Pending trial, Version version) throws IOException {
        trial.put(version.after(trial.at(version.path())));
        return succession.succeed(trial, trial.get(version.id()));
    }

    /** A fork in which a lasting answer is carried out, unless that might double a corrected row, or alters a closed period. */
    private Optional<Pending> answeredUnasked(Pending pending, Case open, Map<Topic, Answer> lasting)
            throws IOException {
        Optional<Answer> answer = lastingAnswer(open, lasting);
        if (answer.isEmpty()) {
            return Optional.empty();
        }
        Pending fork = answered(pending, open, answer.get());
        if (!corrections.in(pending, List.of(fork), open.id()).isEmpty()) {
            return Optional.empty();
        }
        return (answer.get() == Answer.UPDATE && doubts.mayCountTwice(fork, open) > 0)
                        || closed.areTouched(pending, fork)
                ? Optional.empty()
                : Optional.of(fork);
    }

    /** A fork in which an answer is carried out, for its effect and for its commit. */
    private Pending answered(Pending pending, Case open, Answer answer) throws IOException {
        if (open.topic() != Topic.FOREIGN || answer != Answer.STORE) {
            return answering.answered(pending, open, answer);
        }
        // Foreign rows are for the owner to accept. What else speaks against the version is a question of its own.
        Pending fork = pending.fork();
        open.findings().stream()
                .sorted(Comparator.comparingLong(Finding::rows))
                .forEach(finding -> fork.put(Links.add(fork.get(open.id()), finding.other(), answer, finding.rows())));
        admit(fork, open.id(), Map.of());
        return fork;
    }

    private Doubt ask(Pending pending, Case open) throws IOException {
        Map<Answer, Pending> forks = new LinkedHashMap<>();
        for (Answer answer : open.answers()) {
            forks.put(answer, answered(pending, open, answer));
        }
        return doubts.ask(pending, open, forks);
    }

    /** A lasting answer neither touches foreign rows nor lets a file end newer rows or those of another date. */
    private Optional<Answer> lastingAnswer(Case open, Map<Topic, Answer> lasting) {
        if (open.findings().isEmpty() || open.isForeign()) {
            return Optional.empty();
        }
        Version version = open.trial().get(open.id());
        return Optional.ofNullable(lasting.get(open.topic()))
                .filter(answer -> answer != Answer.REFUSE && open.answers().contains(answer))
                .filter(answer -> open.findings().stream().allMatch(finding -> finding.allowsUnasked(answer)))
                .filter(answer -> open.findings().stream()
                        .allMatch(finding -> (answer == Answer.UPDATE && finding.topic() == Topic.REPEATS)
                                || lasting.get(finding.topic()) == answer))
                .filter(answer -> answer == Answer.ADD || !open.repeatsOtherDate(rules))
                .filter(answer -> answer == Answer.ADD
                        || answer == Answer.STORE
                        || open.findings().stream().noneMatch(finding -> isOutdated(version, finding)));
    }

    private boolean isOutdated(Version version, Finding finding) {
        Version other = finding.other();
        return rules.isCorrectedCopy(other, version, finding.rows())
                || (other.modified().isAfter(version.modified()) && rules.isLater(other, version));
    }

    private Case caseOfWaiting(Pending pending, String id) throws IOException {
        List<Version> ordered = Links.toReplace(pending, pending.get(id));
        if (!ordered.isEmpty()) {
            return inPlaceOf(pending, pending.get(id), ordered);
        }
        Pending trial = pending.fork();
        List<Finding> found = new ArrayList<>(succeed(trial, pending.get(id)));
        moves.follow(trial, trial.get(id)).ifPresent(found::add);
        displacement.set(trial, id, Status.ACCEPTED, "");
        found.removeIf(finding -> finding.isOfSuccessor() && !trial.counts(finding.other()));
        found.addAll(deliveries.replace(trial, trial.get(id), Set.of()));
        if (trial.accepted(id).isEmpty()) {
            // A later file of its delivery counts instead, and takes over the doubt about what this one has
            // overwritten.
            String later = trial.get(id).decision().successor();
            found.forEach(loss ->
                    trial.put(loss.other().with(loss.other().decision().to(Status.OVERWRITTEN, later))));
            Doubts.markAmber(trial, later, found);
            return doubts.about(id, trial, List.of());
        }
        List<Finding> foreign = overlaps.foreign(pending, pending.get(id)).stream()
                .filter(finding ->
                        !moves.wasMovedAway(trial, trial.get(finding.other().id())))
                .toList();
        if (!foreign.isEmpty()) {
            return doubts.about(id, trial, foreign);
        }
        for (Finding finding : compare(trial, trial.get(id), pending::counts)) {
            boolean isKnown = found.stream()
                    .anyMatch(first -> first.isOfSuccessor()
                            && first.other().id().equals(finding.other().id()));
            if (!isKnown && !keepsDoubtAtOther(trial, trial.get(id), finding)) {
                found.add(finding);
            }
        }
        Optional<Version> base = WaitingCorrections.base(pending, pending.get(id));
        if (base.isPresent()) {
            // Reading a file again does not make it late.
            for (Finding known : overlaps.late(pending, base.get(), other -> !isAbout(base.get(), other))) {
                found.removeIf(finding -> finding.topic() == Topic.LATE
                        && finding.other().id().equals(known.other().id())
                        && finding.rows() <= known.rows());
            }
        }
        if (found.stream().noneMatch(doubts::asks)) {
            found.addAll(corrections.in(pending, List.of(trial), id));
            base.ifPresent(old -> found.addAll(WaitingCorrections.sideEffects(pending, trial, old, trial.get(id))));
        }
        return doubts.about(id, trial, found);
    }

    /** If B is amber about A, and A is edited, the doubt stays at B. At the edit, the same answer would let the other file win. */
    private boolean keepsDoubtAtOther(Pending trial, Version edit, Finding finding) {
        boolean isOpen = doubts.isAmber(finding)
                && !finding.isOnlyAccepted()
                && finding.other().decision().doubt().stream()
                        .flatMap(doubt -> doubt.others().stream())
                        .flatMap(id -> trial.find(id).stream())
                        .anyMatch(before ->
                                before.decision().line().equals(edit.decision().line()));
        if (isOpen) {
            Doubts.markAmber(
                    trial,
                    finding.other().id(),
                    List.of(Finding.of(finding.topic(), edit, finding.rows(), finding.kind(), Answer.UPDATE)));
        }
        return isOpen;
    }

    /** Takes the first finding for each other version. The relevant ones counted before this change, or the open doubt is about them. */
    private List<Finding> compare(Pending pending, Version version, Predicate<Version> isRelevant) throws IOException {
        Map<String, Finding> found = new LinkedHashMap<>();
        Stream.of(
                        overlaps.correctedCopies(pending, version, isRelevant),
                        overlaps.inTime(pending, version, isRelevant),
                        deliveries.unclear(pending, version, isRelevant),
                        repetitions.find(pending, version, isRelevant),
                        twins.find(pending, version, isRelevant),
                        overlaps.late(pending, version, isRelevant),
                        overlaps.uncompared(pending, version))
                .flatMap(List::stream)
                .forEach(finding -> found.putIfAbsent(finding.other().id(), finding));
        return List.copyOf(found.values());
    }

    /** What speaks against an accepted version now. A pair is doubted at only one of its versions. */
    private Case caseOfAccepted(Pending pending, String id) throws IOException {
        Version version = pending.get(id);
        List<Finding> found = new ArrayList<>();
        for (Version lost : Succession.doubtedLosses(pending, version)) {
            succession.relate(version, lost).loss().ifPresent(found::add);
        }
        compare(pending, version, other -> isAbout(version, other)).stream()
                .filter(finding -> isAbout(version, finding.other()) || !isAbout(finding.other(), version))
                .forEach(found::add);
        moves.doubted(pending, version)
                .filter(moved -> found.stream().noneMatch(known -> known.other().equals(moved.other())))
                .ifPresent(found::add);
        return doubts.about(id, pending.fork(), found);
    }

    /** Of a version that counts again and a newer one that repeats it, the newer is doubted. Returns the ids of those. */
    List<String> doubtNewer(Pending pending, Version version) throws IOException {
        List<String> newer = new ArrayList<>();
        for (Finding finding : repetitions.find(pending, version, other -> false)) {
            Version other = finding.other();
            if (other.modified().isAfter(version.modified()) && !isAbout(version, other)) {
                Doubts.markAmber(
                        pending,
                        other.id(),
                        List.of(Finding.of(Topic.REPEATS, version, finding.rows(), finding.kind(), Answer.UPDATE)));
                newer.add(other.id());
            }
        }
        return newer;
    }

    private static boolean isAbout(Version version, Version other) {
        return version.decision()
                .doubt()
                .filter(doubt -> doubt.others().contains(other.id()))
                .isPresent();
    }

    /** Brings the doubt of a version up to date. A waiting version whose question no longer arises is accepted, if it is in the folder. */
    void review(Pending pending, String id, Map<Topic, Answer> lasting) throws IOException {
        Status status = pending.get(id).status();
        if (status == Status.WAITING && needsPerson(pending, pending.get(id), lasting)) {
            askAgain(pending, id);
        } else if (status == Status.WAITING) {
            admit(pending, id, lasting);
        } else if (status == Status.ACCEPTED) {
            displacement.retryComparisons(pending, id);
            Case open = caseOfAccepted(pending, id);
            Optional<Pending> known = answeredUnasked(pending, open, lasting);
            if (known.isPresent()) {
                pending.merge(known.get());
            } else {
                updateDoubt(pending, open);
            }
        }
    }

    /** Content that has left the folder never begins to count unasked. A lasting answer holds for exports that overwrite each other. */
    private boolean needsPerson(Pending pending, Version version, Map<Topic, Answer> lasting) {
        return doubts.hasLeft(pending, version)
                && version.decision()
                        .doubt()
                        .filter(doubt -> doubt.topic() != Topic.CARRYING
                                && (pending.isDeleted(version) || !lasting.containsKey(doubt.topic())))
                        .isPresent();
    }

    private void askAgain(Pending pending, String id) throws IOException {
        Case open = caseOfWaiting(pending, id);
        if (open.findings().isEmpty() && !closed.areTouched(pending, open.trial())) {
            Decision decision = pending.get(id).decision();
            Doubt now = doubts.settled(pending, open, decision.doubt().orElseThrow());
            pending.put(pending.get(id).with(decision.doubting(Optional.of(now))));
        } else {
            updateDoubt(pending, open);
        }
    }

    private void updateDoubt(Pending pending, Case open) throws IOException {
        Version version = pending.get(open.id());
        pending.put(version.with(version.decision()
                .doubting(
                        open.findings().isEmpty()
                                ? doubts.aboutClosedPeriod(pending, open)
                                : Optional.of(ask(pending, open)))));
    }

    void reply(Pending pending, Step.Reply reply) throws IOException, ImpossibleStepException {
        String id = reply.version();
        Version version = pending.get(id);
        boolean waits = version.status() == Status.WAITING;
        if (version.decision().doubt().isEmpty()) {
            throw new ImpossibleStepException(Message.of("doubt.not-open").with("file", version.name()));
        }
        if (waits && reply.answer() == Answer.REFUSE && !predatesClosing(reply, version)) {
            displacement.set(pending, id, Status.LEFT_OUT, "");
            Sightings.returnToAccepted(pending, version);
            return;
        }
        displacement.retryComparisons(pending, id);
        Case open = waits ? caseOfWaiting(pending, id) : caseOfAccepted(pending, id);
        Answer answer = reply.answer() == Answer.STORE && !open.findings().isEmpty() && open.topic() == Topic.REPEATS
                ? Answer.ADD
                : reply.answer();
        boolean wasShown = !reply.question().isEmpty();
        if (waits && wasShown && open.findings().isEmpty()) {
            acceptAsShown(pending, open, reply);
        } else if (!open.findings().isEmpty()
                && open.answers().contains(answer)
                && (!wasShown || ask(pending, open).question().id().equals(reply.question()))) {
            pending.merge(answered(pending, open, answer));
        } else if (wasShown) {
            updateDoubt(pending, open);
        } else if (waits) {
            admit(pending, id, Map.of());
        } else {
            review(pending, id, Map.of());
        }
    }

    /** Whether a reply is to the question from before a period was closed. Rights are checked by its id, so it decides nothing now. */
    private static boolean predatesClosing(Step.Reply reply, Version version) {
        String asked = version.decision().doubt().orElseThrow().question().id();
        return Doubt.isAcceptance(asked) && !reply.question().isEmpty() && !Doubt.isAcceptance(reply.question());
    }

    /** Nothing speaks against a waiting version any more. It still waits if its answer has shown another effect. */
    private void acceptAsShown(Pending pending, Case open, Step.Reply reply) throws IOException {
        Version version = pending.get(open.id());
        Optional<Doubt> late = doubts.aboutClosedPeriod(pending, open);
        if (late.isPresent()) {
            if (reply.answer() == Answer.STORE && late.get().question().id().equals(reply.question())) {
                pending.merge(open.trial());
            } else {
                pending.put(version.with(version.decision().doubting(late)));
            }
            return;
        }
        Doubt shown = version.decision().doubt().orElseThrow();
        Doubt now = doubts.settled(pending, open, shown);
        Doubt.Option given =
                new Doubt.Option(reply.answer(), now.options().get(0).effect());
        if (shown.question().id().equals(reply.question()) && shown.options().contains(given)) {
            admit(pending, open.id(), Map.of());
        } else {
            pending.put(version.with(version.decision().doubting(Optional.of(now))));
        }
    }

    /** The bytes of an accepted version are back, so the later version of its path ends. If rows would go, the former is amber instead. */
    void revert(Pending pending, Version version, Version head) throws IOException {
        Succession.Relation relation = succession.relate(version, head);
        if (head.status() == Status.WAITING && relation.isEdit()) {
            displacement.set(pending, head.id(), Status.EDITED, "");
        } else if (head.status() == Status.ACCEPTED && relation.isEdit() && rules.isLater(head, version)) {
            if (relation.loss().isEmpty()) {
                displacement.set(pending, head.id(), Status.EDITED, version.id());
            } else {
                Doubts.markAmber(pending, version.id(), List.of(relation.loss().get()));
            }
        }
    }

    /** Ends the doubt of an amber version, and changes no row. */
    void confirm(Pending pending, String id) throws IOException {
        if (pending.accepted(id).isEmpty()) {
            return;
        }
        displacement.retryComparisons(pending, id);
        answering.confirm(pending, id, caseOfAccepted(pending, id).findings());
        updateDoubt(pending, doubts.about(id, pending.fork(), List.of()));
    }

    /** Gives an accepted version other rows, unless they alter a closed period, or a correction raises a new question. */
    boolean tryNewRows(Pending pending, Version version) throws IOException {
        Version old = pending.get(version.id());
        Pending trial = pending.fork();
        displacement.put(trial, version);
        if (!old.stored().corrections().equals(version.stored().corrections())) {
            List<Finding> fresh = objections(pending, trial, version);
            if (!fresh.isEmpty()) {
                List<Finding> known = objections(pending, pending, old);
                fresh.removeIf(finding -> known.stream()
                        .anyMatch(same ->
                                same.other().id().equals(finding.other().id()) && same.rows() >= finding.rows()));
            }
            if (!fresh.isEmpty()) {
                return false;
            }
        }
        List<Finding> losses = new ArrayList<>(deliveries.replace(trial, version, Set.of()));
        if (!old.facts().equals(version.facts())) {
            losses.addAll(overlaps.inTime(trial, version, pending::counts));
        }
        if (closed.areTouched(pending, trial)
                || !WaitingCorrections.sideEffects(pending, trial, old, version).isEmpty()) {
            return false;
        }
        pending.merge(trial);
        Doubts.markAmber(pending, version.id(), losses);
        return true;
    }

    private List<Finding> objections(Pending before, Pending trial, Version version) throws IOException {
        List<Finding> found = new ArrayList<>(overlaps.foreign(before, version));
        if (rules.hasSeries()) {
            found.addAll(compare(trial, version, before::counts));
        }
        found.removeIf(finding -> !doubts.asks(finding));
        return found;
    }
}
