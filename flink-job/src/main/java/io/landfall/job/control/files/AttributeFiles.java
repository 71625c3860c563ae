package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.history.file.KnownFile;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.SenderInRows;
import io.landfall.rows.storage.ReadSample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * {@code attribute}: gives stored files the sender that a person names, or that the contract in force recognises. A file whose
 * sender changes gets a new generation under its own contract, layout and corrections.
 */
public final class AttributeFiles implements Handler {

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final KnownFiles files;
    private final ClaimEach each;

    public AttributeFiles(JobContracts contracts, Hdfs hdfs, ClaimEach each) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.files = new KnownFiles(hdfs);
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
        Plan plan = commands.once(order.id(), "plan", Plan.class, () -> plan(order, contract));
        Optional<String> chosen = order.find(Argument.SENT_BY);
        Map<FileRef, String> senders = plan.changes().stream().collect(Collectors.toMap(Change::file, Change::sender));
        ClaimEach.Claimed claimed = each.again(
                order,
                plan.changes().stream().map(Change::file).toList(),
                entry -> terms(entry, senders.getOrDefault(entry.file(), ""), chosen));
        return claimed.answer(
                chosen.isPresent() && !claimed.claims().isEmpty()
                        ? Message.of("sender.chosen")
                                .with(
                                        "file",
                                        claimed.claims()
                                                .get(0)
                                                .files()
                                                .get(0)
                                                .file()
                                                .name())
                                .with("sender", chosen.get())
                        : Message.of("sender.found")
                                .with("files", claimed.claims().size())
                                .with("unknown", plan.unknown()));
    }

    /** A person's choice is an answer, which later generations keep. A sender that was recognised is recognised anew. */
    private static ReprocessFile.Terms terms(LedgerEntry entry, String sender, Optional<String> chosen) {
        Map<String, String> answers = new TreeMap<>(entry.allAnswers());
        answers.remove(Senders.QUESTION);
        chosen.ifPresent(name -> answers.put(Senders.QUESTION, name));
        return new ReprocessFile.Terms(
                entry.contractSha256(), entry.corrections(), answers, Map.of(Senders.QUESTION, sender), true, "");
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
        List<KnownFile> known = files.all(contract.dataset(), fileId);
        // The other versions of a path may be those of other senders.
        List<Version> stored = known.stream()
                .filter(file -> !file.isUnread())
                .flatMap(file -> file.accepted().stream()
                        .filter(version -> chosen.isEmpty()
                                || version.sender()
                                        .equals(file.current().orElseThrow().sender())))
                .toList();
        if (stored.isEmpty() && fileId.isPresent()) {
            throw new RefusedException(Message.of("sender.not-stored"));
        }
        List<Change> changes = new ArrayList<>();
        int unknown = 0;
        for (int i = 0; i < stored.size() && changes.size() < ChosenFiles.MOST; i++) {
            LedgerEntry entry = files.entry(stored.get(i).stored().file());
            boolean hasCopy =
                    entry.raw().isPresent() && hdfs.exists(entry.raw().get().path());
            if (!hasCopy && fileId.isPresent()) {
                throw new RefusedException(Message.of("reprocess.no-copy")
                        .with("file", entry.file().name()));
            }
            Optional<String> sender = !hasCopy
                    ? entry.sender()
                    : chosen.isPresent() ? chosen.map(senders::nameOf) : recognise(stored.get(i), entry, contract);
            if (chosen.isPresent()
                    || !sender.map(senders::idOf).equals(entry.sender().map(senders::idOf))) {
                changes.add(new Change(entry.file(), sender.orElse("")));
            }
            unknown += sender.isEmpty() ? 1 : 0;
        }
        return new Plan(changes, unknown);
    }

    /** Renamed files, and those of a sender who has left the contract, keep their sender unless they fit another one. */
    private Optional<String> recognise(Version version, LedgerEntry entry, DatasetContract contract)
            throws IOException {
        Senders senders = contract.senders();
        Optional<String> sender = Optional.ofNullable(entry.answers().get(Senders.QUESTION))
                .map(senders::nameOf)
                .filter(senders.names()::contains)
                .or(() -> senders.ofPath(version.name()));
        if (sender.isEmpty() && senders.haveMarks()) {
            sender = SenderInRows.of(
                    senders,
                    new ReadSample(hdfs)
                            .read(entry.parts(Part.Kind.CURATED), entry.file(), contract, Senders.MAX_ROWS));
        }
        return sender.or(() -> entry.sender()
                .filter(name -> senders.named(name).isEmpty() || !version.id().startsWith(version.path())));
    }
}
