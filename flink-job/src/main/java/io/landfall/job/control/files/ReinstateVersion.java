package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.OrderedChanges;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** {@code reinstate}: lets a version that is kept count again, in place of its edit or replacement. Of an erased one, it lets the next copy count. */
public final class ReinstateVersion implements Handler {
    private final JobContracts contracts;
    private final KnownFiles files;
    private final OrderedChanges changes;

    public ReinstateVersion(JobContracts contracts, Hdfs hdfs, Clock clock) {
        this.contracts = contracts;
        this.files = new KnownFiles(hdfs);
        this.changes = new OrderedChanges(hdfs, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        changes.requireInForce();
        Version version =
                version(files, dataset, order.required(Argument.FILE_ID), order.required(Argument.GENERATION));
        Committed committed = changes.commit(order, changes.cause(order, Change.Kind.RESTORATION), () -> {
            if (version.status() == Decision.Status.WAITING) {
                throw new RefusedException(Message.of("answer.first").with("file", version.name()));
            }
            return List.of(new Step.Restore(version.id()));
        });
        Version now = committed.change().versions().stream()
                .filter(each -> each.id().equals(version.id()))
                .findFirst()
                .orElse(version);
        return OrderedChanges.reply(
                switch (now.status()) {
                    case ACCEPTED -> Message.of("command.reinstate.done").with("file", now.name());
                    case WAITING ->
                        EndedCorrections.in(committed.change(), now)
                                .orElse(Message.of("command.reinstate.waits").with("file", now.name()));
                    case ERASED -> Message.of("command.reinstate.erased").with("file", now.name());
                    default -> Message.of("command.reinstate.replaced").with("file", now.name());
                },
                committed);
    }

    static Version version(KnownFiles files, String dataset, String path, long generation)
            throws IOException, RefusedException {
        Optional<LedgerEntry> entry = files.entry(dataset, path, generation);
        Optional<Version> version = entry.isPresent() ? files.versionOf(entry.get()) : Optional.empty();
        return version.orElseThrow(() ->
                new RefusedException(Message.of("command.reinstate.unknown").with("generation", generation)));
    }
}
