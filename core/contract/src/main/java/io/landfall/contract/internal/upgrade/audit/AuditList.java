package io.landfall.contract.internal.upgrade.audit;

import io.landfall.contract.layout.FileRef;
import java.util.List;

/**
 * The files of a dataset that count, and of which a late audit has something to report. It is part of {@code status --json}.
 *
 * @param files by their group, and then those with the largest amounts first
 * @param remaining the number of files that wait for their audit
 */
public record AuditList(String dataset, List<Listed> files, int remaining) {

    public AuditList {
        files = List.copyOf(files);
    }

    /**
     * One version of a file.
     *
     * @param file the newest generation at its path
     * @param waits whether that generation waits for a decision, so that reading it again changes nothing
     * @param message the audit in English
     */
    public record Listed(FileRef file, LateAudit.Group group, boolean waits, String message, LateAudit audit) {}

    public List<Listed> of(LateAudit.Group group) {
        return files.stream().filter(file -> file.group() == group).toList();
    }

    /** How many files of a group {@code reprocess} would read again. */
    public long readable(LateAudit.Group group) {
        return of(group).stream().filter(file -> !file.waits()).count();
    }

    /** Whether there is anything to show. */
    public boolean hasNews() {
        return !files.isEmpty() || remaining > 0;
    }
}
