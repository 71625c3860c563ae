package io.landfall.job.landing.history;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.manifest.Manifest;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The units of many files of a dataset that were claimed and are not sealed yet: their files, and, once they have landed,
 * the content that these hold. Claims and manifests never change, so each is read once. Not safe for several threads.
 */
final class OpenUnits {
    private static final String CLAIM = ".claim";
    private static final String POINTER = ".json";

    private final String dataset;
    private final KnownFolder folder;
    private final Map<UnitRef, Claim> claims = new HashMap<>();
    private final Map<String, Claim> byFile = new HashMap<>();
    private final Set<UnitRef> queued = new HashSet<>();
    private final Map<UnitRef, Map<String, ContentHolder>> contents = new HashMap<>();
    private final Map<UnitRef, List<RowHolder>> rows = new HashMap<>();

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
        queued.clear();
        hdfs.each(Layout.queueOfMany(dataset), child -> {
            unit(child.name(), CLAIM).ifPresent(claimed::add);
            unit(child.name(), POINTER).ifPresent(queued::add);
        });
        if (claims.keySet().retainAll(claimed)) {
            byFile.values().removeIf(claim -> !claims.containsKey(claim.unit()));
        }
        contents.keySet().retainAll(claimed); // what was sealed meanwhile is in the ledger
        rows.keySet().retainAll(claimed);
        for (UnitRef unit : claimed) {
            if (!claims.containsKey(unit)) {
                LostFile.read(hdfs, Layout.claim(unit), Claim.class).ifPresent(this::add);
            }
        }
    }

    private Optional<UnitRef> unit(String name, String suffix) {
        String id = name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : "";
        return UnitRef.isOfMany(id) ? Optional.of(new UnitRef(dataset, id)) : Optional.empty();
    }

    private void add(Claim claim) {
        claims.put(claim.unit(), claim);
        claim.files().forEach(file -> byFile.put(file.file().fileId(), claim));
    }

    /** The claim of the open unit that a file is in. */
    Optional<Claim> find(String fileId) {
        return Optional.ofNullable(byFile.get(fileId));
    }

    /** Takes up what a unit that has just landed holds, without reading its manifest. */
    void landed(Manifest manifest) {
        contents.put(manifest.unit(), holders(manifest));
        rows.put(
                manifest.unit(),
                manifest.files().stream()
                        .flatMap(file -> RowHolder.of(file.file(), file.sha256(), file.layout()).stream())
                        .toList());
    }

    /** Who holds a content in a unit that has landed. */
    Optional<ContentHolder> holder(Hdfs hdfs, String sha256) throws IOException {
        readManifests(hdfs);
        for (Map<String, ContentHolder> of : contents.values()) {
            ContentHolder holder = of.get(sha256);
            if (holder != null) {
                return Optional.of(holder);
            }
        }
        return Optional.empty();
    }

    /** The files with a row digest in the units that have landed. */
    List<RowHolder> rowHolders(Hdfs hdfs) throws IOException {
        readManifests(hdfs);
        return rows.values().stream().flatMap(List::stream).toList();
    }

    private void readManifests(Hdfs hdfs) throws IOException {
        for (UnitRef unit : queued) {
            if (!contents.containsKey(unit) && claims.containsKey(unit)) {
                hdfs.read(Layout.manifest(unit, claims.get(unit).date()))
                        .flatMap(LostFile.unlessDamaged(Manifest::read))
                        .ifPresentOrElse(this::landed, () -> contents.put(unit, Map.of()));
            }
        }
    }

    private static Map<String, ContentHolder> holders(Manifest manifest) {
        Map<String, ContentHolder> holders = new HashMap<>();
        for (LandedFile file : manifest.files()) {
            if (file.goesOn() && file.raw().isPresent()) {
                holders.put(
                        file.sha256(), new ContentHolder(file.file(), file.raw().get()));
            }
        }
        return holders;
    }
}
