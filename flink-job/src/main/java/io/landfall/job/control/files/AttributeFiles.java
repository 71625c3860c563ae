package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.inspection.SenderInRows;
import io.landfall.engine.storage.ReadSample;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code attribute}: gives stored files the sender that a person names, or that the contract in force recognises. A file whose
 * sender changes gets a new generation under its own contract, layout and corrections.
 */
public final class AttributeFiles implements Handler {

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ReprocessFile reprocess;
    private final ClaimEach each;

    /** Takes its parts. */
    public AttributeFiles(JobContracts contracts, Hdfs hdfs, ClaimEach each) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.reprocess = new ReprocessFile(hdfs);
        this.each = each;
    }

    /** What a command means. It is kept first, so that it is the same whenever the command is carried out again. */
    private record Plan(List<Change> changes, int unknown) {}

    /** A file and its new sender; empty for none. */
    private record Change(FileRef file, String sender) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        Optional<Plan> before = commands.read(order.id(), "plan", Plan.class);
        Plan plan = before.isPresent()
                ? before.get()
                : commands.keep(order.id(), "plan", plan(order, contract), Plan.class);
        Optional<String> chosen = order.find(Argument.SENT_BY);
        ClaimEach.Claimed claimed = each.claim(
                contract.dataset(),
                plan.changes(),
                change -> reprocess.claimAfter(change.file(), order.id(), entry -> terms(entry, change, chosen)));
        return claimed.answer(
                chosen.isPresent() && !claimed.claims().isEmpty()
                        ? Message.of("sender.chosen")
                                .with("file", plan.changes().get(0).file().name())
                                .with("sender", chosen.get())
                        : Message.of("sender.found")
                                .with("files", claimed.claims().size())
                                .with("unknown", plan.unknown()));
    }

    /** A person's choice is an answer, which later generations keep. A sender that was recognised is recognised anew. */
    private static ReprocessFile.Terms terms(LedgerEntry entry, Change change, Optional<String> chosen) {
        Map<String, String> answers = new TreeMap<>(entry.allAnswers());
        answers.remove(Senders.QUESTION);
        chosen.ifPresent(name -> answers.put(Senders.QUESTION, name));
        return new ReprocessFile.Terms(
                entry.contractSha256(), entry.corrections(), answers, Map.of(Senders.QUESTION, change.sender()), true);
    }

    private Plan plan(Order order, DatasetContract contract) throws IOException, RefusedException {
        Senders senders = contract.senders();
        Optional<String> chosen = order.find(Argument.SENT_BY);
        if (senders.all().isEmpty()
                || (chosen.isPresent() && senders.named(chosen.get()).isEmpty())) {
            throw new RefusedException(senders.unknown(chosen.orElse("")));
        }
        Optional<String> fileId = order.find(Argument.FILE_ID);
        if (chosen.isPresent() && fileId.isEmpty()) {
            throw new RefusedException(Message.of("sender.which-file").with("sender", chosen.get()));
        }
        List<LedgerEntry> stored = fileId.isEmpty()
                ? hdfs.ledger().counting(contract.dataset())
                : List.of(new FileHistory(hdfs)
                        .of(contract.dataset(), fileId.get())
                        .newest()
                        .filter(entry -> entry.status() == Status.SEALED)
                        .orElseThrow(() -> new RefusedException(Message.of("sender.not-stored"))));
        List<Change> changes = new ArrayList<>();
        int unknown = 0;
        for (int i = 0; i < stored.size() && changes.size() < ChosenFiles.MOST; i++) {
            LedgerEntry entry = stored.get(i);
            boolean hasCopy =
                    entry.raw().isPresent() && hdfs.exists(entry.raw().get().path());
            if (!hasCopy && fileId.isPresent()) {
                throw new RefusedException(Message.of("reprocess.no-copy")
                        .with("file", entry.file().name()));
            }
            Optional<String> sender =
                    !hasCopy ? entry.sender() : chosen.isPresent() ? chosen : recognise(entry, contract);
            if (chosen.isPresent() || !sender.equals(entry.sender())) {
                changes.add(new Change(entry.file(), sender.orElse("")));
            }
            unknown += sender.isEmpty() ? 1 : 0;
        }
        return new Plan(changes, unknown);
    }

    /** The files of a sender who has left the contract stay theirs, unless they fit another one. */
    private Optional<String> recognise(LedgerEntry entry, DatasetContract contract) throws IOException {
        Senders senders = contract.senders();
        Optional<String> sender = Optional.ofNullable(entry.answers().get(Senders.QUESTION))
                .filter(senders.names()::contains)
                .or(() -> senders.ofPath(entry.file().name()));
        if (sender.isEmpty() && senders.haveMarks()) {
            sender = SenderInRows.of(
                    senders,
                    new ReadSample(hdfs)
                            .read(entry.parts(Part.Kind.CURATED), entry.file(), contract, Senders.MAX_ROWS));
        }
        return sender.or(() -> entry.sender().filter(name -> senders.named(name).isEmpty()));
    }

    @Override
    public boolean isLong() {
        return true;
    }

    @Override
    public boolean changesFiles() {
        return true;
    }
}
