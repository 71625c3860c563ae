package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.CandidateContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.sql.SqlCheck;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code check}: runs the SQL of a contract that is about to be applied. It fails with the first mistake. */
public final class CheckContract implements Handler {
    private final Hdfs hdfs;

    public CheckContract(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        Map<String, String> candidates = hdfs.read(Layout.checkedContracts(order.required(Argument.LIST)))
                .map(json -> Json.read(json, CandidateContracts.class).contracts())
                .orElse(Map.of());
        Map<String, DatasetContract> contracts = new HashMap<>();
        load(dataset, candidates, contracts);
        DatasetContract contract = contracts.get(dataset);
        if (contract == null) {
            throw new RefusedException(Message.of("try.no-contract"));
        }
        return SqlCheck.problem(contract, contracts)
                .map(problem -> Answer.failed(Message.text(problem.toString())))
                .orElseGet(() -> Answer.done(Message.of("sql.no-mistakes")));
    }

    /** Loads the contract of a dataset, and those of all datasets that it reads. */
    private void load(String dataset, Map<String, String> candidates, Map<String, DatasetContract> loaded)
            throws IOException {
        String sha256 = candidates.get(dataset);
        if (sha256 == null || loaded.containsKey(dataset)) {
            return;
        }
        DatasetContract contract = new ContractStore(hdfs).contract(dataset, sha256);
        loaded.put(dataset, contract);
        for (String other : contract.sql().map(ContractSql::datasets).orElse(List.of())) {
            load(other, candidates, loaded);
        }
    }
}
