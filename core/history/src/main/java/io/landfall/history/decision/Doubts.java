package io.landfall.history.decision;

import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.Sha256;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Applies the {@link DoubtPolicy} to the findings about a version, and makes one question of them. Each answer is tried to get its effect. */
final class Doubts {
    private static final int MAX_REASONS = 5;

    private final RelationRules rules;
    private final VersionRows rows;
    private final Effects effects;
    private final LostCorrections corrections;
    private final ClosedRows closed;
    private final UnpairedRows unpaired;

    Doubts(RelationRules rules, VersionRows rows) {
        this.rules = rules;
        this.rows = rows;
        this.effects = new Effects(rules, rows);
        this.closed = new ClosedRows(rules, rows);
        this.corrections = new LostCorrections(rules, rows);
        this.unpaired = new UnpairedRows(rules, rows);
    }

    /**
     * A version with what speaks against it.
     *
     * @param trial a fork in which it is accepted
     */
    record Case(String id, Pending trial, List<Finding> findings) {
        Case {
            findings = findings.stream()
                    .sorted(Comparator.comparing(Finding::topic)
                            .thenComparing(finding -> finding.other().id()))
                    .toList();
        }

        Case withLostCorrections(List<Finding> lost) {
            Stream<Finding> others =
                    findings.stream().filter(finding -> lost.isEmpty() || finding.topic() != Topic.CORRECTED);
            return new Case(id, trial, Stream.concat(others, lost.stream()).toList());
        }

        boolean isForeign() {
            return findings.stream()
                    .anyMatch(finding -> finding.topic() == Topic.FOREIGN
                            || finding.topic() == Topic.CORRECTED
                            || !finding.other().sender().equals(trial.get(id).sender()));
        }

        boolean repeatsOtherDate(RelationRules rules) {
            return findings.stream()
                    .anyMatch(finding ->
                            finding.topic() == Topic.REPEATS && rules.areOfTwoDates(trial.get(id), finding.other()));
        }

        /** A shorter edit under a name that is used again needs two answers. The one about its own earlier edits comes second. */
        List<Finding> deferred() {
            List<Finding> ended = findings.stream()
                    .filter(finding -> !finding.isOnlyAccepted()
                            && trial.accepted(finding.other().id()).isEmpty())
                    .toList();
            List<Finding> own = ended.stream()
                    .filter(finding ->
                            finding.topic() != Topic.NAME_REUSED || Revival.areOneFile(finding.other(), trial.get(id)))
                    .toList();
            return own.size() < ended.size() && own.stream().anyMatch(finding -> finding.topic() == Topic.FEWER_ROWS)
                    ? own
                    : List.of();
        }

        Topic topic() {
            return findings.get(0).topic();
        }

        List<Answer> answers() {
            return findings.get(0).isOnlyAccepted()
                    ? List.of(Answer.STORE, Answer.REFUSE)
                    : List.of(Answer.REPLACE, Answer.UPDATE, Answer.ADD, Answer.REFUSE);
        }

        List<String> others() {
            return findings.stream()
                    .map(finding -> finding.other().id())
                    .distinct()
                    .toList();
        }
    }

    /** The case of those findings that have an effect under the contract. */
    Case about(String id, Pending trial, List<Finding> findings) {
        return new Case(
                id,
                trial,
                findings.stream()
                        .filter(finding -> asks(finding) || isAmber(finding))
                        .toList());
    }

    boolean asks(Finding finding) {
        return DoubtPolicy.effect(rules.contract(), finding.kind()) == DoubtPolicy.Effect.QUESTION;
    }

    boolean isAmber(Finding finding) {
        return DoubtPolicy.effect(rules.contract(), finding.kind()) == DoubtPolicy.Effect.AMBER;
    }

    /** The doubt gets its text and answers later, when all steps of the change are done. */
    static void markAmber(Pending pending, String id, List<Finding> findings) {
        if (!findings.isEmpty()) {
            Version version = pending.get(id);
            Set<String> others =
                    new TreeSet<>(version.decision().doubt().map(Doubt::others).orElse(List.of()));
            findings.forEach(finding -> others.add(finding.other().id()));
            pending.put(version.with(version.decision()
                    .doubting(Optional.of(new Doubt(
                            findings.get(0).topic(), "", Message.NONE, List.copyOf(others), true, List.of())))));
        }
    }

    /** Makes the question, and chooses the recommended answer. Each fork has one answer carried out. */
    Doubt ask(Pending pending, Case open, Map<Answer, Pending> forks) throws IOException {
        Map<Answer, Effect> tried = new LinkedHashMap<>();
        List<Closing.Move> moves = new ArrayList<>();
        for (Map.Entry<Answer, Pending> fork : forks.entrySet()) {
            moves.addAll(closed.moves(pending, fork.getValue()));
            tried.put(fork.getKey(), effects.of(pending, fork.getValue()));
        }
        String scope = scope(open, tried.values(), moves);
        Optional<Answer> agreed = advice(open);
        Answer advice = agreed.orElse(Answer.REFUSE);
        Effect update = tried.get(Answer.UPDATE);
        if (Objects.equals(update, tried.get(Answer.ADD))
                || (advice != Answer.UPDATE && Objects.equals(update, tried.get(Answer.REPLACE)))) {
            tried.remove(Answer.UPDATE);
        }
        Pending updated = forks.get(Answer.UPDATE);
        long doubled = updated != null && (advice == Answer.UPDATE || tried.containsKey(Answer.UPDATE))
                ? mayCountTwice(updated, open)
                : 0;
        Answer recommended = advice == Answer.UPDATE && doubled > 0
                ? Answer.REFUSE
                : tried.containsKey(advice) ? advice : Answer.ADD;
        List<Doubt.Option> options = tried.entrySet().stream()
                .map(each -> new Doubt.Option(each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(option -> option.answer() != recommended))
                .toList();
        boolean isSafe = agreed.isPresent()
                && open.findings().stream().noneMatch(finding -> finding.recommendsNone() || finding.losesMost())
                && (recommended != Answer.REFUSE || (advice == Answer.REFUSE && countsElsewhere(pending, open)));
        Pending stored = forks.get(Answer.STORE);
        boolean asksMore = stored != null && stored.get(open.id()).status() == Status.WAITING;
        Case withLosses = open.withLostCorrections(corrections.in(pending, forks.values(), open.id()));
        Message text = text(withLosses, absences(pending, open), doubled, asksMore, moves);
        Doubt doubt = new Doubt(
                open.topic(),
                scope,
                text,
                withLosses.others(),
                (recommended == Answer.ADD ? open : withLosses).isForeign() || !moves.isEmpty(),
                options,
                recommended,
                !isSafe);
        Version version = pending.get(open.id());
        Doubt offered = rules.hasSeries() || version.status() != Status.WAITING
                ? doubt
                : ReleasedChoices.of(doubt, version, open.findings(), rows);
        return withAdviceOnAbsence(pending, open, LostCorrections.offer(offered, version, withLosses.findings()));
    }

    /** Whether a version waits although its content was deleted or overwritten, and no one has ordered it back. It needs a series. */
    boolean hasLeft(Pending pending, Version version) {
        return rules.hasSeries()
                && version.status() == Status.WAITING
                && !pending.isInFolder(version)
                && WaitingCorrections.base(pending, version).isEmpty()
                && Links.toReplace(pending, version).isEmpty();
    }

    /** What a waiting version's question says about content that has left the folder. The findings name what it has overwritten itself. */
    private List<Message> absences(Pending pending, Case open) {
        Version version = pending.get(open.id());
        List<Message> reasons = new ArrayList<>();
        if (hasLeft(pending, version)) {
            reasons.add(pending.isDeleted(version) ? Message.of("doubt.deleted") : Message.of("doubt.overwritten"));
        }
        List<String> names = absentOthers(pending, open)
                .filter(other -> !other.path().equals(version.path()))
                .map(Version::name)
                .distinct()
                .toList();
        if (!names.isEmpty()) {
            reasons.add(Message.of("doubt.others-left").with("files", Phrases.first(names, MAX_REASONS)));
        }
        return reasons;
    }

    private Stream<Version> absentOthers(Pending pending, Case open) {
        return open.others().stream()
                .filter(id -> rules.hasSeries()
                        && !id.equals(open.id())
                        && pending.get(open.id()).status() == Status.WAITING)
                .map(pending::get)
                .filter(other -> !pending.isInFolder(other));
    }

    /** Recommends no content that has left the folder. The answers keep their order, since the question keeps its id. */
    private Doubt withAdviceOnAbsence(Pending pending, Case open, Doubt doubt) throws IOException {
        if (hasLeft(pending, pending.get(open.id()))) {
            boolean isRedundant = !open.findings().isEmpty() && countsElsewhere(pending, open);
            return doubt.recommending(Optional.of(Answer.REFUSE).filter(any -> isRedundant));
        }
        return doubt.recommended() == Answer.REFUSE
                        && absentOthers(pending, open).findAny().isPresent()
                ? doubt.recommending(Optional.empty())
                : doubt;
    }

    /** What is left of the question of a waiting version whose findings are gone. */
    Doubt settled(Pending pending, Case open, Doubt before) throws IOException {
        Effect effect = effects.of(pending, open.trial());
        List<Message> reasons = new ArrayList<>(absences(pending, open));
        reasons.add(Message.of("doubt.settled"));
        return withAdviceOnAbsence(
                pending,
                open,
                new Doubt(
                        before.topic(),
                        scope(open, List.of(effect), List.of()),
                        Message.of("doubt.question").with("reasons", Message.all(reasons)),
                        List.of(),
                        before.foreign(),
                        List.of(new Doubt.Option(Answer.STORE, effect), new Doubt.Option(Answer.REFUSE, Effect.NONE))));
    }

    /** The question of a waiting version without findings; empty if it alters no closed period. */
    Optional<Doubt> aboutClosedPeriod(Pending pending, Case open) throws IOException {
        List<Closing.Move> moves = closed.moves(pending, open.trial());
        if (moves.isEmpty()) {
            return Optional.empty();
        }
        Effect effect = effects.of(pending, open.trial());
        Version version = pending.get(open.id());
        Message question = closedPeriodText(pending, version, Closing.Move.inWords(moves));
        Message text = absences(pending, open).stream()
                .findFirst()
                .map(reason ->
                        Message.of("doubt.after-absence").with("reason", reason).with("question", question))
                .orElse(question);
        List<Message> unusual = rows.unusual(version);
        Doubt doubt = new Doubt(
                Topic.CLOSED,
                scope(open, List.of(effect), moves),
                unusual.isEmpty()
                        ? text
                        : Message.of("closing.question.unusual")
                                .with("reasons", Message.all(unusual))
                                .with("question", text),
                List.of(),
                true,
                List.of(new Doubt.Option(Answer.STORE, effect), new Doubt.Option(Answer.REFUSE, Effect.NONE)));
        return Optional.of(
                withAdviceOnAbsence(pending, open, unusual.isEmpty() ? doubt : doubt.recommending(Optional.empty())));
    }

    private static Message closedPeriodText(Pending pending, Version version, Message moves) {
        if (WaitingCorrections.isCorrection(pending, version)) {
            return Message.of("closing.question.corrected").with("moves", moves);
        }
        return WaitingCorrections.base(pending, version).isPresent()
                ? Message.of("closing.question.again").with("moves", moves)
                : Message.of("closing.question").with("moves", moves);
    }

    /** A part of the id of a question. It hashes the effects, so an answer no longer fits when they change, or when a period is closed. */
    private static String scope(Case open, Collection<Effect> shown, List<Closing.Move> moves) {
        List<Object> parts = new ArrayList<>(List.of(open.others(), shown));
        parts.addAll(moves);
        return open.id() + "." + Sha256.hex(Json.bytes(parts)).substring(0, Doubt.SCOPE_DIGITS)
                + (moves.isEmpty() ? "" : Doubt.ACCEPTANCE);
    }

    /** Whether at least half of a version's rows, equal or changed, are in the accepted versions that it is about or rereads. */
    private boolean countsElsewhere(Pending pending, Case open) throws IOException {
        Version version = pending.get(open.id());
        if (WaitingCorrections.base(pending, version).isPresent()) {
            return true;
        }
        RowSet paired = RowSet.NONE;
        for (String id : open.others()) {
            if (!id.equals(open.id()) && pending.accepted(id).isPresent()) {
                paired = paired.plus(rows.compare(version, pending.get(id), rules.updatesBy())
                        .mine());
            }
        }
        return 2 * paired.sizeAmong(version.stored().rows()) >= version.stored().rows();
    }

    /** The answer that the findings recommend together; empty if they contradict each other. */
    private Optional<Answer> advice(Case open) {
        List<Finding> deferred = open.deferred();
        List<Answer> advised = open.findings().stream()
                .filter(finding -> !deferred.contains(finding))
                .map(finding -> finding.recommended() == Answer.KEEP ? Answer.STORE : finding.recommended())
                .filter(open.answers()::contains)
                .distinct()
                .toList();
        boolean isSuccessor = open.findings().stream().anyMatch(Finding::isOfSuccessor);
        if (isSuccessor && advised.size() == 2 && advised.contains(Answer.UPDATE)) {
            return Optional.of(Answer.UPDATE);
        }
        if (advised.size() > 1 && (isSuccessor || open.repeatsOtherDate(rules))) {
            return Optional.empty();
        }
        return Optional.of(
                advised.size() == 1
                        ? advised.get(0)
                        : open.findings().stream()
                                .filter(Finding::excludesUpdate)
                                .map(Finding::recommended)
                                .findFirst()
                                .orElse(Answer.UPDATE));
    }

    /** How many corrected rows an update may have missed, in a fork that has it. */
    long mayCountTwice(Pending updated, Case open) throws IOException {
        long count = 0;
        for (String other : open.others()) {
            count += unpaired.between(updated, open.id(), other);
        }
        return count;
    }

    private static Message text(
            Case open, List<Message> absences, long doubled, boolean asksMore, List<Closing.Move> moves) {
        List<Message> all =
                open.findings().stream().map(Finding::text).distinct().toList();
        List<Message> reasons = new ArrayList<>(all.stream().limit(MAX_REASONS).toList());
        if (all.size() > MAX_REASONS) {
            reasons.add(Message.of("doubt.more").with("count", all.size() - MAX_REASONS));
        }
        reasons.addAll(absences);
        if (doubled > 0) {
            reasons.add(Message.of("doubt.unpaired").with("rows", doubled));
        }
        if (!moves.isEmpty()) {
            Stream<Message> periods = moves.stream().map(move -> move.period().inWords());
            reasons.add(Message.of("closing.reason")
                    .with("periods", periods.distinct().limit(MAX_REASONS).toList()));
        }
        if (asksMore) {
            reasons.add(Message.of("doubt.asks-more"));
        }
        return Message.of("doubt.question").with("reasons", Message.all(reasons));
    }
}
