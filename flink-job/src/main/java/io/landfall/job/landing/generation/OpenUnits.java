package io.landfall.job.landing.generation;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The units of many files of a dataset that were claimed and are not sealed yet. Claims never change, so each is read once.
 * Not safe for several threads.
 */
final class OpenUnits {
    private static final String CLAIM = ".claim";

    private final String dataset;
    private final KnownFolder folder;
    private final Map<UnitRef, Claim> claims = new HashMap<>();
    private final Map<String, Claim> byFile = new HashMap<>();

    OpenUnits(String dataset) {
        this.dataset = dataset;
        this.folder = new KnownFolder(Layout.queueOfMany(dataset));
    }

    /** Looks at the queue again. */
    void refresh(Hdfs hdfs) throws IOException {
        if (!folder.mustBeListed(hdfs)) {
            return;
        }
        Set<UnitRef> claimed = new HashSet<>();
        hdfs.each(Layout.queueOfMany(dataset), child -> unit(child.name()).ifPresent(claimed::add));
        if (claims.keySet().retainAll(claimed)) {
            byFile.values().removeIf(claim -> !claims.containsKey(claim.unit()));
        }
        for (UnitRef unit : claimed) {
            if (!claims.containsKey(unit)) {
                LostFile.read(hdfs, Layout.claim(unit), Claim.class).ifPresent(this::add);
            }
        }
    }

    private Optional<UnitRef> unit(String name) {
        String id = name.endsWith(CLAIM) ? name.substring(0, name.length() - CLAIM.length()) : "";
        return UnitRef.isOfMany(id) ? Optional.of(new UnitRef(dataset, id)) : Optional.empty();
    }

    private void add(Claim claim) {
        claims.put(claim.unit(), claim);
        claim.files().forEach(file -> byFile.put(file.file().fileId(), claim));
    }

    Optional<Claim> find(String fileId) {
        return Optional.ofNullable(byFile.get(fileId));
    }
}
