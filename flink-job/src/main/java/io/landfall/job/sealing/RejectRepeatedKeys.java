package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.job.storage.SplitDone;
import io.landfall.job.storage.StoreSplits;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.key.KeyFile;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.key.SharedKeys;
import io.landfall.rows.key.SplitKeys;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.parsing.SplitReader;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.QuarantinePart;
import io.landfall.rows.storage.StoreKeys;
import io.landfall.rows.storage.WriteBehind;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Gives the splits of one file the result of a single task: a split that repeats a key of an earlier one is stored again, and then
 * knows that key. Keys take turns, since a row that one key rejects does not take its values of the following keys. The same splits
 * give the same parts, also after an attempt that has ended anywhere.
 */
final class RejectRepeatedKeys {
    private final Hdfs hdfs;
    private final Manifest manifest;
    private final DatasetContract contract;
    private final ExecutorService threads;
    private final List<SplitDone> splits;
    private final Set<String> obsolete = ConcurrentHashMap.newKeySet();

    private interface Work<T> {
        void run(T subject) throws IOException;
    }

    /** For all splits of the file, in their order. */
    RejectRepeatedKeys(
            Hdfs hdfs, Manifest manifest, DatasetContract contract, ExecutorService threads, List<SplitDone> splits) {
        this.hdfs = hdfs;
        this.manifest = manifest;
        this.contract = contract;
        this.threads = threads;
        this.splits = new CopyOnWriteArrayList<>(splits);
    }

    /** Returns the splits to seal, and removes the parts that they replace. */
    List<SplitDone> run() throws IOException, InterruptedException {
        List<List<String>> columns = contract.fileRules().keys();
        List<Integer> ofOtherRelease = IntStream.range(0, splits.size())
                .filter(split -> splits.get(split).keys().isEmpty())
                .boxed()
                .toList();
        each(ofOtherRelease, split -> read(split, splits.get(split).split(), new SeenKeys(columns), false));
        try (SharedKeys shared = new SharedKeys(hdfs, columns, keys())) {
            for (int key = 0; key < columns.size(); key++) {
                int turn = 2 * key + 1;
                each(
                        shared.incomplete(files(key)),
                        split -> read(split, number(split, turn), shared.before(split), false));
                each(
                        shared.compareNext(files(key)),
                        split -> read(split, number(split, turn + 1), shared.before(split), true));
            }
        }
        splits.forEach(this::dropKeys);
        each(obsolete, hdfs::delete);
        return List.copyOf(splits);
    }

    private List<SplitKeys> keys() {
        return splits.stream().map(split -> split.keys().orElseThrow()).toList();
    }

    private List<KeyFile> files(int key) {
        return keys().stream().map(split -> split.files().get(key)).toList();
    }

    /**
     * Each reading writes under a number of its own, behind those of the splits and of SQL. Otherwise a task that repeats the first
     * reading after a restart could overwrite a part that counts already.
     */
    private int number(int split, int turn) {
        return turn * (manifest.splits().size() + manifest.files().size())
                + splits.get(split).split();
    }

    /** Reads a split again, and writes its keys. */
    private void read(int index, int number, SeenKeys earlier, boolean storesRows) throws IOException {
        SplitDone before = splits.get(index);
        boolean awaitsSql = manifest.sql().isPresent();
        UnitSplit split = new UnitSplit(before.unit(), before.date(), number, before.splits(), false, awaitsSql);
        List<Manifest.FileRange> ranges = manifest.ranges(manifest.splits().get(before.split()));
        BatchPool pool = new BatchPool();
        try (earlier;
                WriteBehind writes = WriteBehind.start(hdfs, () -> {});
                SplitReader batches = new SplitReader(hdfs, pool, split, ranges, contract)) {
            Validation validation = new Validation(earlier);
            StoreSplits store = new StoreSplits(writes, QuarantinePart.Writers.PLAIN);
            Optional<SplitDone> done = Optional.empty();
            while (done.isEmpty()) {
                SliceBatch batch = batches.next();
                TypedBatch typed = validation.validate(batch);
                done = storesRows
                        ? store.write(new Preprocessing().apply(typed))
                                .map(stored -> before.with(stored.files(), stored.keys()))
                        : StoreKeys.of(typed, writes).map(keys -> before.with(before.files(), Optional.of(keys)));
                pool.giveBack(batch);
            }
            writes.await();
            splits.set(index, done.get());
        }
        dropKeys(before);
        if (storesRows) {
            before.parts().forEach(obsolete::add);
        }
    }

    private void dropKeys(SplitDone split) {
        split.keys().ifPresent(keys -> keys.files().forEach(file -> obsolete.add(file.path())));
    }

    private <T> void each(Collection<T> subjects, Work<T> work) throws IOException, InterruptedException {
        List<Callable<T>> tasks = new ArrayList<>();
        for (T subject : subjects) {
            tasks.add(() -> {
                work.run(subject);
                return subject;
            });
        }
        for (Future<T> task : threads.invokeAll(tasks)) {
            KeysInBackground.resultOf(task);
        }
    }
}
