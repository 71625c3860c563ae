package io.landfall.job.control.contracts;

import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.value.CleanNames;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code accept}: puts a proposed contract into force, so that the files that wait for it are processed. */
public final class AcceptContract implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ProposedContracts proposals;
    private final ApplyContracts applying;
    private final ProposeAgain drafting;
    private final MoveIntoFolder inbox;

    public AcceptContract(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.proposals = new ProposedContracts(hdfs);
        this.applying = new ApplyContracts(hdfs, clock);
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
        this.inbox = new MoveIntoFolder(inbox);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String name = order.required(Argument.DATASET);
        Optional<ProposedContract> proposed = proposals.find(name);
        if (proposed.isEmpty()) {
            String before = new CommandLog(hdfs)
                    .read(order.id(), "dataset", String.class)
                    .orElse(name);
            if (contracts.of(before).isPresent()) {
                return Answer.done(Message.of("command.accept.before").with("dataset", before));
            }
            throw proposals.none(name);
        }
        String dataset = dataset(order, proposed.get());
        // A contract that was written by hand meanwhile stays; the files are still moved.
        boolean isNew = new ContractStore(hdfs)
                .current()
                .filter(set -> set.contracts().containsKey(dataset))
                .isEmpty();
        ProposedContract accepted = isNew && order.find(Argument.ANSWERS).isPresent()
                ? drafting.draft(order, proposed.get())
                : proposed.get();
        if (isNew
                && order.isOn(Argument.ASK)
                && accepted.answered() < accepted.questions().size()) {
            return Answer.refused(nextQuestion(accepted).message());
        }
        Document document = new Document(dataset + ContractReader.SUFFIX, document(order, accepted, dataset));
        try {
            if (isNew) {
                applying.apply(List.of(document), order.requestedBy());
            }
        } catch (InvalidContractException e) {
            throw new RefusedException(Message.text(Order.shortened(String.valueOf(e.getMessage()))));
        }
        contracts.latest();
        String folder = contracts.folderOf(dataset);
        inbox.move(
                folder,
                withCompanions(accepted)
                        .filter(path -> !path.startsWith(folder + "/"))
                        .toList(),
                hdfs);
        proposals.discard(name);
        if (!isNew) {
            return Answer.done(Message.of("command.accept.kept").with("dataset", dataset));
        }
        Message done = folder.equals(dataset)
                ? Message.of("command.accept.done").with("dataset", dataset)
                : Message.of("command.accept.in-folder")
                        .with("dataset", dataset)
                        .with("folder", folder);
        boolean isOpen = !ContractReader.read(document.name(), document.content())
                .reading()
                .open()
                .isEmpty();
        return Answer.done(isOpen ? Message.all(List.of(done, Message.of("answer.left-open"))) : done);
    }

    /** Companions move first, so that no file is processed without them. */
    private Stream<String> withCompanions(ProposedContract accepted) {
        Stream<String> companions = accepted.contract().arrival().companionSuffixes().stream()
                .flatMap(suffix -> accepted.paths().stream().map(path -> CompanionNames.dataStem(path) + suffix))
                .filter(inbox::has);
        return Stream.concat(companions, accepted.paths().stream());
    }

    /** A dataset without a folder is named after the title that a person gave it, and not after its first file. */
    private String dataset(Order order, ProposedContract proposed) throws IOException {
        String title = order.find(Argument.TITLE).orElse("");
        boolean isRenamed = !title.isEmpty()
                && (!title.equals(proposed.contract().title())
                        || proposed.edits().stream()
                                .flatMap(List::stream)
                                .anyMatch(edit -> edit.column().isEmpty() && edit.set() == Attribute.TITLE));
        if (!isRenamed || proposed.paths().stream().anyMatch(path -> path.contains("/"))) {
            return proposed.dataset();
        }
        String name = CleanNames.dataset(title);
        boolean isFree = !contracts.latest().byDataset().containsKey(name)
                && !contracts.deleted().containsKey(name)
                && proposals.find(name).isEmpty()
                && hdfs.names(Layout.ledger(name)).isEmpty();
        return new CommandLog(hdfs).keep(order.id(), "dataset", isFree ? name : proposed.dataset(), String.class);
    }

    /** With a title, later files that are named like those of the proposal follow them into the dataset. */
    private static byte[] document(Order order, ProposedContract accepted, String dataset) {
        ContractEditor editor = new ContractEditor(accepted.document());
        order.find(Argument.TITLE).ifPresent(title -> {
            editor.root().put("id", dataset);
            Edit names = new Attributes(accepted.document())
                    .adding(
                            "",
                            Attribute.INBOX_NAMES,
                            accepted.files().stream().map(FileKind::family).toList());
            Edits.apply(List.of(Edit.of("", Attribute.TITLE, title), names), editor);
        });
        return editor.document();
    }

    private static ProposalQuestion nextQuestion(ProposedContract proposal) {
        ProposedContract.Question next = proposal.questions().get(proposal.answered());
        String given = proposal.given().stream().map(place -> place + ",").collect(Collectors.joining());
        return new ProposalQuestion(proposal.dataset(), given, next.coded(), next.codedAnswers());
    }
}
