package io.landfall.job.sealing.replacement;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hashes;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.storage.ReadColumns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.LongStream;

/** The keys of stored files as sorted 64-bit hashes. A generation never changes, so they are cached. Not safe for several threads. */
final class StoredKeys {
    /** 32 MB. */
    private static final long MAX_CACHED_KEYS = 4_000_000;
    /** What an entry of the cache takes beside its keys, in keys. */
    private static final int ENTRY_COST = 32;

    private final Hdfs hdfs;
    private final Map<Source, long[]> cached = new HashMap<>();
    private long size;

    private record Source(FileRef file, List<String> key) {}

    StoredKeys(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Rows that lack a part of the key have none. */
    long[] of(LedgerEntry entry, List<String> key, DatasetContract contract) throws IOException {
        Source source = new Source(entry.file(), key);
        long[] hashes = cached.get(source);
        if (hashes == null) {
            hashes = read(entry, key, contract);
            if (size + hashes.length > MAX_CACHED_KEYS) {
                cached.clear();
                size = 0;
            }
            cached.put(source, hashes);
            size += hashes.length + ENTRY_COST;
        }
        return hashes;
    }

    private long[] read(LedgerEntry entry, List<String> key, DatasetContract contract) throws IOException {
        List<String> decimals = contract.columns().stream()
                .filter(column -> column.type() instanceof ColumnType.Decimal)
                .map(Column::name)
                .toList();
        LongStream.Builder hashes = LongStream.builder();
        ReadColumns.each(hdfs, entry, key, row -> {
            if (row.stream().allMatch(Optional::isPresent)) {
                StringJoiner text = new StringJoiner("\0");
                for (int i = 0; i < key.size(); i++) {
                    String value = row.get(i).orElseThrow();
                    // An earlier contract may have had fewer decimal places.
                    text.add(
                            decimals.contains(key.get(i)) && value.contains(".")
                                    ? value.replaceFirst("\\.?0+$", "")
                                    : value);
                }
                hashes.add(hash(text.toString()));
            }
        });
        return hashes.build().sorted().toArray();
    }

    static long hash(String text) {
        return HexFormat.fromHexDigitsToLong(Hashes.sha256(text.getBytes(StandardCharsets.UTF_8)), 0, 2 * Long.BYTES);
    }
}
