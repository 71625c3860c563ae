package io.landfall.job.parsing;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Marks units on HDFS from before their splits are assigned until a checkpoint has them. Sealing takes a unit out of the queue
 * before its events are on Kafka. If the job is lost then, only this marker leads the next job to the unit.
 */
final class TakenUnits {
    private static final String FOLDER = "flink/taken";

    private final Hdfs hdfs;
    private final Set<UnitRef> ofEarlierJobs = new HashSet<>();

    TakenUnits(Hdfs hdfs) throws IOException {
        this.hdfs = hdfs;
        for (String name : hdfs.names(FOLDER)) {
            String[] parts = name.split("\\.", -1);
            if (parts.length == 2 && FileRef.isDataset(parts[0]) && UnitRef.isId(parts[1])) {
                ofEarlierJobs.add(new UnitRef(parts[0], parts[1]));
            }
        }
    }

    /** The marker is an empty folder, which takes one request and no DataNode. */
    void mark(UnitRef unit) throws IOException {
        hdfs.makeFolder(path(unit));
        ofEarlierJobs.remove(unit);
    }

    /** Shows other processes whether the job has taken no work for a while. */
    void markIdle(boolean idle) throws IOException {
        if (idle) {
            hdfs.makeFolder(Layout.JOB_IDLE);
        } else {
            hdfs.delete(Layout.JOB_IDLE);
        }
    }

    void unmark(UnitRef unit) throws IOException {
        hdfs.delete(path(unit));
    }

    /**
     * The sealed units whose events may be lost, each once. Ask after every listing of the queue: a TaskManager that has lost its
     * JobManager goes on sealing for a while.
     */
    List<UnitRef> sealedByEarlierJobs(List<LandedFiles.Pointer> queue) throws IOException {
        Set<UnitRef> gone = new HashSet<>(ofEarlierJobs);
        queue.forEach(pointer -> gone.remove(pointer.unit()));
        List<UnitRef> sealed = new ArrayList<>();
        for (UnitRef unit : gone) {
            if (hdfs.exists(Layout.ledger(unit))) {
                sealed.add(unit);
            } else {
                unmark(unit);
            }
        }
        ofEarlierJobs.removeAll(gone);
        return sealed;
    }

    private static String path(UnitRef unit) {
        return FOLDER + "/" + unit.dataset() + "." + unit.id();
    }
}
