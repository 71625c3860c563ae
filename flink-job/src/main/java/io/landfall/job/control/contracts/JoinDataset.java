package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.sample.FileKind;
import io.landfall.job.arrival.FolderRules;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * {@code join}: moves the files of a proposal, or one file outside of all datasets, into an existing dataset. Its contract gets the
 * edits that match their columns, and their name, so that later files follow by themselves.
 */
public final class JoinDataset implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ContractChanges changes;
    private final MoveIntoFolder inbox;

    /** Paths below the inbox, kept once the contract is changed. */
    private record Plan(List<String> files) {}

    public JoinDataset(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.changes = new ContractChanges(contracts, hdfs, clock);
        this.inbox = new MoveIntoFolder(inbox);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Attributes target = new Attributes(changes.document(order));
        Plan plan = commands.once(order.id(), "plan", Plan.class, () -> prepare(order, target));
        inbox.move(target.contract().folder(), plan.files(), hdfs);
        Optional<String> proposal = order.find(Argument.PROPOSAL);
        if (proposal.isPresent()) {
            new ProposedContracts(hdfs).discard(proposal.get());
        }
        return Answer.done(Message.of("edit.joined")
                .with("files", plan.files().size())
                .with("dataset", target.contract().title()));
    }

    private Plan prepare(Order order, Attributes target) throws IOException, RefusedException {
        Collection<DatasetContract> datasets = contracts.latest().byDataset().values();
        List<String> files = candidates(order).stream()
                .filter(inbox::has)
                .filter(file -> datasets.stream().noneMatch(contract -> takes(contract, file)))
                .toList();
        if (files.isEmpty()) {
            throw new RefusedException(Message.of("edit.no-files"));
        }
        for (String file : files) {
            if (inbox.has(target.contract().folder() + "/" + file.substring(file.indexOf('/') + 1))) {
                throw new RefusedException(Message.of("edit.name-taken")
                        .with("file", file)
                        .with("dataset", target.contract().title()));
            }
        }
        List<Edit> edits = new ArrayList<>(ContractChanges.edits(order, target.contract()));
        edits.add(target.adding(
                "", Attribute.INBOX_NAMES, files.stream().map(FileKind::family).toList()));
        changes.save(order, target, edits);
        return new Plan(files);
    }

    private List<String> candidates(Order order) throws IOException, RefusedException {
        Optional<String> proposal = order.find(Argument.PROPOSAL);
        if (proposal.isEmpty()) {
            return order.find(Argument.NAME).stream().toList();
        }
        ProposedContract proposed = new ProposedContracts(hdfs).required(proposal.get());
        Set<String> files = new LinkedHashSet<>(proposed.paths());
        if (!proposed.contract().sharesFolder()) {
            files.addAll(inbox.filesIn(proposed.contract().folder()));
        }
        return List.copyOf(files);
    }

    private static boolean takes(DatasetContract contract, String path) {
        String[] parts = path.split("/", 2);
        return parts[0].equals(contract.folder())
                && (!contract.sharesFolder()
                        || parts.length == 1
                        || FolderRules.claims(contract).test(parts[1]));
    }
}
