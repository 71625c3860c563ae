package io.landfall.job.upgrade.migration;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.upgrade.migration.StoredInputs.Copy;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.Hdfs.Child;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What 0.1 stored, in {@link LegacyLayout#ARCHIVE}. Both formats use the same paths for raw copies and parts, so the old
 * ones must move before anything lands. Where 1.0 has run on the same data, its units stay in place.
 */
final class LegacyArchive {
    private static final String FILLED = archived("migration/archived");
    private static final String BUNDLES = "bundles";
    private static final String MANIFEST = "/manifest.json";

    private final Hdfs hdfs;

    LegacyArchive(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    static String archived(String path) {
        return LegacyLayout.ARCHIVE + "/" + path;
    }

    /** Moves what is not moved yet. Each move is one rename. */
    void fill() throws IOException {
        if (hdfs.exists(FILLED)) {
            return;
        }
        // The job can't read the state of 0.1, and needs none.
        for (String folder : List.of("flink/checkpoints", "flink/savepoints")) {
            for (Child state : hdfs.list(folder)) {
                move(state);
            }
        }
        for (Child dataset : hdfs.list(Layout.LEDGER)) {
            for (Child entry : hdfs.list(dataset.path())) {
                if (entry.name().equals(BUNDLES) || entry.name().endsWith(".json")) {
                    move(entry);
                }
            }
        }
        for (Child dataset : hdfs.list(Layout.QUEUE)) {
            moveUnits(dataset.name(), dataset.path());
        }
        for (String folder : List.of(Layout.RAW, "curated", "quarantine")) {
            for (Child dataset : hdfs.list(folder)) {
                for (Child day : hdfs.list(dataset.path())) {
                    moveUnits(dataset.name(), day.path());
                }
            }
        }
        moveContentHolders();
        hdfs.write(FILLED, new byte[0]);
    }

    private void moveUnits(String dataset, String folder) throws IOException {
        for (Child child : hdfs.list(folder)) {
            if (child.name().startsWith(".") || child.path().equals(Layout.queueOfMany(dataset))) {
                continue;
            }
            String unit = child.name().replaceFirst("(-r\\d+)?\\..*", "");
            if (!UnitRef.isId(unit) || !isCurrent(new UnitRef(dataset, unit))) {
                move(child);
            } else if (child.folder() && isLegacy(child.path() + MANIFEST)) {
                // 1.0 failed the files in the queue of 0.1, and only their manifests describe them.
                hdfs.write(archived(child.path() + MANIFEST), hdfs.readExisting(child.path() + MANIFEST));
            }
        }
    }

    private void moveContentHolders() throws IOException {
        for (Child dataset : hdfs.list("content")) {
            for (Child holder : hdfs.list(dataset.path())) {
                if (isLegacy(holder.path())) {
                    move(holder);
                }
            }
        }
    }

    private boolean isCurrent(UnitRef unit) throws IOException {
        return hdfs.exists(Layout.ledger(unit))
                || LostFile.read(hdfs, Layout.claim(unit), Claim.class).isPresent();
    }

    private boolean isLegacy(String path) throws IOException {
        return LostFile.read(hdfs, path, JsonNode.class)
                .filter(json -> json.has("rawPath"))
                .isPresent();
    }

    private void move(Child child) throws IOException {
        hdfs.move(child.path(), archived(child.path()));
    }

    /** The datasets of users. Files of no dataset were never copied, and are still in the inbox. */
    Set<String> datasets() throws IOException {
        Set<String> datasets = new TreeSet<>(hdfs.names(archived(Layout.LEDGER)));
        datasets.addAll(hdfs.names(archived(Layout.RAW)));
        datasets.removeAll(Set.of(Layout.NO_DATASET, Layout.PROBE));
        return datasets;
    }

    /** A path for each single file and bundle of a dataset: its ledger, or its manifest if it was not sealed yet. */
    List<String> records(String dataset) throws IOException {
        Map<String, String> byUnit = new TreeMap<>();
        String ledger = archived(Layout.ledger(dataset));
        for (String folder : List.of(ledger, ledger + "/" + BUNDLES)) {
            hdfs.each(folder, entry -> {
                if (!entry.folder() && !entry.name().startsWith(".")) {
                    byUnit.put(entry.name().replaceFirst("\\.jsonl?$", ""), entry.path());
                }
            });
        }
        for (Child day : hdfs.list(archived(Layout.RAW + "/" + dataset))) {
            for (Child unit : hdfs.list(day.path())) {
                String manifest = unit.path() + (UnitRef.isId(unit.name()) ? MANIFEST : "/bundle.json");
                if (unit.folder() && !byUnit.containsKey(unit.name()) && hdfs.exists(manifest)) {
                    byUnit.put(unit.name(), manifest);
                }
            }
        }
        return List.copyOf(byUnit.values());
    }

    /** The raw copies of files and of their companions. */
    StoredInputs inputs(List<LegacyFile> files) throws IOException {
        Map<String, Copy> copies = new HashMap<>();
        for (LegacyFile file : files) {
            for (KeptCompanion companion : file.companions()) {
                if (!companion.path().isEmpty()) {
                    copies.put(companion.fileName(), locate(new RawCopy(companion.path(), 0), companion.sha256()));
                }
            }
            Optional<RawCopy> raw = file.raw();
            if (raw.isPresent()) {
                copies.put(file.file().name(), locate(raw.get(), file.sha256()));
            }
        }
        return new StoredInputs(hdfs, copies);
    }

    private Copy locate(RawCopy old, String sha256) throws IOException {
        String moved = archived(old.path());
        return new Copy(hdfs.exists(moved) ? new RawCopy(moved, old.offset()) : old, sha256);
    }
}
