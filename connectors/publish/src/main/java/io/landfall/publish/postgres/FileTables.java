package io.landfall.publish.postgres;

import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.sender.Senders;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.StoredText;
import io.landfall.publish.targets.Target;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.verdict.UsualLength;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the tables {@code files}, {@code _versions}, {@code _runs} and {@code parameters} list of a dataset. */
final class FileTables {
    private static final String KEY = "file_id || '-g' || generation";
    private static final String HELD =
            " FROM landfall.files LEFT JOIN landfall._versions USING (_file) WHERE dataset = ? AND status IN ('sealed', 'unpublished')";
    private static final String COMPLETE = "status = 'sealed' AND coalesce(complete, true)";

    private final Queries queries;
    private final Target.Dataset dataset;

    FileTables(Connection connection, Target.Dataset dataset) {
        this.queries = new Queries(connection);
        this.dataset = dataset;
    }

    /**
     * A version in the tables.
     *
     * @param number its {@code _file}
     * @param ended empty if an earlier release published it
     */
    record Listed(int number, boolean complete, Optional<RowSet> ended) {}

    Map<String, Target.Held> held() throws SQLException {
        return queries.byFirstColumn(
                "SELECT " + KEY + ", coalesce(stamp, ''), " + COMPLETE + HELD,
                row -> new Target.Held(row.getString(2), row.getBoolean(3)),
                dataset.name());
    }

    /** Those of some keys that are there. */
    Map<String, Listed> find(Collection<String> keys) throws SQLException {
        return queries.byFirstColumn(
                "SELECT " + KEY + ", _file, " + COMPLETE + ", ended" + HELD + " AND file_id = ANY (?::text[]) AND "
                        + KEY + " IN (SELECT unnest(?::text[]))",
                row -> new Listed(
                        row.getInt(2),
                        row.getBoolean(3),
                        Optional.ofNullable(row.getString(4)).map(RowSet::parse)),
                dataset.name(),
                keys.stream().map(PublishedVersion::fileId).toArray(String[]::new),
                keys.toArray(String[]::new));
    }

    /** Has all rows written again. The old ones stay until then. */
    void markIncomplete() throws SQLException {
        queries.update(
                "INSERT INTO landfall._versions (_file, complete) SELECT _file, false" + HELD
                        + " ON CONFLICT (_file) DO UPDATE SET complete = false",
                dataset.name());
    }

    /** Removes files with their rows. Those that were sealed before a time stay listed as expired. */
    void remove(List<Integer> numbers, Instant kept, List<String> rowTables) throws SQLException {
        if (numbers.isEmpty()) {
            return;
        }
        int[] files = numbers.stream().mapToInt(Integer::intValue).toArray();
        for (String table : Stream.concat(rowTables.stream(), Stream.of("rejects", "parameters", "_versions", "_runs"))
                .toList()) {
            queries.update("DELETE FROM landfall." + Queries.quoted(table) + " WHERE _file = ANY (?)", files);
        }
        queries.update(
                "DELETE FROM landfall.files WHERE _file = ANY (?) AND sealed_at >= ?", files, Timestamp.from(kept));
        queries.update(
                "UPDATE landfall.files SET status = 'expired', rows = 0, rejected = 0 WHERE _file = ANY (?)", files);
        compareRuns();
    }

    /** Gives each run the {@link UsualLength} of those that are listed. */
    private void compareRuns() throws SQLException {
        queries.update("""
                WITH own AS (SELECT _file, seconds FROM landfall._runs JOIN landfall.files USING (_file) WHERE dataset = ?),
                usual AS (SELECT CASE WHEN count(*) >= ? THEN percentile_disc(0.5) WITHIN GROUP (ORDER BY seconds DESC) END FROM own)
                UPDATE landfall._runs SET usual_seconds = (TABLE usual)
                WHERE _file IN (SELECT _file FROM own) AND usual_seconds IS DISTINCT FROM (TABLE usual)
                """, dataset.name(), UsualLength.MIN_RUNS);
    }

    /** Lists generations in place of the lines that say that their files have no rows; returns their numbers by key. */
    Map<String, Integer> insert(List<LedgerEntry> entries, String status) throws SQLException {
        if (entries.isEmpty()) {
            return Map.of();
        }
        unlistEmpty(entries.stream().map(entry -> entry.file().fileId()));
        List<Integer> free =
                queries.numbers("SELECT nextval('landfall.file_numbers') FROM generate_series(1, ?)", entries.size());
        Map<String, Integer> numbers = new HashMap<>();
        List<List<?>> files = new ArrayList<>();
        List<List<?>> parameters = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            int number = free.get(files.size());
            numbers.put(entry.file().key(), number);
            RowCounts rows = status.equals("sealed") ? entry.rows() : RowCounts.NONE;
            files.add(List.of(
                    number,
                    dataset.name(),
                    StoredText.withoutNul(entry.file().name()),
                    entry.file().fileId(),
                    entry.file().generation(),
                    status,
                    rows.stored(),
                    rows.quarantined(),
                    Timestamp.from(entry.arrivedAt()),
                    Timestamp.from(entry.sealedAt()),
                    StoredText.withoutNul(entry.contractVersion()),
                    Timestamp.from(entry.modified())));
            Map<String, String> values = new TreeMap<>(entry.parameters());
            entry.sender().ifPresent(name -> values.put(Senders.PARAMETER, name));
            values.forEach((name, value) -> parameters.add(List.of(
                    number,
                    StoredText.shortened(StoredText.withoutNul(name), TableKey.MAX_KEY_BYTES),
                    StoredText.withoutNul(value))));
        }
        queries.updateEach("INSERT INTO landfall.files VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", files);
        if (!status.equals("unpublished")) {
            queries.updateEach("INSERT INTO landfall.parameters VALUES (?, ?, ?)", parameters);
        }
        return Collections.unmodifiableMap(numbers);
    }

    private void unlistEmpty(Stream<String> fileIds) throws SQLException {
        queries.update(
                "WITH gone AS (DELETE FROM landfall.files WHERE dataset = ? AND file_id = ANY (?::text[])"
                        + " AND status IN ('withdrawn', 'expired') RETURNING _file) DELETE FROM landfall.parameters WHERE _file IN (TABLE gone)",
                dataset.name(),
                fileIds.toArray(String[]::new));
    }

    /** Writes what the state says of versions, by their numbers. */
    void describe(Map<Integer, PublishedVersion> versions) throws SQLException {
        List<List<?>> files = new ArrayList<>();
        List<List<?>> facts = new ArrayList<>();
        List<List<?>> senders = new ArrayList<>();
        List<List<?>> runs = new ArrayList<>();
        versions.forEach((number, published) -> {
            Version version = published.version();
            long counting = published.counting().sizeAmong(version.stored().rows());
            files.add(List.of(
                    StoredText.withoutNul(version.name()),
                    dataset.rules().sameKey().isPresent() ? version.stored().rows() : counting,
                    number));
            facts.add(List.of(
                    number,
                    version.id(),
                    StoredText.withoutNul(version.sender()),
                    version.date(dataset.zone()),
                    counting,
                    published.ended().encoded(),
                    published.stamp()));
            version.facts().seconds().ifPresent(seconds -> runs.add(List.of(number, seconds)));
            if (!version.sender().isEmpty()) {
                senders.add(List.of(
                        number,
                        Senders.PARAMETER,
                        StoredText.withoutNul(dataset.senders().nameOf(version.sender()))));
            }
        });
        unlistEmpty(
                versions.values().stream().map(published -> published.version().path()));
        queries.updateEach(
                "UPDATE landfall.files SET name = ?, rows = CASE status WHEN 'sealed' THEN ? ELSE 0 END WHERE _file = ?",
                files);
        queries.updateEach(
                "INSERT INTO landfall._versions VALUES (?, ?, nullif(?, ''), ?, ?, ?, ?, true) ON CONFLICT (_file) DO UPDATE"
                        + " SET (_file, version, sender, as_of, rows, ended, stamp, complete) = ROW (EXCLUDED.*)",
                facts);
        queries.updateEach(
                "INSERT INTO landfall.parameters VALUES (?, ?, ?) ON CONFLICT (_file, name) DO UPDATE SET value = EXCLUDED.value",
                senders);
        if (!runs.isEmpty()) {
            queries.updateEach(
                    "INSERT INTO landfall._runs VALUES (?, ?) ON CONFLICT (_file) DO UPDATE SET seconds = EXCLUDED.seconds",
                    runs);
            compareRuns();
        }
    }

    /** Lists the newest generation of each. That of a withdrawal can come after the change that ended the rows. */
    void listWithdrawn(List<Place> places, LocalParts parts) throws IOException, SQLException {
        Set<String> listed = new HashSet<>(queries.texts(
                "SELECT " + KEY + " FROM landfall.files WHERE dataset = ? AND file_id = ANY (?::text[])",
                dataset.name(),
                places.stream().map(place -> place.file().fileId()).toArray(String[]::new)));
        List<LedgerEntry> entries = new ArrayList<>();
        for (Place place :
                places.stream().sorted(Comparator.comparing(Place::unit)).toList()) {
            if (!listed.contains(place.file().key())) {
                parts.entry(place.unit(), place.file()).ifPresent(entries::add);
            }
        }
        insert(entries, "withdrawn");
    }
}
