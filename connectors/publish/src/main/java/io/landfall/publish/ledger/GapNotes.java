package io.landfall.publish.ledger;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps the {@link TargetGaps} on HDFS up to date. It asks HDFS only when they have changed. */
final class GapNotes {
    private final WebHdfs hdfs;
    private Optional<Map<String, List<TargetGaps.Gap>>> written = Optional.empty();

    GapNotes(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Takes the gaps of each target, by dataset. */
    void update(List<Map<String, List<TargetGaps.Gap>>> targets) throws IOException, InterruptedException {
        Map<String, List<TargetGaps.Gap>> all = new HashMap<>();
        targets.forEach(target -> target.forEach((dataset, gaps) ->
                all.computeIfAbsent(dataset, any -> new ArrayList<>()).addAll(gaps)));
        all.values().removeIf(List::isEmpty);
        if (written.equals(Optional.of(all))) {
            return;
        }
        written = Optional.empty();
        for (Map.Entry<String, List<TargetGaps.Gap>> dataset : all.entrySet()) {
            hdfs.replace(TargetGaps.path(dataset.getKey()), Json.bytes(new TargetGaps(dataset.getValue())));
        }
        for (String dataset : TargetGaps.datasets(new WebHdfsFiles(hdfs))) {
            if (!all.containsKey(dataset)) {
                hdfs.delete(TargetGaps.path(dataset));
            }
        }
        written = Optional.of(all);
    }
}
