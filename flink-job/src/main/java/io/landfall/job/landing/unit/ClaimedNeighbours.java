package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.CopyFiles;
import io.landfall.reading.date.DatedFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The new files of units that are claimed and not sealed yet. An archive arrives as many units, which all land before the first one
 * counts. Each claim is read once while its dataset has files in doubt.
 */
final class ClaimedNeighbours {
    private final Hdfs hdfs;
    private final CopyFiles copies;

    /** By the paths of the claims. */
    private Map<String, List<DatedFile>> known = Map.of();

    ClaimedNeighbours(Hdfs hdfs, CopyFiles copies) {
        this.hdfs = hdfs;
        this.copies = copies;
    }

    synchronized List<DatedFile> beside(Claim own, DatasetContract contract) throws IOException {
        Map<String, List<DatedFile>> open = new LinkedHashMap<>();
        for (String folder : List.of(Layout.queue(own.about()), Layout.queueOfMany(own.about()))) {
            for (String name : hdfs.names(folder)) {
                String path = folder + "/" + name;
                if (known.containsKey(path)) {
                    open.put(path, known.get(path));
                } else if (name.endsWith(".claim") && !path.equals(Layout.claim(own.unit()))) {
                    open.put(path, read(path, contract));
                }
            }
        }
        known = open;
        return open.values().stream().flatMap(List::stream).toList();
    }

    private List<DatedFile> read(String path, DatasetContract contract) throws IOException {
        Optional<Claim> claim = LostFile.read(hdfs, path, Claim.class);
        List<DatedFile> files = new ArrayList<>();
        if (claim.isPresent() && claim.get().reprocess().isEmpty()) {
            copies.preview(claim.get(), contract).forEach(file -> files.add(Neighbours.dated(contract, file)));
        }
        return files;
    }
}
