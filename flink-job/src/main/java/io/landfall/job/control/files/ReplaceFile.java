package io.landfall.job.control.files;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.claim.ReprocessFile;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code replace}: processes a file again, so that it takes the place of another when it is sealed. With the files swapped, it undoes that. */
public final class ReplaceFile implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;

    public ReplaceFile(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        String fileId = order.required(Argument.FILE_ID);
        String named = order.required(Argument.OTHER);
        FileHistory history = new FileHistory(hdfs);
        LedgerEntry other = history.of(dataset, Argument.FILE_ID.accepts(named) ? named : history.idOf(dataset, named))
                .deciding()
                .filter(entry -> !entry.file().fileId().equals(fileId))
                .orElseThrow(() -> new RefusedException(Message.of("replace.no-other")
                        .with("file", Order.shortened(named))
                        .with("dataset", dataset)));
        String contract = order.latestContract(contracts);
        LastingAnswers lasting = LastingAnswers.read(hdfs, dataset);
        try {
            Claim claim = new ReprocessFile(hdfs).claim(dataset, fileId, order.id(), source -> {
                Map<String, String> answers = new TreeMap<>(source.allAnswers());
                answers.put(Replacing.question(fileId, Content.of(other)), Replacing.REPLACE);
                return new ReprocessFile.Terms(
                        contract,
                        source.corrections(),
                        answers,
                        lasting.forFile(source.file().name()),
                        false);
            });
            return new Answer(
                    Outcome.DONE,
                    Message.of("replace.started")
                            .with("file", claim.files().get(0).file().name())
                            .with("other", other.file().name()),
                    List.of(claim),
                    List.of());
        } catch (ReprocessFile.NotPossibleException e) {
            throw new RefusedException(e.coded());
        }
    }

    @Override
    public boolean changesFiles() {
        return true;
    }
}
