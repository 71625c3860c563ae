package io.landfall.job.upgrade.audit;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.job.config.JobContracts;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Audits each generation that counts and has no statement, once. Such a one may turn up at any time: after an undo, a rollback, or
 * from a unit that an earlier release has landed. No row and no ledger entry changes. Not safe for several threads.
 */
public final class AuditStoredFiles {
    private static final Logger LOG = LoggerFactory.getLogger(AuditStoredFiles.class);

    private final Hdfs hdfs;
    private final JobContracts contracts;
    private final Auditor auditor;
    private final Clock clock;
    private final Map<String, AuditDataset> datasets = new HashMap<>();
    private final Map<String, String> problems = new HashMap<>();

    private interface Step {
        void take() throws IOException;
    }

    public AuditStoredFiles(Hdfs hdfs, JobContracts contracts, long rangeBytes, Clock clock) {
        this(hdfs, contracts, new AuditStoredFile(hdfs, rangeBytes), clock);
    }

    public AuditStoredFiles(Hdfs hdfs, JobContracts contracts, Auditor auditor, Clock clock) {
        this.hdfs = hdfs;
        this.contracts = contracts;
        this.auditor = auditor;
        this.clock = clock;
    }

    /**
     * Audits all files that are due. All datasets are planned first, so that each shows how many files wait. One that fails does not hold
     * up the others, and is tried again by the next call.
     *
     * @throws IOException if HDFS does not answer, or the thread is interrupted
     */
    public void auditDue() throws IOException {
        List<String> names = new ArrayList<>(hdfs.names(Layout.LEDGER));
        names.removeIf(name -> !FileRef.isDataset(name) || name.equals(Layout.PROBE) || name.equals(Layout.NO_DATASET));
        names.removeAll(contracts.deleted().keySet());
        datasets.keySet().retainAll(names);
        List<String> planned = new ArrayList<>();
        for (String name : names) {
            if (succeeds(name, () -> of(name).plan())) {
                planned.add(name);
            }
        }
        for (String name : planned) {
            if (succeeds(name, () -> audit(name))) {
                problems.remove(name);
            }
        }
    }

    private void audit(String name) throws IOException {
        AuditDataset dataset = of(name);
        while (dataset.hasNext() && !contracts.deleted().containsKey(name)) {
            requireRunning();
            dataset.auditNext();
        }
    }

    private AuditDataset of(String name) throws IOException {
        AuditDataset dataset = datasets.get(name);
        if (dataset == null) {
            dataset = new AuditDataset(hdfs, name, auditor, clock);
            datasets.put(name, dataset);
        }
        return dataset;
    }

    private boolean succeeds(String dataset, Step step) throws IOException {
        try {
            step.take();
            return true;
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            requireRunning();
            hdfs.exists(Layout.LEDGER); // throws if HDFS as a whole does not answer
            if (!e.toString().equals(problems.put(dataset, e.toString()))) {
                LOG.error("the stored files of {} can't be audited; trying again", dataset, e);
            }
            return false;
        }
    }

    private static void requireRunning() throws InterruptedIOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the job ended while stored files were audited");
        }
    }
}
