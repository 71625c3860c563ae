package io.landfall.report.ledger;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;

/** Finds the contract that a report follows. */
@FunctionalInterface
public interface Contracts {
    /**
     * A dataset's contract.
     *
     * @throws io.landfall.report.form.ReportRefusedException if there is none, or it can't be used
     */
    DatasetContract of(String dataset) throws IOException;
}
