package io.landfall.job.control.contracts;

import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.preview.EditRequest;
import io.landfall.drafting.preview.ProposalRequest;
import io.landfall.drafting.preview.ProposalRequest.Tried;
import io.landfall.drafting.value.CleanNames;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tries a proposal, for the bot's worker and for {@code try}. It loads no class of Flink, and stores nothing. */
public final class TryProposal implements ProposalRequest.Stages {
    @Override
    public Tried carryOut(ProposalRequest request, Hdfs hdfs) throws IOException, RefusedException {
        ProposedContract proposed = request.proposed();
        String inbox = request.inbox().toString();
        if (request.changes().isEmpty()) {
            Forecast forecast = new ForecastProposal(hdfs, inbox).of(proposed);
            return new Tried(inWords(proposed, forecast), Optional.of(forecast));
        }
        List<Edit> edits = CleanNames.named(Edit.parse(request.changes().get()), proposed.contract());
        ProposeAgain drafting = new ProposeAgain(hdfs, inbox, Clock.systemUTC());
        Message preview = Message.of("edit.preview")
                .with("changes", EditRequest.apply(hdfs, edits, new ContractEditor(proposed.document())))
                .with("effects", effects(drafting.tried(proposed.withEdit(edits), List.of(), Optional.empty())));
        return new Tried(preview, Optional.empty());
    }

    private static Message inWords(ProposedContract proposed, Forecast forecast) {
        return Message.of("draft.forecast")
                .with("files", forecast.files())
                .with("all", proposed.paths().size())
                .with("rows", forecast.allRows())
                .with("rejected", forecast.rejected())
                .with("lacking", forecast.lacking().size());
    }

    private static Message effects(ProposedContract tried) {
        Message rows = Message.of("command.propose.done")
                .with("passing", tried.passing())
                .with("rows", tried.rows());
        return Message.of("common.lines")
                .with(
                        "lines",
                        Stream.concat(
                                        Stream.of(rows),
                                        tried.rejects().stream().limit(3).map(RejectedLine::withPlace))
                                .toList());
    }
}
