package io.landfall.report.ledger;

import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import java.util.List;
import java.util.Optional;

/**
 * A version whose rows are read, or the newest generation of a file that has none to read.
 *
 * @param id its {@code _file_id} in the tables of a form: that of its rows, with the generation if several versions share it
 * @param label its name, with its date if several versions share the name
 * @param sender as the contract calls it today; empty if it is unknown
 * @param ended its rows that do not count
 */
public record SourceFile(
        String id,
        String label,
        String sender,
        FileStatus status,
        LedgerEntry entry,
        Optional<Version> version,
        RowSet ended) {

    /** Its path in the dataset's folder. */
    public String name() {
        return version.map(Version::name).orElse(entry.file().name());
    }

    public boolean hasRows() {
        return version.isPresent();
    }

    /** Its status in the words of the ledger, which forms and records use. */
    public LedgerEntry.Status outcome() {
        return hasRows() ? LedgerEntry.Status.SEALED : entry.status();
    }

    /** The entries that name the parts of some files. */
    public static List<LedgerEntry> entries(List<SourceFile> files) {
        return files.stream().map(SourceFile::entry).toList();
    }
}
