package io.landfall.publish.postgres;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Makes the tables equal to some versions, once. Of a version that is there, it touches only the rows that end or count again. */
final class WriteRows {
    private final Connection connection;
    private final Target.Dataset dataset;
    private final LocalParts parts;
    private final FileTables files;
    private final SameKeyTable sameKey;
    private final EndedRows ended;
    private final boolean keepsEnded;
    private final Map<Integer, PublishedVersion> numbered = new LinkedHashMap<>();
    private final Map<Integer, RowSet> ending = new HashMap<>();
    private final Map<Integer, RowSet> returning = new HashMap<>();

    WriteRows(Connection connection, Target.Dataset dataset, LocalParts parts) throws SQLException {
        this.connection = connection;
        this.dataset = dataset;
        this.parts = parts;
        this.files = new FileTables(connection, dataset);
        this.sameKey = new SameKeyTable(connection, dataset.name());
        this.ended = new EndedRows(connection, dataset, sameKey);
        this.keepsEnded = dataset.rules().sameKey().isPresent();
    }

    void write(List<PublishedVersion> versions) throws IOException, InterruptedException, SQLException {
        Map<String, FileTables.Listed> listed =
                files.find(versions.stream().map(PublishedVersion::key).toList());
        files.remove(
                listed.values().stream()
                        .filter(file -> !file.complete())
                        .map(FileTables.Listed::number)
                        .toList(),
                Instant.EPOCH,
                new RowTables(connection).of(dataset.name()));
        List<PublishedVersion> fresh = new ArrayList<>();
        for (PublishedVersion version : versions) {
            FileTables.Listed there = listed.get(version.key());
            if (there != null && there.complete()) {
                compare(there, version);
            } else {
                fresh.add(version);
            }
        }
        ended.end(ending); // first, since the index of a key is unique
        insert(fresh);
        if (keepsEnded) {
            ended.revive(returning);
        } else {
            copy(returning, List.of(Part.Kind.CURATED), false);
        }
        files.describe(numbered);
    }

    private void compare(FileTables.Listed there, PublishedVersion version) throws SQLException {
        numbered.put(there.number(), version);
        if (version.ended().equals(RowSet.ALL)) {
            ending.put(there.number(), RowSet.ALL);
            return;
        }
        Optional<RowSet> known = there.ended().filter(rows -> !rows.equals(RowSet.ALL));
        RowSet before = known.isPresent() ? known.get() : ended.of(there.number());
        ending.put(there.number(), version.ended().minus(before));
        RowSet revived = before.minus(version.ended());
        if (!revived.isEmpty()) {
            returning.put(there.number(), revived);
        }
    }

    private void insert(List<PublishedVersion> versions) throws IOException, InterruptedException, SQLException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (PublishedVersion version : versions) {
            entries.add(parts.entry(version.version()));
        }
        Map<String, Integer> numbers = files.insert(entries, "sealed");
        Map<Integer, RowSet> rows = new LinkedHashMap<>();
        Map<Integer, RowSet> displaced = new LinkedHashMap<>();
        for (PublishedVersion version : versions) {
            int number = Objects.requireNonNull(numbers.get(version.key()));
            numbered.put(number, version);
            rows.put(number, version.counting());
            if (!version.ended().isEmpty()) {
                displaced.put(number, version.ended());
            }
        }
        copy(rows, List.of(Part.Kind.CURATED, Part.Kind.TABLE, Part.Kind.QUARANTINE), false);
        if (keepsEnded) {
            sameKey.complete();
            copy(displaced, List.of(Part.Kind.CURATED), true);
            ended.listRejected(displaced.keySet());
        }
    }

    private void copy(Map<Integer, RowSet> rows, List<Part.Kind> kinds, boolean haveEnded)
            throws IOException, InterruptedException, SQLException {
        Map<String, Integer> numbers = new HashMap<>();
        Map<String, RowSet> good = new HashMap<>();
        Map<String, Part> once = new LinkedHashMap<>();
        for (Map.Entry<Integer, PublishedVersion> file : numbered.entrySet()) {
            RowSet its = rows.get(file.getKey());
            if (its != null) {
                numbers.put(file.getValue().key(), file.getKey());
                good.put(file.getValue().key(), its);
                LedgerEntry entry = parts.entry(file.getValue().version());
                kinds.forEach(kind -> entry.parts(kind).forEach(part -> once.putIfAbsent(part.path(), part)));
            }
        }
        if (!once.isEmpty()) {
            new CopyParts(parts, connection, numbers, good, haveEnded).all(dataset, once.values());
        }
    }
}
