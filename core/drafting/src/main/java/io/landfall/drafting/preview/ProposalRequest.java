package io.landfall.drafting.preview;

import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;

/** Tries changes of a proposal on its sample. Without changes, it finds out what accepting the proposal gives. */
public record ProposalRequest(ProposedContract proposed, Optional<String> changes, Path inbox)
        implements WorkerRequest<ProposalRequest.Tried> {

    /** The result in words, with the forecast if there were no changes. */
    public record Tried(Message message, Optional<Forecast> forecast) {}

    /** The work needs the job's stages. The worker has the job's jar on its class path, and the bot does not. */
    public interface Stages {
        Tried carryOut(ProposalRequest request, Hdfs hdfs) throws IOException, RefusedException;
    }

    @Override
    public Tried carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        try {
            return ServiceLoader.load(Stages.class)
                    .findFirst()
                    .orElseThrow(() -> new IOException("the job's jar is not in the bot's lib/worker"))
                    .carryOut(this, hdfs);
        } catch (RefusedException e) {
            throw new NoAnswerException(e.coded());
        }
    }

    @Override
    public Duration timeLimit() {
        return Duration.ofMinutes(10);
    }
}
