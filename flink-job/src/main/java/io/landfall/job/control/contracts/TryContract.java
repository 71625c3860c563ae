package io.landfall.job.control.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.trial.ContractEffects;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import java.io.IOException;

/** {@code try}: says what the contract in force would change for the newest files, which earlier ones may have judged. */
public final class TryContract implements Handler {
    private static final int FILES = 10;

    /** Larger files take minutes, and memory that running files need. */
    private static final long LONGEST = 64L << 20;

    private final JobContracts contracts;
    private final Hdfs hdfs;

    public TryContract(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        DatasetContract contract = contracts
                .of(order.dataset(contracts))
                .orElseThrow(() -> new RefusedException(Message.of("try.no-contract")));
        return Answer.done(new ContractEffects(hdfs).compare(contract, FILES, LONGEST));
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
