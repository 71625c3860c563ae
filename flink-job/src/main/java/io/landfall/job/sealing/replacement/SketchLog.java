package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.likeness.RowSketch;
import io.landfall.job.landing.LostFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The sketches of a dataset's files, in numbered files on HDFS, one for each unit. A number can be taken only once, so all
 * tasks agree on which of two units is the earlier one. Not safe for several threads.
 */
final class SketchLog {
    /** How far back files are compared by their rows. Those with a delivery are never forgotten. */
    private static final int MAX_UNITS = 1_000;

    private static final int MAX_FILES = 5_000;

    private final Hdfs hdfs;
    private final String dataset;
    private final boolean readsAll;
    private final Deque<Turn> recent = new ArrayDeque<>();
    private final Map<Content, Sketched> olderDeliveries = new LinkedHashMap<>();
    private final Set<String> closed = new HashSet<>();
    private int files;
    private long next = -1;

    SketchLog(Hdfs hdfs, String dataset, boolean readsAll) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.readsAll = readsAll;
    }

    /** A file with the id of its unit. */
    record Sketched(String unit, Content content, RowSketch sketch) {}

    private record Turn(String unit, List<Sketched> files) {}

    boolean readsAll() {
        return readsAll;
    }

    /** Enters a unit unless it is there; returns the files before it, the oldest first. */
    List<Sketched> enter(String unit, List<Sketched> own) throws IOException {
        if (next < 0) {
            open();
        }
        while (recent.stream().noneMatch(turn -> turn.unit().equals(unit))) {
            String path = Layout.sketches(dataset, next);
            Turn mine = new Turn(unit, own);
            forgetOldest();
            Turn taken = !hdfs.exists(path) && hdfs.writeNew(path, Json.bytes(mine)) ? mine : read(next);
            recent.addLast(taken);
            files += taken.files().size();
            next++;
        }
        List<Sketched> earlier = new ArrayList<>(olderDeliveries.values());
        recent.stream().takeWhile(turn -> !turn.unit().equals(unit)).forEach(turn -> earlier.addAll(turn.files()));
        return earlier;
    }

    /** The units before one that has entered, without those that are known to be closed. */
    List<String> unitsBefore(String unit) {
        return recent.stream()
                .map(Turn::unit)
                .takeWhile(id -> !id.equals(unit))
                .filter(id -> !id.isEmpty() && !closed.contains(id))
                .toList();
    }

    /** Notes that all units before one are closed. */
    void closeBefore(String unit) {
        closed.addAll(unitsBefore(unit));
    }

    private void open() throws IOException {
        long end = 0;
        for (long step = readsAll ? 0 : 1L << Integer.SIZE; step > 0; step /= 2) {
            end += hdfs.exists(Layout.sketches(dataset, end + step - 1)) ? step : 0;
        }
        for (long number = end - 1; number >= 0 && recent.size() < MAX_UNITS && files < MAX_FILES; number--) {
            recent.addFirst(read(number));
            files += recent.getFirst().files().size();
        }
        next = end;
    }

    /** A damaged file must not stop the dataset; its unit is no longer compared. */
    private Turn read(long number) throws IOException {
        return LostFile.read(hdfs, Layout.sketches(dataset, number), Turn.class).orElse(new Turn("", List.of()));
    }

    private void forgetOldest() {
        while (recent.size() > MAX_UNITS
                || (!recent.isEmpty() && files - recent.getFirst().files().size() >= MAX_FILES)) {
            closed.remove(recent.getFirst().unit());
            for (Sketched file : recent.removeFirst().files()) {
                files--;
                if (readsAll && !file.sketch().delivery().isEmpty()) {
                    olderDeliveries.put(file.content(), file);
                }
            }
        }
    }
}
