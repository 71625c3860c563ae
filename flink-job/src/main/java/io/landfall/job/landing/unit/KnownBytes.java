package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KnownContent;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the files of a claim that need not be read. This only saves work: sealing recognises known bytes too. */
final class KnownBytes {
    private static final Logger LOG = LoggerFactory.getLogger(KnownBytes.class);

    private final Hdfs hdfs;
    private final Claim claim;
    private final KnownContent content;
    private final FileHistory history;
    private final Map<String, FileRef> inUnit = new HashMap<>();

    KnownBytes(Hdfs hdfs, Claim claim, DatasetContract contract) {
        this.hdfs = hdfs;
        this.claim = claim;
        this.content = new KnownContent(contract);
        this.history = new FileHistory(hdfs);
    }

    /** The entries of the versions that files repeat. */
    Map<FileRef, LedgerEntry> inDataset(List<CopiedFile> files, Function<CopiedFile, List<KeptCompanion>> companions)
            throws IOException {
        Map<FileRef, LedgerEntry> entries = new HashMap<>();
        if (claim.reprocess().isPresent()
                || claim.about().equals(Layout.PROBE)
                || history.awaitsEarlier(claim.unit())) {
            return entries;
        }
        try {
            Map<FileRef, Version> known = Commits.of(hdfs).read(claim.about(), state -> {
                Map<FileRef, Version> found = new LinkedHashMap<>();
                files.stream()
                        .filter(CopiedFile::isCopied)
                        .forEach(file -> content.repeated(state, file.file(), file.sha256(), companions.apply(file))
                                .ifPresent(version -> found.put(file.file(), version)));
                return found;
            });
            Map<String, LedgerEntry> stored = new History(hdfs, claim.about()).entries(known.values());
            known.forEach((file, version) -> entries.put(file, Objects.requireNonNull(stored.get(version.id()))));
        } catch (FileNotFoundException | UncheckedIOException e) {
            LOG.warn("files of {} are read, since what is known of them is damaged: {}", claim.about(), e.getMessage());
        }
        return entries;
    }

    /** An earlier file of the unit that goes on with the same bytes. */
    Optional<FileRef> inUnit(CopiedFile file) {
        return Optional.ofNullable(inUnit.get(file.sha256()))
                .filter(other -> !file.isRefused() && content.areTwins(file.file(), other));
    }

    void goesOn(CopiedFile file) {
        inUnit.putIfAbsent(file.sha256(), file.file());
    }
}
