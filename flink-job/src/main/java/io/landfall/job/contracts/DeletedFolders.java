package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.job.config.JobContracts;
import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The folders of deleted datasets in the inbox. Their files stay there, and must not go into another dataset unnoticed. */
final class DeletedFolders {
    private final JobContracts contracts;
    private final ContractStore store;
    private final Path inbox;

    DeletedFolders(JobContracts contracts, LedgerFiles hdfs, Path inbox) {
        this.contracts = contracts;
        this.store = new ContractStore(hdfs);
        this.inbox = inbox;
    }

    /** The files that wait with one, without those that are kept for a deleted dataset. */
    WaitingFiles waitingWith(String path) throws IOException {
        List<DatasetContract> claiming =
                new ArrayList<>(contracts.latest().byDataset().values());
        claiming.addAll(reserving(path));
        Set<String> folders =
                contracts.deleted().values().stream().map(Deletion::folder).collect(Collectors.toSet());
        return WaitingFiles.around(inbox, path, claiming, folders);
    }

    /** The contracts of a path's folder that may come back. Their files are kept for them. */
    List<DatasetContract> reserving(String path) throws IOException {
        List<DatasetContract> found = new ArrayList<>();
        for (Map.Entry<String, Deletion> each : contracts.deleted().entrySet()) {
            if (!each.getValue().erased() && path.startsWith(each.getValue().folder() + "/")) {
                store.readable(each.getKey(), each.getValue().contract()).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Those of some paths below the inbox whose files were there when the dataset of their folder was deleted. */
    List<String> leftOver(List<String> paths) throws IOException {
        Collection<Deletion> all = contracts.deleted().values();
        return paths.stream()
                .filter(path -> all.stream()
                        .anyMatch(
                                deletion -> path.startsWith(deletion.folder() + "/") && wasThere(path, deletion.at())))
                .toList();
    }

    /** A copy may keep its time of modification, but not its ctime. */
    private boolean wasThere(String path, Instant at) {
        String time = inbox.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? "unix:ctime"
                : "lastModifiedTime";
        try {
            FileTime changed =
                    (FileTime) Files.getAttribute(FileNameCodec.path(inbox, path), time, LinkOption.NOFOLLOW_LINKS);
            return !changed.toInstant().isAfter(at);
        } catch (IOException e) {
            return true; // it has left, or can't be read: nothing can be proposed from it
        }
    }
}
