package io.landfall.job.ledger.log;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.Snapshots;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.text.Sha256;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The changes of one dataset on HDFS, and their fold. The ledger files of a change are staged before it is written, and renamed
 * after it. Every writer completes the last change before it decides, so only that one can lack its ledger files.
 */
public final class ChangeLog {
    private static final int SNAPSHOTS_KEPT = 2;

    private final Hdfs hdfs;
    private final String dataset;
    private final Consumer<Change> follower;
    private final DatasetState state;
    private final Set<String> sealedOtherwise = new HashSet<>();
    private long snapshot;

    /** Begins with the newest snapshot. The follower gets each later change. */
    public ChangeLog(Hdfs hdfs, String dataset, Consumer<Change> follower) throws IOException {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.follower = follower;
        this.state = Snapshots.newest(hdfs, dataset);
        this.snapshot = state.number();
    }

    public DatasetState state() {
        return state;
    }

    /** The units that release 1.1 sealed after a rollback, while their change was incomplete. */
    public Set<String> sealedOtherwise() {
        return sealedOtherwise;
    }

    /** Folds in the changes of other processes. */
    public void refresh() throws IOException {
        History history = new History(hdfs, dataset);
        Optional<Change> next = history.change(state.number() + 1);
        while (next.isPresent()) {
            Change change = next.get();
            next = history.change(change.number() + 1);
            if (next.isEmpty() && !change.units().isEmpty()) {
                complete(change, Sha256.hex(hdfs.readExisting(HistoryLayout.change(dataset, change.number()))));
            }
            apply(change);
        }
    }

    /**
     * Commits a change, unless another process has taken its number.
     *
     * @param units the entries of each of its units, by the unit's id
     */
    public boolean append(Change change, Map<String, List<LedgerEntry>> units) throws IOException {
        byte[] json = Json.bytes(change);
        String hash = Sha256.hex(json);
        for (Map.Entry<String, List<LedgerEntry>> unit : units.entrySet()) {
            hdfs.write(staged(dataset, change.number(), hash, unit.getKey()), Ledger.lines(unit.getValue()));
        }
        if (!hdfs.writeNew(HistoryLayout.change(dataset, change.number()), json)) {
            return false;
        }
        if (change.number() == 1) {
            hdfs.write(reviewed(dataset), new byte[0]);
        }
        complete(change, hash);
        if (change.units().stream().allMatch(UnitRef::isOfMany) && hdfs.exists(Layout.ledger(dataset))) {
            hdfs.touch(Layout.ledger(dataset), Instant.now()); // an idle publisher watches this folder
        }
        apply(change);
        if (Snapshots.isDue(state, snapshot)) {
            writeSnapshot();
        }
        return true;
    }

    private void apply(Change change) {
        state.apply(change);
        follower.accept(change);
    }

    /** The hash of the change keeps the files of two writers apart. */
    public static String staged(String dataset, long number, String hash, String unit) {
        return staged(dataset) + "/" + number + "-" + hash + "-" + unit + ".jsonl";
    }

    /** This file exists once all versions were compared as release 1.3 does, which finds more than 1.2. */
    public static String reviewed(String dataset) {
        return HistoryLayout.FOLDER + "/" + dataset + "/reviewed-1.3";
    }

    public static String staged(String dataset) {
        return HistoryLayout.FOLDER + "/" + dataset + "/staged";
    }

    private void complete(Change change, String hash) throws IOException {
        List<UnitRef> done = new ArrayList<>();
        for (String id : change.units()) {
            UnitRef unit = new UnitRef(dataset, id);
            if (publish(staged(dataset, change.number(), hash, id), unit)) {
                done.add(unit);
            }
        }
        for (UnitRef unit : done) {
            hdfs.delete(Layout.queue(unit));
            hdfs.delete(Layout.claim(unit));
        }
    }

    /** Returns whether the unit has a ledger file now. */
    private boolean publish(String staged, UnitRef unit) throws IOException {
        try {
            hdfs.moveNew(staged, Layout.ledger(unit));
        } catch (FileNotFoundException e) {
            return hdfs.exists(Layout.ledger(unit)); // another process was faster
        } catch (FileAlreadyExistsException e) {
            byte[] written = hdfs.readExisting(Layout.ledger(unit));
            if (hdfs.read(staged)
                    .filter(lines -> !Arrays.equals(lines, written))
                    .isPresent()) {
                sealedOtherwise.add(unit.id());
            }
        }
        return true;
    }

    /** Removes what writers have staged for numbers that others took. */
    public void removeUnused() throws IOException {
        for (Hdfs.Child file : hdfs.list(staged(dataset))) {
            String number = file.name().split("-", -1)[0];
            if (number.matches("\\d{1,18}") && Long.parseLong(number) <= state.number()) {
                hdfs.delete(file.path());
            }
        }
    }

    private void writeSnapshot() throws IOException {
        List<Long> numbers = Snapshots.numbers(hdfs, dataset);
        snapshot = numbers.isEmpty() ? 0 : numbers.get(0);
        if (Snapshots.isDue(state, snapshot)) {
            hdfs.write(Snapshots.path(dataset, state.number()), Snapshots.bytes(state));
            snapshot = state.number();
            for (long old : numbers.stream().skip(SNAPSHOTS_KEPT - 1).toList()) {
                hdfs.delete(Snapshots.path(dataset, old));
            }
        }
    }
}
