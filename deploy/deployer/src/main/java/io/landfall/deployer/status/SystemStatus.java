package io.landfall.deployer.status;

import io.landfall.contract.internal.upgrade.audit.AuditList;
import java.util.List;
import java.util.Optional;

/**
 * What runs, what became of each file, which reports exist. Its JSON form is for scripts: keys are added, never changed.
 *
 * @param healthy whether every process runs and the job does, and nothing keeps failing
 * @param processes every process that should run
 * @param job the streaming job
 * @param files the newest generation of every file, on its way or done
 * @param reports documents in the outbox
 * @param paused datasets whose files wait on HDFS
 * @param proposed datasets for which a contract is proposed
 * @param questions what files wait with
 * @param problems folders that can't be used, and what could not be found out
 * @param doubts questions about amber files, whose rows count meanwhile
 * @param upgrade why the upgrade is unfinished, if it is
 * @param audits the datasets with files of earlier releases that lost lines, could not be audited, or wait for their audit
 */
public record SystemStatus(
        boolean healthy,
        List<ProcessStatus> processes,
        JobStatus job,
        List<FileStatus> files,
        List<ReportFile> reports,
        List<PausedDataset> paused,
        List<ProposedDataset> proposed,
        List<OpenQuestion> questions,
        List<String> problems,
        List<OpenQuestion> doubts,
        Optional<String> upgrade,
        List<AuditList> audits) {

    public SystemStatus {
        processes = List.copyOf(processes);
        files = List.copyOf(files);
        reports = List.copyOf(reports);
        paused = List.copyOf(paused);
        proposed = List.copyOf(proposed);
        questions = List.copyOf(questions);
        problems = List.copyOf(problems);
        doubts = List.copyOf(doubts);
        audits = List.copyOf(audits);
    }
}
