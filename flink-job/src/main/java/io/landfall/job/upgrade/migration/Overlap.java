package io.landfall.job.upgrade.migration;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files of a dataset that 1.0 has processed since 0.1 did. All other files keep their generation numbers, which are
 * part of the ids of events and the names of reports.
 *
 * @param decided ids of files that 1.0 has stored, withdrawn or queued; what 0.1 has of them is outdated
 * @param generations how many generations 1.0 has of its other files; those of 0.1 follow them
 */
record Overlap(Set<String> decided, Map<String, Integer> generations) {

    /** Finds it at the first call and keeps it on HDFS, since the migration itself adds to ledger and queue. */
    static Overlap of(Hdfs hdfs, String dataset, Set<String> fileIds) throws IOException {
        String path = LegacyArchive.archived("migration/" + dataset + ".json");
        if (!hdfs.exists(path)) {
            hdfs.writeNew(path, Json.bytes(find(new FileHistory(hdfs), dataset, fileIds)));
        }
        return Json.read(hdfs.readExisting(path), Overlap.class);
    }

    private static Overlap find(FileHistory history, String dataset, Set<String> fileIds) throws IOException {
        Set<String> decided = new TreeSet<>();
        for (String fileId : fileIds) {
            FileHistory.OfFile known = history.of(dataset, fileId);
            if (!known.open().isEmpty()
                    || known.closed().stream().anyMatch(entry -> entry.status().decides())) {
                decided.add(fileId);
            }
        }
        Map<String, Integer> generations = new TreeMap<>(history.newestClosed(dataset));
        generations.keySet().retainAll(fileIds);
        return new Overlap(decided, generations);
    }

    /** The generation that an old one becomes. */
    FileRef target(LegacyFile old) {
        FileRef file = old.file();
        int generation = generations.getOrDefault(file.fileId(), 0) + file.generation();
        return new FileRef(file.dataset(), file.fileId(), generation, file.name());
    }
}
