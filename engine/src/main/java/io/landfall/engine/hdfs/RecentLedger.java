package io.landfall.engine.hdfs;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The newest files of a dataset's ledger. Lists the whole ledger, but reads only as much of it as is asked for. */
public final class RecentLedger {
    private static final int MAX_FAILED = 100;
    private static final int GROWTH = 10;
    private static final String SUFFIX = ".jsonl";

    private final Hdfs hdfs;
    private final String dataset;
    private final List<UnitRef> newestFirst;

    /** Lists the ledger of a dataset. */
    public RecentLedger(Hdfs hdfs, String dataset) throws IOException {
        this.hdfs = hdfs;
        this.dataset = dataset;
        List<Hdfs.Child> files = new ArrayList<>();
        hdfs.each(Layout.ledger(dataset), files::add);
        hdfs.each(Layout.ledgerOfMany(dataset), files::add);
        this.newestFirst = files.stream()
                .sorted(Comparator.comparing(Hdfs.Child::modified).reversed())
                .map(file -> file.name().replace(SUFFIX, ""))
                .filter(UnitRef::isId)
                .map(id -> new UnitRef(dataset, id))
                .toList();
    }

    /** Wanted entries whose rows count, in no order: at least so many if the dataset has them. */
    public List<LedgerEntry> counting(int atLeast, Predicate<LedgerEntry> wanted) throws IOException {
        for (long files = atLeast; ; files *= GROWTH) {
            Excerpt excerpt = new Excerpt(files);
            List<LedgerEntry> found = new Ledger(excerpt)
                    .counting(dataset).stream()
                            .filter(entry ->
                                    excerpt.fileIds.contains(entry.file().fileId()))
                            .filter(wanted)
                            .toList();
            if (found.size() >= atLeast || excerpt.fileIds.size() < files) {
                return found;
            }
        }
    }

    /** Those of the newest hundred files that failed or wait. */
    public List<LedgerEntry> failed() throws IOException {
        return new Ledger(new Excerpt(MAX_FAILED)).failed(dataset);
    }

    /** The ledger files of the newest files, with all their later generations. */
    private final class Excerpt implements LedgerFiles {
        private final Set<String> fileIds = new HashSet<>();
        private final Map<String, byte[]> shortened = new HashMap<>();

        Excerpt(long files) throws IOException {
            for (UnitRef unit : newestFirst) {
                if (fileIds.size() >= files) {
                    break;
                }
                if (unit.isOfMany()) {
                    addLastLines(Layout.ledger(unit), files);
                } else {
                    fileIds.add(unit.file().fileId());
                }
            }
        }

        private void addLastLines(String path, long files) throws IOException {
            byte[] lines = hdfs.read(path).orElse(new byte[0]);
            int end = lines.length;
            for (int start = end - 1; start >= 0 && fileIds.size() < files; start--) {
                if (start == 0 || lines[start - 1] == '\n') {
                    fileIds.add(Json.read(Arrays.copyOfRange(lines, start, end), LedgerEntry.class)
                            .file()
                            .fileId());
                    end = start;
                }
            }
            shortened.put(path, Arrays.copyOfRange(lines, end, lines.length));
        }

        @Override
        public List<String> names(String folder) {
            boolean ofMany = folder.equals(Layout.ledgerOfMany(dataset));
            return newestFirst.stream()
                    .filter(unit -> unit.isOfMany() == ofMany)
                    .filter(unit -> ofMany
                            ? shortened.containsKey(Layout.ledger(unit))
                            : fileIds.contains(unit.file().fileId()))
                    .map(unit -> unit.id() + SUFFIX)
                    .toList();
        }

        @Override
        public Optional<byte[]> read(String path) throws IOException {
            return shortened.containsKey(path) ? Optional.ofNullable(shortened.get(path)) : hdfs.read(path);
        }
    }
}
