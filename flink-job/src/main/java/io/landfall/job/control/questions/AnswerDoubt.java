package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.answer.LastingDoubts;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.history.decision.Step;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.control.questions.KeepAnswers.Scope;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KeepCorrections;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Answers the doubt of a waiting or amber version by a change, and takes such an answer back. */
final class AnswerDoubt {
    /** Begins the cause of the change that gives a lasting answer to other versions. It is not taken back for one of them. */
    private static final String FOR_OTHERS = "from now on ";

    /** An older answer is taken back by {@code undo} with its number. */
    private static final int MAX_SEARCHED_CHANGES = 10_000;

    private final Hdfs hdfs;
    private final Commits commits;
    private final OrderedChanges changes;
    private final KeepAnswers kept;
    private final Clock clock;

    AnswerDoubt(Hdfs hdfs, KeepAnswers kept, Clock clock) {
        this.hdfs = hdfs;
        this.commits = Commits.of(hdfs);
        this.changes = new OrderedChanges(hdfs, clock);
        this.kept = kept;
        this.clock = clock;
    }

    /** Whether a command is about a doubt. While a part runs release 1.1, its answer goes with a claim like any other. */
    boolean takes(Order order) throws IOException, RefusedException {
        boolean isDoubt =
                order.find(Argument.QUESTION).flatMap(Doubt::versionOf).isPresent();
        if (isDoubt && isBeyondLedger(order)) {
            changes.requireInForce();
        }
        return isDoubt && Upgrade.isFinished(hdfs);
    }

    /** Release 1.1 knows no answers for files that count, no lasting ones about other files, no single rows that end, and one version of a path. */
    private boolean isBeyondLedger(Order order) throws IOException {
        String choice = order.required(Argument.CHOICE);
        return commits.read(
                        order.required(Argument.DATASET),
                        state -> doubted(order, state)
                                .filter(version -> version.status() == Decision.Status.ACCEPTED
                                        || (choice.equals(Doubt.Answer.ADD.word()) && isAboutOwnPath(version, state)))
                                .isPresent())
                || order.isOn(Argument.LASTING)
                || choice.equals(Doubt.Answer.UPDATE.word())
                || choice.equals(Doubt.Answer.KEEP.word());
    }

    private static boolean isAboutOwnPath(Version version, DatasetState state) {
        List<String> others = version.decision().doubt().orElseThrow().others();
        return state.versionsAt(version.path()).stream().map(Version::id).anyMatch(others::contains);
    }

    Answer carryOut(Order order, DatasetContract contract, Version asked) throws IOException, RefusedException {
        Doubt.Answer choice = Doubt.Answer.of(order.required(Argument.CHOICE)).orElseThrow();
        if (choice == Doubt.Answer.KEEP
                && asked.decision().doubt().orElseThrow().question().id().equals(order.required(Argument.QUESTION))) {
            return keepCorrections(order, contract, asked);
        }
        Committed committed = changes.commit(
                order,
                changes.cause(order, Change.Kind.ANSWER, choice.label()),
                () -> List.of(new Step.Reply(asked.id(), order.required(Argument.QUESTION), choice)));
        Decision now =
                find(committed.change().versions(), asked.id()).orElse(asked).decision();
        if (now.doubt().isPresent()
                && committed.change().effect().equals(Effect.NONE)
                && now.equals(asked.decision().doubting(now.doubt()))) {
            return Answer.refused(Message.of("answer.asked-anew")
                            .with("file", asked.name())
                            .with(
                                    "choices",
                                    now.doubt().get().question().choices().stream()
                                            .map(Question.Choice::label)
                                            .toList()))
                    .with(committed);
        }
        Answer reply = OrderedChanges.reply(
                now.status() == Decision.Status.WAITING
                        ? Message.of("answer.asks-more").with("file", asked.name())
                        : Message.of("answer.decided")
                                .with("file", asked.name())
                                .with("choice", choice.label()),
                committed);
        if (choice == Doubt.Answer.REPLACE && now.status() == Decision.Status.ACCEPTED) {
            reply = new MergeTwins(hdfs, clock)
                    .after(order, contract, asked)
                    .map(reply::and)
                    .orElse(reply);
        }
        return order.isOn(Argument.LASTING) ? reply.and(makeLasting(order, contract, asked, choice)) : reply;
    }

    private Answer keepCorrections(Order order, DatasetContract contract, Version asked)
            throws IOException, RefusedException {
        return new Answer(
                Outcome.DONE,
                Message.of("cell.keep.started").with("file", asked.name()),
                List.of(new KeepCorrections(hdfs, commits, contract).impose(asked, order.id(), order.person())),
                List.of());
    }

    /** The version that the command's question names, if it has a doubt. */
    static Optional<Version> doubted(Order order, DatasetState state) {
        return Doubt.versionOf(order.required(Argument.QUESTION))
                .flatMap(state::version)
                .filter(version -> version.decision().doubt().isPresent());
    }

    static boolean isNamed(Order order, Version version) {
        return order.find(Argument.FILE_ID)
                .map(path -> path.equals(version.path())
                        || path.equals(version.stored().file().fileId()))
                .orElse(true);
    }

    /** Keeps the answer, and gives it to the other versions that it holds for. */
    private Answer makeLasting(Order order, DatasetContract contract, Version asked, Doubt.Answer choice)
            throws IOException, RefusedException {
        Doubt doubt = asked.decision().doubt().orElseThrow();
        Scope scope = Scope.of(asked.name(), Optional.of(asked.sender()).filter(id -> !id.isEmpty()));
        Message label = KeepAnswers.label(doubt.text(), choice.label());
        String question = LastingDoubts.question(doubt.topic());
        kept.add(order, List.of(kept.lasting(order, question, scope, choice.word(), label, Optional.empty())));
        LastingAnswers all = LastingAnswers.read(hdfs, contract.dataset());
        Message done = Message.of("answer.lasting-doubt").with("choice", choice.label());
        Change.Cause cause =
                new Change.Cause(Change.Kind.ANSWER, FOR_OTHERS + order.id(), clock.instant(), order.person(), done, 0);
        return OrderedChanges.reply(
                done,
                changes.commit(
                        order,
                        cause,
                        () -> commits.read(contract.dataset(), DatasetState::doubted).stream()
                                .sorted(new RelationRules(contract).order())
                                .map(version -> new Step.Review(
                                        version.id(), LastingDoubts.of(all, version.name(), version.sender())))
                                .filter(review -> review.lasting().get(doubt.topic()) == choice)
                                .toList()));
    }

    /** The number of the last change that answered the doubt or the file that a command names, while that answer holds; otherwise 0. */
    long lastAnswer(Order order) throws IOException {
        String dataset = order.required(Argument.DATASET);
        Optional<String> question = order.find(Argument.QUESTION);
        Optional<String> id = commits.read(
                dataset,
                state -> (question.isPresent()
                                ? question.flatMap(Doubt::versionOf)
                                : order.find(Argument.FILE_ID)
                                        .flatMap(state::place)
                                        .map(Place::version))
                        .flatMap(state::version)
                        .filter(version -> version.decision().doubt().isEmpty() && isNamed(order, version))
                        .map(Version::id));
        long newest = commits.read(dataset, DatasetState::number);
        for (long number = newest; id.isPresent() && number > Math.max(0, newest - MAX_SEARCHED_CHANGES); number--) {
            Change change = new History(hdfs, dataset).change(number).orElseThrow();
            Optional<Version> old = find(change.before(), id.get());
            if (old.flatMap(version -> version.decision().doubt()).isPresent()) {
                return change.cause().kind() == Change.Kind.ANSWER
                                && !change.cause().id().startsWith(FOR_OTHERS)
                        ? number
                        : 0;
            }
            if (old.isEmpty() && find(change.versions(), id.get()).isPresent()) {
                break;
            }
        }
        return 0;
    }

    /** Undoes the change of an answer, so that its version asks again. */
    Answer takeBack(Order order, long number) throws IOException, RefusedException {
        changes.requireInForce();
        Change answered = new History(hdfs, order.required(Argument.DATASET))
                .change(number)
                .orElseThrow();
        Change.Cause cause =
                new Change.Cause(Change.Kind.UNDO, order.id(), clock.instant(), order.person(), Message.NONE, number);
        return OrderedChanges.reply(
                Message.of("command.undo.done").with("change", number),
                changes.commit(order, cause, () -> List.of(new Step.Undo(answered))));
    }

    private static Optional<Version> find(List<Version> versions, String id) {
        return versions.stream().filter(version -> version.id().equals(id)).findFirst();
    }
}
