package io.landfall.job.upgrade.audit;

import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.ledger.LedgerEntry;
import java.io.IOException;
import java.util.Optional;

/** Audits one stored generation. */
@FunctionalInterface
public interface Auditor {
    /**
     * Empty if there is nothing to report. A file that can't be audited has a result with the reason.
     *
     * @throws IOException if HDFS does not answer
     */
    Optional<LateAudit> audit(LedgerEntry entry) throws IOException;
}
