package io.landfall.job.control.files;

import io.landfall.contract.dataset.KeepRules;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.Words;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** {@code verify}: proves the accepted versions of files again, from the raw copy to the footers. Changes nothing. */
public final class VerifyFiles implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final KnownFiles files;
    private final Proof proof;
    private final Clock clock;

    public VerifyFiles(JobContracts contracts, Hdfs hdfs, Proof proof, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.files = new KnownFiles(hdfs);
        this.proof = proof;
        this.clock = clock;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        ChosenFiles chosen = ChosenFiles.of(order, contracts);
        KeepRules keep = contracts.of(chosen.dataset()).orElseThrow().arrival().keep();
        Instant now = clock.instant();
        List<Message> deviations = new ArrayList<>();
        int proven = 0;
        long rows = 0;
        int notSealed = 0;
        LedgerEntry last = null;
        List<Version> kept = new ArrayList<>();
        for (ChosenFiles.Chosen file : chosen.find(files, contracts)) {
            boolean hasRows = kept.addAll(file.versions().stream()
                    .filter(version -> version.status() == Decision.Status.ACCEPTED
                            && keep.keepsAll(version.stored().sealedAt(), now))
                    .toList());
            notSealed += hasRows ? 0 : 1;
        }
        for (Version version : kept) {
            last = files.entry(version.stored().file());
            List<Message> found = proof.deviations(last);
            FileRef file = last.file();
            found.forEach(deviation -> deviations.add(Message.of("verify.deviation")
                    .with("file", version.name())
                    .with("generation", file.generation())
                    .with("deviation", deviation)));
            proven += found.isEmpty() ? 1 : 0;
            rows += found.isEmpty() ? last.rows().read() : 0;
        }
        Message left =
                notSealed == 0 ? Message.NONE : Message.of("verify.left-out").with("files", notSealed);
        if (last == null) {
            return Answer.refused(
                    chosen.fileId().isPresent()
                            ? Message.of("verify.not-sealed")
                                    .with("fileId", chosen.fileId().get())
                                    .with("dataset", chosen.dataset())
                            : Message.of("verify.none")
                                    .with("dataset", chosen.dataset())
                                    .with("choice", chosen.inWords())
                                    .with("leftOut", left));
        }
        if (!deviations.isEmpty()) {
            String path = CommandLog.folder(order.id()) + "/deviations.txt";
            hdfs.write(
                    path, (String.join("\n", Message.inEnglish(deviations)) + "\n").getBytes(StandardCharsets.UTF_8));
            return Answer.of(
                    Outcome.FAILED,
                    Message.of("verify.failed")
                            .with("deviations", deviations.size())
                            .with("files", proven)
                            .with("first", Words.first(deviations))
                            .with("path", path)
                            .with("leftOut", left));
        }
        Message what = chosen.fileId().isPresent()
                ? Message.of("verify.one-holds")
                        .with("file", kept.get(kept.size() - 1).name())
                        .with("generation", last.file().generation())
                        .with("path", last.path())
                : Message.of("verify.many-hold")
                        .with("files", proven)
                        .with("dataset", chosen.dataset())
                        .with("choice", chosen.inWords());
        return Answer.done(
                Message.of("verify.done").with("what", what).with("rows", rows).with("leftOut", left));
    }
}
