package io.landfall.contract.internal.upgrade.audit;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The late audits of one dataset, as they are on HDFS.
 *
 * @param byName the findings and failures, by their names in {@link AuditLayout}
 * @param remaining the number of files that wait for their audit
 */
public record LateAudits(Map<String, LateAudit> byName, int remaining) {
    public static final LateAudits NONE = new LateAudits(Map.of(), 0);

    public LateAudits {
        byName = Map.copyOf(byName);
    }

    public static LateAudits read(LedgerFiles files, String dataset) throws IOException {
        return NONE.refreshed(files, dataset);
    }

    /** As they are now. It reads only those that are new. */
    public LateAudits refreshed(LedgerFiles files, String dataset) throws IOException {
        Map<String, LateAudit> now = new HashMap<>();
        int waiting = 0;
        for (String name : files.names(AuditLayout.folder(dataset))) {
            String path = AuditLayout.path(dataset, name);
            LateAudit known = byName.get(name);
            if (known != null) {
                now.put(name, known);
            } else if (AuditLayout.generation(name).isPresent()) {
                files.read(path).ifPresent(json -> now.put(name, audit(path, json)));
            } else if (name.equals(AuditLayout.PROGRESS)) {
                waiting = files.read(path).map(LateAudits::remaining).orElse(0);
            }
        }
        return new LateAudits(now, waiting);
    }

    private static LateAudit audit(String path, byte[] json) {
        try {
            return Json.read(json, LateAudit.class);
        } catch (UncheckedIOException e) {
            return LateAudit.failed(Message.of("late-audit.result-damaged").with("path", path));
        }
    }

    private static int remaining(byte[] json) {
        try {
            return Json.read(json, AuditProgress.class).remaining();
        } catch (UncheckedIOException e) {
            return 1; // The audit is unfinished, and the job writes this file anew.
        }
    }

    /** What is reported of the rows that a version has now. */
    public Optional<LateAudit> of(Version version) {
        FileRef file = version.stored().file();
        return Optional.ofNullable(byName.get(AuditLayout.finding(file)))
                .or(() -> Optional.ofNullable(byName.get(AuditLayout.failure(file))));
    }

    /** The files that still count by the generation that was audited. */
    public AuditList list(String dataset, DatasetState state) {
        List<AuditList.Listed> files = new ArrayList<>();
        for (Version version : byName.isEmpty() ? List.<Version>of() : state.counting()) {
            of(version).ifPresent(audit -> files.add(listed(version, state, audit)));
        }
        files.sort(Comparator.comparing(AuditList.Listed::group)
                .thenComparing(file -> file.audit().amountAtStake(), Comparator.reverseOrder())
                .thenComparing(file -> file.file().name()));
        return new AuditList(dataset, files, remaining);
    }

    private static AuditList.Listed listed(Version version, DatasetState state, LateAudit audit) {
        Optional<Place> place = state.place(version.path());
        return new AuditList.Listed(
                place.map(Place::file).orElse(version.stored().file()),
                audit.group(),
                place.filter(known -> state.status(known) == FileStatus.WAITS).isPresent(),
                Message.all(audit.inWords()).english(),
                audit);
    }
}
