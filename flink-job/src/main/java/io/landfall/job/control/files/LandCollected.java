package io.landfall.job.control.files;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.source.CollectedInputs;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.claim.ClaimCollected;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;

/** {@code land}: takes inputs that the collector has fetched. */
public final class LandCollected implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ClaimCollected inputs;

    public LandCollected(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.inputs = new ClaimCollected(hdfs);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        DatasetContract contract = contracts.of(dataset).orElseThrow();
        // The collector removes a list when all that it names has landed.
        List<CollectedInput> fetched = hdfs.read(Layout.collectedList(dataset, order.required(Argument.LIST)))
                .map(json -> Json.read(json, CollectedInputs.class).inputs())
                .orElse(List.of());
        Claims claims = inputs.claim(contract, fetched);
        return new Answer(
                Outcome.DONE,
                Message.of("command.collected").with("inputs", fetched.size()).with("dataset", dataset),
                claims.claims(),
                claims.events());
    }
}
