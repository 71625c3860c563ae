package io.landfall.chaos.oracle;

import io.landfall.chaos.files.PlannedFile;
import io.landfall.samples.SampleError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the rows of one sealed file with the rows that were generated for it. */
final class FileCheck {
    private final PlannedFile file;
    private final SealedFile entry;
    private final Findings findings;
    private final Map<Long, String> good = new HashMap<>();
    private final Map<Long, String> bad = new HashMap<>();
    private final Map<String, Long> rejects = new TreeMap<>();
    private long skipped;

    FileCheck(PlannedFile file, SealedFile entry, Findings findings) {
        this.file = file;
        this.entry = entry;
        this.findings = findings;
    }

    /** Generates the rows again, and compares the entry's counts with them. */
    void expect() {
        String fileId = entry.fileId();
        file.read(row -> {
            if (file.skips(row)) {
                skipped++;
            } else if (row.reject().isPresent()) {
                SampleError.Reject reject = row.reject().get();
                add(bad, StoredRow.bad(row.number(), fileId, row.line(), reject, row.raw()));
                rejects.merge(reject.key(), 1L, Long::sum);
            } else {
                add(good, StoredRow.good(file.id(row.number()), row.number(), fileId, row.values()));
            }
        });
        expect("read", file.rows());
        expect("stored", good.size());
        expect("quarantined", bad.size());
        expect("skipped", skipped);
        if (!entry.rejectsByRule().equals(rejects)) {
            deviation("the ledger counts bad rows by rule as " + entry.rejectsByRule() + ", there are " + rejects);
        }
        findings.expected(good.size(), bad.size(), skipped);
    }

    private static void add(Map<Long, String> rows, StoredRow row) {
        rows.put(row.key(), row.content());
    }

    private void expect(String word, long rows) {
        if (entry.rows(word) != rows) {
            deviation("the ledger says " + entry.rows(word) + " rows " + word + ", there are " + rows);
        }
    }

    /** Compares the good rows that are stored with those that were generated. */
    void good(List<StoredRow> stored) {
        compare(good, stored);
    }

    /** Compares the bad rows in quarantine with those that were generated. */
    void bad(List<StoredRow> stored) {
        compare(bad, stored);
    }

    private void compare(Map<Long, String> generated, List<StoredRow> stored) {
        Map<Long, String> missing = new HashMap<>(generated);
        for (StoredRow row : stored) {
            String expected = missing.remove(row.key());
            if (expected == null) {
                boolean again = generated.containsKey(row.key());
                findings.doubled(located(row.content() + (again ? " is stored again" : " is no such row of the file")));
            } else if (!expected.equals(row.content())) {
                deviation(expected + " was changed to " + row.content());
            }
        }
        missing.values().forEach(row -> findings.lost(located(row + " is not stored")));
    }

    private void deviation(String what) {
        findings.deviation(located(what));
    }

    private String located(String what) {
        return file.path() + ": " + what + "; " + entry.path();
    }
}
