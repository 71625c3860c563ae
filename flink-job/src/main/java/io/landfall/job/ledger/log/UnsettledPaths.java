package io.landfall.job.ledger.log;

import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Marks on HDFS the paths whose ledger entries may lag behind a change, so that the next process finds them. */
public final class UnsettledPaths {
    private final Hdfs hdfs;
    private final String folder;

    public UnsettledPaths(Hdfs hdfs, String dataset) {
        this.hdfs = hdfs;
        this.folder = HistoryLayout.FOLDER + "/" + dataset + "/unsettled";
    }

    /** Comes before the change with this number is written. */
    public void mark(String path, long change) throws IOException {
        hdfs.writeNew(folder + "/" + path + "-" + change, new byte[0]);
    }

    public Set<String> all() throws IOException {
        return marks().stream().map(UnsettledPaths::path).collect(Collectors.toSet());
    }

    /** Marks of later changes stay: another process is about to commit those. */
    public void unmark(Set<String> paths, long change) throws IOException {
        for (String mark : paths.isEmpty() ? List.<String>of() : marks()) {
            if (paths.contains(path(mark)) && Long.parseLong(mark.substring(mark.indexOf('-') + 1)) <= change) {
                hdfs.delete(folder + "/" + mark);
            }
        }
    }

    private List<String> marks() throws IOException {
        return hdfs.names(folder).stream()
                .filter(name -> name.matches("[0-9a-f]{16}-\\d{1,18}"))
                .toList();
    }

    private static String path(String mark) {
        return mark.substring(0, mark.indexOf('-'));
    }
}
