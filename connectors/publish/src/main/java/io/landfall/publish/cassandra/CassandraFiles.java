package io.landfall.publish.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.targets.Target;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Landfall's own tables in Cassandra that list the versions of a dataset, and the rows whose keys are unsettled. Both are kept in memory, too. */
final class CassandraFiles {
    private final CqlSession session;
    private final String dataset;
    private final Map<String, PublishedFile> files = new HashMap<>();
    private final List<Touch> touches = new ArrayList<>();

    record PublishedFile(String key, Target.Held held, Instant sealedAt, List<Part> parts, RowSet ended) {
        RowSet counting() {
            return RowSet.ALL.minus(ended);
        }

        PublishedFile with(boolean complete) {
            return new PublishedFile(key, new Target.Held(held.stamp(), complete), sealedAt, parts, ended);
        }
    }

    /** Rows of a version that were written, or that have ended. */
    record Touch(String key, List<Part> parts, RowSet rows, boolean written) {}

    /** Reads the tables. */
    CassandraFiles(CqlSession session, String dataset) {
        this.session = session;
        this.dataset = dataset;
        for (Row row : select("landfall_versions")) {
            PublishedFile file = read(row, "content", PublishedFile.class);
            files.put(file.key(), file);
        }
        select("landfall_touched").forEach(row -> touches.add(read(row, "content", Touch.class)));
        takeOver();
    }

    static void prepare(CqlSession session) {
        for (String table : List.of("landfall_versions", "landfall_touched")) {
            session.execute("CREATE TABLE IF NOT EXISTS " + table
                    + " (dataset text, id text, content text, PRIMARY KEY (dataset, id))");
        }
    }

    /** Empties the tables of releases up to 1.1, so that such a release would publish everything again. */
    private void takeOver() {
        List<Row> old = selectOld("landfall_files");
        for (Row row : old) {
            put(new PublishedFile(
                    row.getString("file_id") + "-g" + row.getInt("generation"),
                    new Target.Held("", true),
                    Instant.EPOCH.plus(row.getLong("sealed"), ChronoUnit.MICROS),
                    List.of(read(row, "parts", Part[].class)),
                    RowSet.NONE));
        }
        List<Row> unsettled = selectOld("landfall_unsettled");
        for (Row row : unsettled) {
            touch(new Touch(
                    String.valueOf(row.getString("file_key")),
                    List.of(read(row, "parts", Part[].class)),
                    RowSet.ALL,
                    false));
        }
        if (!old.isEmpty() || !unsettled.isEmpty()) {
            Stream.of("landfall_units", "landfall_files", "landfall_unsettled")
                    .filter(this::exists)
                    .forEachOrdered(this::clear);
        }
    }

    private boolean exists(String table) {
        return session.execute(
                                "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?",
                                session.getKeyspace().orElseThrow().asInternal(),
                                table)
                        .one()
                != null;
    }

    private List<Row> selectOld(String table) {
        return exists(table) ? select(table) : List.of();
    }

    private List<Row> select(String table) {
        return session.execute("SELECT * FROM " + table + " WHERE dataset = ?", dataset)
                .all();
    }

    private void clear(String table) {
        session.execute("DELETE FROM " + table + " WHERE dataset = ?", dataset);
    }

    Optional<PublishedFile> find(String key) {
        return Optional.ofNullable(files.get(key));
    }

    List<PublishedFile> all() {
        return List.copyOf(files.values());
    }

    void put(PublishedFile file) {
        session.execute(
                "INSERT INTO landfall_versions (dataset, id, content) VALUES (?, ?, ?)",
                dataset,
                file.key(),
                Json.text(file));
        files.put(file.key(), file);
    }

    void remove(String key) {
        session.execute("DELETE FROM landfall_versions WHERE dataset = ? AND id = ?", dataset, key);
        files.remove(key);
    }

    /** Notes rows before they are written or end, so that their keys are settled after a crash, too. */
    void touch(Touch touch) {
        if (!touch.parts().isEmpty() && !touch.rows().isEmpty()) {
            session.execute(
                    "INSERT INTO landfall_touched (dataset, id, content) VALUES (?, ?, ?)",
                    dataset,
                    UUID.randomUUID().toString(),
                    Json.text(touch));
            touches.add(touch);
        }
    }

    List<Touch> touches() {
        return List.copyOf(touches);
    }

    void markSettled() {
        clear("landfall_touched");
        touches.clear();
    }

    private static <T> T read(Row row, String column, Class<T> type) {
        return Json.read(String.valueOf(row.getString(column)), type);
    }
}
