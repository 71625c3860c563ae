package io.landfall.job.landing;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.engine.hdfs.Hdfs;
import java.io.IOException;
import java.util.HashMap;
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

    /**
     * Which files of a unit repeat a content whose rows count or are on their way to: that of an older file, or of one
     * before them in the unit.
     *
     * @param files those that could be read
     * @param folder where the copy of a unit of one will lie
     * @param copies where the contents of older files lie; they are added, by the files' keys
     * @return the file that each repeats, by its own key
     */
    Map<String, FileRef> repeated(UnitRef unit, List<CopiedFile> files, String folder, Map<String, RawCopy> copies)
            throws IOException {
        Map<String, FileRef> first = new LinkedHashMap<>();
        files.forEach(file -> first.putIfAbsent(file.sha256(), file.file()));
        Map<String, ContentHolder> holders = history.holders(unit.dataset(), first);
        Set<String> alone = alone(unit, first.keySet());
        for (Map.Entry<String, FileRef> content : first.entrySet()) {
            String sha256 = content.getKey();
            if (!holders.containsKey(sha256) && alone.contains(sha256 + SUFFIX)) {
                alone(content.getValue(), sha256).ifPresent(holder -> holders.put(sha256, holder));
            }
        }
        if (!unit.isOfMany() && holders.isEmpty() && !first.isEmpty()) {
            String sha256 = files.get(0).sha256();
            byte[] own = Json.bytes(new ContentHolder(files.get(0).file(), RawCopy.single(folder)));
            hdfs.write(Layout.content(unit.dataset(), sha256), own);
        }
        Map<String, FileRef> repeated = new HashMap<>();
        for (CopiedFile file : files) {
            ContentHolder holder = holders.get(file.sha256());
            FileRef owner = holder == null ? first.getOrDefault(file.sha256(), file.file()) : holder.file();
            if (holder != null) {
                copies.put(owner.key(), holder.raw());
            }
            if (!owner.key().equals(file.file().key())) {
                repeated.put(file.file().key(), owner);
            }
        }
        return repeated;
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
