package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.comparison.ClosedRules;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.history.decision.Step;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Wraps a verb that changes the contract. A contract that a closed period keeps out of force becomes a held change. */
public final class HoldContract implements Handler {
    private static final String HELD = "held-contract";

    private final Handler verb;
    private final Hdfs hdfs;
    private final OrderedChanges changes;
    private final CommandLog commands;

    public HoldContract(Handler verb, Hdfs hdfs, Clock clock) {
        this.verb = verb;
        this.hdfs = hdfs;
        this.changes = new OrderedChanges(hdfs, clock);
        this.commands = new CommandLog(hdfs);
    }

    /** It is kept first, so that a replay never applies the contract. */
    private record Plan(String sha256, Message differences) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Optional<Plan> before = commands.read(order.id(), HELD, Plan.class);
        if (before.isPresent()) {
            return hold(order, before.get());
        }
        try {
            return verb.carryOut(order);
        } catch (InvalidEditException e) {
            if (e.getCause() instanceof ClosedRules.AlteredException altered) {
                return hold(
                        order,
                        commands.keep(order.id(), HELD, new Plan(altered.sha256(), altered.differences()), Plan.class));
            }
            throw e;
        }
    }

    private Answer hold(Order order, Plan plan) throws IOException, RefusedException {
        Change.Cause cause = changes.cause(order, Change.Kind.CONTRACT, plan.differences());
        return OrderedChanges.reply(
                Message.NONE,
                changes.commit(
                        order, cause, () -> List.of(step(hdfs, order.required(Argument.DATASET), plan.sha256()))));
    }

    static Step.HoldContract step(Hdfs hdfs, String dataset, String sha256) throws IOException, RefusedException {
        return new Step.HoldContract(
                sha256, Commits.of(hdfs).closedMoves(new ContractStore(hdfs).contract(dataset, sha256)));
    }
}
