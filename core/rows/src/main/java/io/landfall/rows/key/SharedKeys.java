package io.landfall.rows.key;

import static io.landfall.rows.key.KeySink.POSITION;

import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.hdfs.Hdfs;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the keys that a split shares with earlier splits of its file. Keys are partitioned by their hashes on the local disk, so time
 * is linear and memory is bounded. Splits are named by their index among those of the file.
 */
public final class SharedKeys implements Closeable {
    /** Rows are compared across files by numbers of 31 bits. */
    public static final long MAX_ROWS = 2_000_000_000;

    /** The table of such a partition fits into a processor's cache. */
    private static final int PARTITION_KEYS = 1 << 16;

    private static final int MAX_PARTITIONS = 1 << 10;

    private final Hdfs hdfs;
    private final List<List<String>> columns;
    private final long[] offsets;
    private final NavigableMap<Long, Integer> splitAt = new TreeMap<>();
    private final NavigableMap<Long, RowPlace> tables = new TreeMap<>();

    /** For each key that was compared, a bucket for each split: its shared values, with their first positions in the file. */
    private final List<KeyBuckets> found = new ArrayList<>();

    /** For all splits of a file in their order, and keys with these columns. */
    public SharedKeys(Hdfs hdfs, List<List<String>> columns, List<SplitKeys> splits) throws UnreadableFileException {
        this.hdfs = hdfs;
        this.columns = columns;
        this.offsets = new long[splits.size() + 1];
        for (int split = 0; split < splits.size(); split++) {
            long offset = offsets[split];
            splitAt.put(offset + 1, split);
            splits.get(split).tables().forEach((position, place) -> tables.put(offset + position, place));
            offsets[split + 1] = offset + splits.get(split).positions();
        }
        checkRows(offsets[splits.size()], POSITION);
    }

    /** Refuses a file whose rows are too many to be numbered. */
    public static void checkRows(long rows, long max) throws UnreadableFileException {
        if (rows > max) {
            throw new UnreadableFileException(
                    "too-many-rows",
                    Message.of("file.many-keys").with("rows", rows).with("max", max));
        }
    }

    /** The splits that must write all their values of a key before {@link #compareNext} can take them. */
    public List<Integer> incomplete(List<KeyFile> files) throws IOException {
        List<Integer> splits = new ArrayList<>();
        for (int split : overlapping(files)) {
            KeyFile file = files.get(split);
            if (overlapping(files, split).anyMatch(file::omitsKeysOf) || !hdfs.exists(file.path())) {
                splits.add(split);
            }
        }
        return splits;
    }

    private static int[] overlapping(List<KeyFile> files) {
        return IntStream.range(0, files.size())
                .filter(split -> overlapping(files, split).findAny().isPresent())
                .toArray();
    }

    private static Stream<KeyFile> overlapping(List<KeyFile> files, int split) {
        return IntStream.range(0, files.size())
                .filter(other -> other != split)
                .mapToObj(files::get)
                .filter(files.get(split)::overlaps);
    }

    /** Compares the values of the contract's next key. Returns the splits that repeat one of an earlier split. */
    public List<Integer> compareNext(List<KeyFile> files) throws IOException {
        KeyBuckets shared = new KeyBuckets(files.size());
        found.add(shared);
        int[] splits = overlapping(files);
        long keys =
                IntStream.of(splits).mapToLong(split -> files.get(split).keys()).sum();
        int count = (int) Math.min(MAX_PARTITIONS, 1 + keys / PARTITION_KEYS);
        try (KeyBuckets partitions = new KeyBuckets(count)) {
            for (int split : splits) {
                files.get(split).each(hdfs, (hash, rest) -> {
                    int partition = (int) (((rest >>> Integer.SIZE) * count) >>> Integer.SIZE);
                    partitions.add(partition, hash, rest + offsets[split]);
                });
            }
            for (int partition = 0; partition < count; partition++) {
                compare(partitions, partition, shared);
            }
        }
        return IntStream.of(splits)
                .filter(split -> shared.size(split) > 0)
                .boxed()
                .toList();
    }

    private void compare(KeyBuckets partitions, int partition, KeyBuckets shared) throws IOException {
        try (KeyPositions seen = new KeyPositions()) {
            seen.reserve(partitions.size(partition));
            partitions.each(partition, (hash, rest) -> {
                long first = seen.put(hash, rest);
                if (first > 0) {
                    int split = Objects.requireNonNull(splitAt.floorEntry(rest & POSITION))
                            .getValue();
                    shared.add(split, hash, (rest & ~POSITION) | first);
                }
            });
        }
    }

    /** What a split needs to know of the earlier ones, for the keys that were compared. Several threads may call it. */
    public SeenKeys before(int split) throws IOException {
        SeenKeys seen = new SeenKeys(columns);
        seen.follow(offsets[split], tables.headMap(offsets[split], true));
        for (int key = 0; key < found.size(); key++) {
            seen.positions(key).reserve(found.get(key).size(split));
            found.get(key).each(split, seen.positions(key)::put);
        }
        return seen;
    }

    @Override
    public void close() throws IOException {
        for (KeyBuckets shared : found) {
            shared.close();
        }
    }
}
