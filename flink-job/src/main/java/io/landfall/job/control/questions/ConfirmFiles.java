package io.landfall.job.control.questions;

import io.landfall.contract.command.Argument;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.claim.ReprocessFile.Terms;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code confirm}: starts the next generation of files that look unusual, with the answer that they are fine and no other change. */
public final class ConfirmFiles implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ReprocessFile reprocess;
    private final ClaimEach each;

    /** Takes its parts. */
    public ConfirmFiles(JobContracts contracts, Hdfs hdfs, ClaimEach each) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.reprocess = new ReprocessFile(hdfs);
        this.each = each;
    }

    /** It is kept first, so that a command that is delivered again confirms no later file. */
    private record Plan(List<FileRef> files) {}

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Optional<Plan> before = commands.read(order.id(), "plan", Plan.class);
        Plan plan =
                before.isPresent() ? before.get() : commands.keep(order.id(), "plan", plan(order, dataset), Plan.class);
        ClaimEach.Claimed claimed =
                each.claim(dataset, plan.files(), file -> reprocess.claimAfter(file, order.id(), ConfirmFiles::terms));
        return claimed.answer(Message.of("comparison.confirm.done")
                .with("files", claimed.claims().size()));
    }

    private Plan plan(Order order, String dataset) throws IOException, RefusedException {
        Optional<String> fileId = order.find(Argument.FILE_ID);
        if (fileId.isEmpty() && !order.isOn(Argument.ALL_FILES)) {
            throw new RefusedException(Message.of("comparison.confirm.which"));
        }
        List<LedgerEntry> unusual = fileId.isEmpty()
                ? hdfs.ledger().unusual(dataset)
                : new FileHistory(hdfs)
                                .of(dataset, fileId.get())
                                .newest()
                                .filter(entry -> !Unusual.of(entry).isEmpty())
                                .stream()
                                .toList();
        if (unusual.isEmpty()) {
            throw new RefusedException(Message.of("comparison.confirm.none").with("dataset", dataset));
        }
        return new Plan(
                unusual.stream().limit(ChosenFiles.MOST).map(LedgerEntry::file).toList());
    }

    private static Terms terms(LedgerEntry entry) {
        Map<String, String> answers = new TreeMap<>(entry.allAnswers());
        answers.put(Unusual.questionId(entry.file()), Unusual.FINE);
        return new Terms(entry.contractSha256(), entry.corrections(), answers, Map.of(), true);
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
