package io.landfall.job.ledger.log;

import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.ledger.LedgerEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** What the log has of each file. It quotes no cell, since values can't be erased from a log. */
public final class LogLines {
    /** Each line is flushed under the lock of the dataset, and a unit may have thousands of files. */
    private static final int FILES_PER_LINE = 10;

    private LogLines() {}

    public static List<String> of(List<? extends FileOutcome> entries) {
        List<String> lines = new ArrayList<>();
        for (int first = 0; first < entries.size(); first += FILES_PER_LINE) {
            lines.add(entries.subList(first, Math.min(entries.size(), first + FILES_PER_LINE)).stream()
                    .map(entry -> entry.file().name() + " (" + outcome(entry) + ")")
                    .collect(Collectors.joining("; ")));
        }
        return lines;
    }

    private static String outcome(FileOutcome entry) {
        if (entry.status() == LedgerEntry.Status.SEALED) {
            return entry.rows().stored() + " of " + entry.rows().read() + " rows stored";
        }
        return entry.question().isPresent() ? "waits" : entry.status().name().toLowerCase(Locale.ROOT);
    }
}
