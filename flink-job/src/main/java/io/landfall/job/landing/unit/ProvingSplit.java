package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.SplitHandOver.StoredAtLanding;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.export.RowLines;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.LayoutProof;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.key.SplitKeys;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.storage.QuarantinePart;
import io.landfall.rows.storage.RowGroupPool;
import io.landfall.rows.storage.StoreKeys;
import io.landfall.rows.storage.StoredSplit;
import io.landfall.rows.storage.WriteBehind;
import io.landfall.rows.validation.RowScreen;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the ranges of one split under temporary names, and proves the layouts of their files with the same batches. */
final class ProvingSplit implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProvingSplit.class);

    private final UnitSplit split;
    private final DatasetContract contract;
    private final OpenProofs proofs;
    private final WriteBehind writes;
    private final StoredSplit parts;
    private final Validation validation = new Validation();
    private final BatchPool pool = new BatchPool();
    private final List<Manifest.FileRange> planned;
    private final Map<String, RowScreen> screens;
    private final List<Manifest.FileRange> stored = new ArrayList<>();
    private final Map<String, RowLines> lines = new HashMap<>();
    private Optional<SeenKeys> keys = Optional.empty();
    private boolean isComplete;

    /** Inspects a doubted file in full. */
    interface Fallback {
        /** Empty if that is left until the split is given up. */
        Optional<LandedFile> inspect(FileRef file) throws IOException;
    }

    /** The splits of one file share their screens, which are kept by charset. */
    ProvingSplit(
            Hdfs hdfs,
            UnitSplit split,
            List<Manifest.FileRange> planned,
            DatasetContract contract,
            OpenProofs proofs,
            Map<String, RowScreen> screens) {
        this.planned = planned;
        this.screens = screens;
        this.split = split;
        this.contract = contract;
        this.proofs = proofs;
        this.writes = WriteBehind.start(hdfs, () -> {});
        this.parts = new StoredSplit(writes, new RowGroupPool(), split, QuarantinePart.Writers.PLAIN);
    }

    /** Gives up, and returns false, at the first file that turns out to have another layout after some of its rows were stored. */
    boolean store(Fallback fallback) throws IOException {
        Map<FileRef, List<Manifest.FileRange>> byFile = planned.stream()
                .collect(Collectors.groupingBy(range -> range.file().file(), LinkedHashMap::new, Collectors.toList()));
        try {
            for (List<Manifest.FileRange> own : byFile.values()) {
                List<RecordRange> ranges =
                        own.stream().map(Manifest.FileRange::range).toList();
                if (!new FilePass(own.get(0).file(), ranges, fallback).store()) {
                    return false;
                }
            }
            isComplete = true;
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (UnreadableFileException | RuntimeException e) {
            // The separate passes meet the same, and know what it means for the file.
            LOG.info("unit {} is proven and stored in separate passes", split.unit(), e);
        }
        return isComplete;
    }

    private final class FilePass {
        private final LandedFile file;
        private final List<RecordRange> ranges;
        private final Fallback fallback;
        private Optional<LandedFile> found;
        private boolean isRefuted;
        private boolean hasRows;

        FilePass(LandedFile file, List<RecordRange> ranges, Fallback fallback) {
            this.ranges = ranges;
            this.file = file;
            this.fallback = fallback;
            this.found = Optional.of(file);
        }

        /** Returns whether the split can go on. */
        boolean store() throws IOException {
            LocalRows.readWhile(split, file, ranges, contract, proofs.original(file.file()), pool, this::take);
            if (!isRefuted) {
                if (ranges.contains(file.ranges().get(file.ranges().size() - 1))) {
                    proofs.close(file.file());
                }
                ranges.forEach(range -> stored.add(new Manifest.FileRange(file, range)));
                return true;
            }
            if (hasRows || found.isEmpty() || !ranges.equals(file.ranges())) {
                return false;
            }
            return !found.get().goesOn()
                    || new FilePass(found.get(), found.get().ranges(), fallback).store();
        }

        private boolean take(SliceBatch batch) {
            try {
                TypedBatch typed = validation.validate(batch);
                keys = typed.keys().or(() -> keys);
                Optional<LayoutProof> proof = proofs.of(file.file());
                if (proof.isPresent() && !proof.get().accepts(screen(), batch, typed)) {
                    found = fallback.inspect(file.file());
                    isRefuted = !found.equals(Optional.of(file));
                }
                if (!isRefuted) {
                    hasRows = true;
                    lines.computeIfAbsent(file.file().key(), any -> new RowLines())
                            .add(batch);
                    parts.write(new Preprocessing().apply(typed));
                }
                return !isRefuted;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private RowScreen screen() {
            return screens.computeIfAbsent(
                    file.textCharset(),
                    charset -> new RowScreen(contract, contract.csv().in(charset)));
        }
    }

    /**
     * Publishes the parts if they are exactly what the manifest's split of this number gives, and returns whether they are.
     *
     * @param files the manifest's files without the places of their copies
     */
    boolean publish(Hdfs hdfs, Manifest manifest, Map<FileRef, LandedFile> files, SplitHandOver handOver)
            throws IOException {
        if (!isComplete
                || !manifest.contractSha256().equals(contract.sha256())
                || split.index() >= manifest.splits().size()
                || split.awaitsSql() != manifest.sql().isPresent()
                || split.ofManyFiles() != (lines.size() > 1)) {
            return false;
        }
        List<Manifest.FileRange> listed = manifest.ranges(manifest.splits().get(split.index())).stream()
                .map(range -> new Manifest.FileRange(
                        Objects.requireNonNull(files.get(range.file().file())), range.range()))
                .toList();
        if (!listed.equals(stored)) {
            return false;
        }
        List<FileResult> results = parts.finish();
        Optional<SplitKeys> written =
                keys.isPresent() ? Optional.of(StoreKeys.of(keys.get(), split, contract, writes)) : Optional.empty();
        keys = Optional.empty();
        writes.await();
        handOver.offer(hdfs, manifest, split.index(), new StoredAtLanding(results, written, lines));
        return true;
    }

    /** All ranges of the files, in order. */
    static List<Manifest.FileRange> ranges(List<LandedFile> files) {
        return files.stream()
                .flatMap(file -> file.ranges().stream().map(range -> new Manifest.FileRange(file, range)))
                .toList();
    }

    /** Removes the parts unless they are published. */
    @Override
    public void close() {
        try (writes) {
            if (keys.isPresent()) {
                keys.get().close();
            }
            parts.discard();
            writes.await();
        } catch (IOException e) {
            LOG.warn("temporary parts of unit {} may stay for the janitor: {}", split.unit(), e.toString());
        }
    }
}
