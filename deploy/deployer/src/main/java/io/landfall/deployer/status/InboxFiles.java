package io.landfall.deployer.status;

import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What only the inbox knows of files: which of them wait there, by the newest events of arrival.
 */
public final class InboxFiles {
    private final Predicate<String> isThere;
    private final Map<String, FileArrived> waiting = new HashMap<>();

    /**
     * Of one inbox.
     *
     * @param isThere whether a file lies at this path below the inbox
     */
    public InboxFiles(Predicate<String> isThere) {
        this.isThere = isThere;
    }

    public void see(StageEvent event) {
        if (event.data() instanceof FileArrived arrived) {
            if (arrived.state() == ArrivalState.WAITING) {
                waiting.put(arrived.file().fileId(), arrived);
            } else {
                waiting.remove(arrived.file().fileId());
            }
        }
    }

    /** The files on HDFS, and those that wait in the inbox. */
    public List<FileStatus> with(List<FileStatus> known) {
        List<FileStatus> files = new ArrayList<>(known);
        for (FileArrived arrived : waiting.values()) {
            FileRef file = arrived.file();
            if (isInInbox(file) && !hasGoneOn(arrived, known)) {
                files.removeIf(older -> older.fileId().equals(file.fileId()));
                files.add(new FileStatus(
                        file.dataset(),
                        file.fileId(),
                        file.generation(),
                        file.name(),
                        "waiting",
                        Optional.empty(),
                        arrived.waitingFor()));
            }
        }
        files.sort(Comparator.comparing(FileStatus::dataset).thenComparing(FileStatus::name));
        return files;
    }

    /** A file for which a contract is proposed may still lie outside of the dataset's folder. */
    private boolean isInInbox(FileRef file) {
        return isThere.test(file.dataset() + "/" + file.name()) || isThere.test(file.name());
    }

    private static boolean hasGoneOn(FileArrived arrived, List<FileStatus> known) {
        FileRef file = arrived.file();
        if (file.dataset().equals(Layout.NO_DATASET)) {
            return known.stream().anyMatch(other -> (other.dataset() + "/" + other.name()).equals(file.name()));
        }
        return known.stream()
                .filter(other -> other.dataset().equals(file.dataset()))
                .anyMatch(other -> other.fileId().equals(file.fileId())
                        ? other.generation() >= file.generation()
                        : arrived.waitsForDataFile() && CompanionNames.belongTogether(file.name(), other.name()));
    }
}
