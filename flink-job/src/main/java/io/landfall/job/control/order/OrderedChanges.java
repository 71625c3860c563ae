package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Commits the changes that commands order, each once. */
public final class OrderedChanges {
    private static final String NOTHING = "unchanged";

    private final Hdfs hdfs;
    private final Commits commits;
    private final CommandLog receipts;
    private final Clock clock;

    public OrderedChanges(Hdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.commits = Commits.of(hdfs);
        this.receipts = new CommandLog(hdfs);
        this.clock = clock;
    }

    /** Finds the steps of a command that comes for the first time. */
    public interface Steps {
        List<? extends Step> find() throws IOException, RefusedException;
    }

    /** Refuses what release 1.1 would misread. */
    public void requireInForce() throws IOException, RefusedException {
        if (!Upgrade.isFinished(hdfs)) {
            throw new RefusedException(Message.of("command.not-in-force"));
        }
    }

    /** Names the person, and the reason if the command has one. */
    public Change.Cause cause(Order order, Change.Kind kind) {
        return cause(
                order,
                kind,
                order.find(Argument.REASON)
                        .map(Order::shortened)
                        .map(Message::text)
                        .orElse(Message.NONE));
    }

    public Change.Cause cause(Order order, Change.Kind kind, Message reason) {
        return new Change.Cause(
                kind,
                order.id(),
                clock.instant(),
                order.person(),
                reason,
                order.find(Argument.CHANGE).orElse(0L));
    }

    /** Commits steps. A command that changed nothing the first time changes nothing later. */
    public Committed commit(Order order, Change.Cause cause, Steps steps) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Optional<Committed> before = commits.committed(dataset, cause.id());
        if (before.isPresent()) {
            return before.get();
        }
        Committed committed = commits.commit(
                dataset,
                cause,
                receipts.read(cause.id(), NOTHING, Boolean.class).isPresent() ? List.of() : steps.find());
        if (committed.change().number() == 0) {
            receipts.keep(cause.id(), NOTHING, true, Boolean.class);
        }
        return committed;
    }

    private static Message waits(long change, HeldChange held) {
        Message moves = held.cause().kind() == Change.Kind.CONTRACT
                ? Message.all(List.of(held.effectInWords(), held.cause().reason()))
                : held.effectInWords();
        return Message.of("closing.waits").with("change", change).with("moves", moves);
    }

    /** What was done, with the number and the effect of its change. */
    public static Answer reply(Message done, Committed committed) {
        Change change = committed.change();
        if (change.held().isPresent()) {
            return Answer.done(waits(change.number(), change.held().get())).with(committed);
        }
        return Answer.done(
                        change.number() == 0
                                ? done
                                : Message.of("command.change")
                                        .with("done", done)
                                        .with("change", change.number())
                                        .with("effect", change.effect().inWords()))
                .with(committed);
    }
}
