package io.landfall.job.landing.unit;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.history.ContentHolder;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Knows by SHA-256 which generation holds a content, so that the same content isn't stored twice. A file that is landed
 * alone enters itself here; those of units of many are known by their manifest and ledger.
 */
final class ContentHolders {
    private static final String SUFFIX = ".json";

    private final Hdfs hdfs;
    private final FileHistory history;

    ContentHolders(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
    }

    /** Whether the files of a claim can be duplicates: new ones, and one that waited or failed and whose content does not count. */
    boolean mayRepeat(Claim claim) throws IOException {
        if (claim.reprocess().isEmpty()) {
            return true;
        }
        FileHistory.OfFile known =
                history.of(claim.unit().dataset(), claim.files().get(0).file().fileId());
        Optional<String> counting = known.newestSealed().map(LedgerEntry::sha256);
        return history.source(claim)
                .filter(source -> source.status() == Status.FAILED && !counting.equals(Optional.of(source.sha256())))
                .isPresent();
    }

    /** Enters a file that lands alone and goes on, unless another one holds its content by now; gives that one. */
    Optional<ContentHolder> enter(CopiedFile file, RawCopy raw) throws IOException {
        String dataset = file.file().dataset();
        synchronized (history.contentLock(dataset)) {
            ContentHolder other =
                    holders(UnitRef.of(file.file()), List.of(file)).get(file.sha256());
            if (other == null) {
                hdfs.write(Layout.content(dataset, file.sha256()), Json.bytes(new ContentHolder(file.file(), raw)));
            }
            return Optional.ofNullable(other);
        }
    }

    /** The files of other units that have the content of one of these, and whose rows count or are on their way to; by SHA-256. */
    Map<String, ContentHolder> holders(UnitRef unit, List<CopiedFile> files) throws IOException {
        Map<String, FileRef> first = new LinkedHashMap<>();
        files.stream().filter(file -> !file.isRefused()).forEach(file -> first.putIfAbsent(file.sha256(), file.file()));
        Map<String, ContentHolder> holders = history.holders(unit.dataset(), first);
        Set<String> alone = alone(unit, first.keySet());
        for (Map.Entry<String, FileRef> content : first.entrySet()) {
            String sha256 = content.getKey();
            if (!holders.containsKey(sha256) && alone.contains(sha256 + SUFFIX)) {
                alone(content.getValue(), sha256).ifPresent(holder -> holders.put(sha256, holder));
            }
        }
        return holders;
    }

    private Set<String> alone(UnitRef unit, Set<String> hashes) throws IOException {
        Set<String> names = new TreeSet<>();
        hashes.forEach(sha256 -> names.add(sha256 + SUFFIX));
        return unit.isOfMany() ? hdfs.among("content/" + unit.dataset(), names) : names;
    }

    private Optional<ContentHolder> alone(FileRef file, String sha256) throws IOException {
        Optional<ContentHolder> holder =
                LostFile.read(hdfs, Layout.content(file.dataset(), sha256), ContentHolder.class);
        boolean isOther = holder.isPresent()
                && !holder.get().file().key().equals(file.key())
                && history.counts(holder.get().file(), sha256);
        return isOther ? holder : Optional.empty();
    }
}
