package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.preview.EditRequest;
import io.landfall.drafting.preview.FormulaRequest;
import io.landfall.drafting.preview.MatchRequest;
import io.landfall.drafting.preview.ProposalRequest;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** {@code try} and {@code match}: carries out the requests of the bot's worker. Changes no contract. */
public final class TryContract implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final String inbox;

    public TryContract(JobContracts contracts, Hdfs hdfs, String inbox) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inbox = inbox;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        return Answer.done(order.verb().equals(Verb.MATCH.word()) ? matched(order) : tried(order));
    }

    private Message matched(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        Optional<String> name = order.find(Argument.PROPOSAL);
        Optional<ProposedContract> other =
                name.isEmpty() ? Optional.empty() : Optional.of(new ProposedContracts(hdfs).required(name.get()));
        return new MatchRequest(dataset, other).carryOut(hdfs);
    }

    private Message tried(Order order) throws IOException, RefusedException {
        Optional<ProposedContract> proposed = new ProposedContracts(hdfs).find(order.required(Argument.DATASET));
        String dataset = proposed.isPresent() ? proposed.get().dataset() : order.dataset(contracts);
        Optional<String> changes = order.find(Argument.CHANGES);
        Optional<String> subject = order.find(Argument.PREVIEW);
        if (subject.isPresent()) {
            FormulaRequest request =
                    new FormulaRequest(dataset, changes.orElse("[]"), subject.get(), proposed, Path.of(inbox));
            FormulaPreview preview = request.carryOut(hdfs);
            hdfs.write(FormulaPreview.path(order.id()), Json.bytes(preview));
            return preview.mistake().map(FormulaPreview.Mistake::message).orElse(Message.of("sql.no-mistakes"));
        }
        if (proposed.isEmpty()) {
            return new EditRequest(dataset, changes).carryOut(hdfs);
        }
        ProposalRequest request = new ProposalRequest(proposed.get(), changes, Path.of(inbox));
        return new TryProposal().carryOut(request, hdfs).message();
    }
}
