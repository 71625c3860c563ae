package io.landfall.job.ledger;

import io.landfall.contract.answer.Replacing;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.entry.StateAfter;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Why a file was processed again, and what the answers in its claim mean for its version. Release 1.1 gave all answers this way.
 *
 * @param source the entry whose raw copy was read
 */
public record Reprocessing(Claim.Reprocess order, LedgerEntry source) {
    /** Begins the command of a generation that only brings the ledger up to date. */
    static final String FOLLOWS = "follows the history ";

    private static final String REASON = "reason";

    /** Of an open unit; empty if the inbox brought it. */
    public static Optional<Reprocessing> of(Hdfs hdfs, UnitRef unit) throws IOException {
        Optional<Claim> claim = unit.isOfMany() || unit.file().generation() == 1
                ? Optional.empty()
                : LostFile.read(hdfs, Layout.claim(unit), Claim.class);
        return claim.isEmpty()
                ? Optional.empty()
                : new FileHistory(hdfs)
                        .source(claim.get())
                        .map(entry -> new Reprocessing(claim.get().reprocess().orElseThrow(), entry));
    }

    /** Whether all was decided before, and only the ledger lacks it. */
    public boolean follows() {
        return order.command().startsWith(FOLLOWS);
    }

    /** Whether it brings the answer that an unusual file is fine. */
    public boolean confirms() {
        return Unusual.FINE.equals(newAnswers().get(Unusual.questionId(source.file())));
    }

    /** Gives the changes that follow from the claims of a command a reason. */
    public static void keepReason(Hdfs hdfs, String command, Message reason) throws IOException {
        new CommandLog(hdfs).keep(command, REASON, reason, Message.class);
    }

    Change.Cause cause(Hdfs hdfs, ClosedUnit unit) throws IOException {
        Message reason = new CommandLog(hdfs)
                .read(order.command(), REASON, Message.class)
                .orElse(Message.NONE);
        Change.Kind kind = Change.Kind.REPROCESSING;
        if (!order.corrections().equals(source.corrections())) {
            kind = Change.Kind.CORRECTION;
        } else if (!newAnswers().isEmpty()) {
            kind = Change.Kind.ANSWER;
        }
        return new Change.Cause(
                follows() ? Change.Kind.REVIEW : kind, unit.unit().id(), unit.at(), order.by(), reason, 0);
    }

    private Map<String, String> newAnswers() {
        Map<String, String> answers = new TreeMap<>(order.answers());
        answers.entrySet().removeAll(source.allAnswers().entrySet());
        return answers;
    }

    /** Answers about other files act once, and doubts are found anew. */
    static LedgerEntry withoutEarlierVerdicts(LedgerEntry entry) {
        Map<String, String> answers = new TreeMap<>(entry.answers());
        answers.keySet().removeIf(Reprocessing::isAboutOthers);
        return Entries.sealed(entry)
                .answers(answers)
                .codedNotes(entry.codedNotes().stream()
                        .filter(note -> !Entries.isDoubt(note))
                        .toList())
                .build();
    }

    private static boolean isAboutOthers(String question) {
        return Stream.of(Question.Kind.REPLACES, Question.Kind.SAME_ROWS, Question.Kind.FOREIGN_ROWS)
                .anyMatch(kind -> is(kind, question));
    }

    private static boolean is(Question.Kind kind, String question) {
        return question.startsWith(kind.topic("") + "@");
    }

    boolean isRefused() {
        return order.answers().entrySet().stream()
                .anyMatch(answer ->
                        isAboutOthers(answer.getKey()) && answer.getValue().equals(Question.REFUSE));
    }

    /** The version that was read again; none if the file has never been compared with others. */
    Optional<Version> version(DatasetState state, LedgerEntry entry) {
        String path = entry.file().fileId();
        return state.version(order.version())
                .or(() -> state.versionsWith(entry.sha256()).stream()
                        .filter(version -> version.path().equals(path)
                                || version.stored().file().fileId().equals(path))
                        .max(Comparator.comparing(this::isSource).thenComparing(StateAfter::isAccepted)))
                .filter(version -> version.status() != Status.ERASED);
    }

    private boolean isSource(Version version) {
        return version.stored().file().key().equals(source.file().key());
    }

    /** Whether its version has expired meanwhile, or it was to follow a version that has other rows by now. */
    boolean isOutdated(Optional<Version> version) {
        return follows() ? version.filter(this::isSource).isEmpty() : order.wasActive() && version.isEmpty();
    }

    List<Step> steps(DatasetState state, Version known, Version fresh) {
        List<Step> steps = new ArrayList<>();
        Map<String, String> answers = newAnswers();
        answers.entrySet().stream()
                .filter(answer -> known.decision().doubt().isPresent()
                        && Doubt.versionOf(answer.getKey()).equals(Optional.of(known.id())))
                .findFirst()
                .ifPresent(answer -> Doubt.Answer.of(answer.getValue())
                        .ifPresent(choice -> steps.add(new Step.Reply(known.id(), answer.getKey(), choice))));
        steps.add(new Step.Reread(known.id(), fresh));
        if (confirms() && !follows() && StateAfter.isAccepted(known)) {
            steps.add(new Step.Confirm(known.id()));
        }
        if (follows() || order.wasActive() || answers.keySet().stream().anyMatch(Reprocessing::isAboutOthers)) {
            return steps;
        }
        boolean isKept =
                state.lost(known.id()).size() < Math.max(1, fresh.stored().rows());
        if ((known.status() == Status.WITHDRAWN || known.status() == Status.LEFT_OUT) && isKept) {
            steps.add(new Step.Restore(known.id()));
        } else if (!isSource(known)
                && source.status() == LedgerEntry.Status.FAILED
                && order.version().isEmpty()) {
            steps.add(UnitSteps.putBack(known, fresh));
        }
        return steps;
    }

    /**
     * The steps for answers in the form of 1.1, which name one other file and hold only for that.
     *
     * @param version as it is without them
     */
    List<Step> answersAboutFiles(DatasetState state, Version version) {
        Optional<Doubt> doubt = version.decision().doubt();
        boolean isForeign =
                doubt.filter(open -> open.topic() == Doubt.Topic.FOREIGN).isPresent();
        for (Map.Entry<String, String> answer : newAnswers().entrySet()) {
            String question = answer.getKey();
            if (!isAboutOthers(question) || Doubt.versionOf(question).isPresent()) {
                continue;
            }
            List<String> named = named(state, question).stream()
                    .filter(other ->
                            other.status() != Status.ERASED && !other.id().equals(version.id()))
                    .map(Version::id)
                    .toList();
            if (answer.getValue().equals(Question.REFUSE)) {
                return reply(version, doubt.isPresent(), Doubt.Answer.REFUSE);
            }
            if (isForeign) {
                return reply(version, is(Question.Kind.FOREIGN_ROWS, question), Doubt.Answer.STORE);
            }
            if (answer.getValue().equals(Replacing.REPLACE)) {
                return named.stream()
                        .<Step>map(other -> new Step.Replace(version.id(), other))
                        .toList();
            }
            return reply(
                    version,
                    doubt.filter(open -> named.containsAll(open.others())).isPresent(),
                    Doubt.Answer.ADD);
        }
        return List.of();
    }

    private static List<Step> reply(Version version, boolean fits, Doubt.Answer answer) {
        return fits ? List.of(new Step.Reply(version.id(), "", answer)) : List.of();
    }

    private static List<Version> named(DatasetState state, String question) {
        return Replacing.other(question)
                .map(other -> state.versionsWith(other.sha256()).stream()
                        .filter(version -> version.path().equals(other.fileId())
                                || version.stored().file().fileId().equals(other.fileId()))
                        .toList())
                .orElseGet(() -> state.versionsAt(question.substring(question.indexOf('@') + 1)));
    }
}
