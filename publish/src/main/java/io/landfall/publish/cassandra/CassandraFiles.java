package io.landfall.publish.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.landfall.contract.current.FileOrder;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.targets.Target;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Landfall's own tables in Cassandra that list the files of a dataset: the published ones, and those whose keys are unsettled. */
final class CassandraFiles {
    private static final String SELECT =
            "SELECT file_id, generation, sealed, parts, file_order FROM landfall_files WHERE dataset = ?";

    private final CqlSession session;
    private final Target.Dataset dataset;

    CassandraFiles(CqlSession session, Target.Dataset dataset) {
        this.session = session;
        this.dataset = dataset;
    }

    /** The newest generation of a file that was published; a withdrawn one has no parts. */
    record PublishedFile(String fileId, int generation, Instant sealedAt, FileOrder order, List<Part> parts) {
        String key() {
            return fileId + "-g" + generation;
        }
    }

    /** Creates the tables, or adds what they lack. */
    static void prepare(CqlSession session) {
        session.execute("CREATE TABLE IF NOT EXISTS landfall_files (dataset text, file_id text, generation int,"
                + " sealed bigint, parts text, file_order text, PRIMARY KEY (dataset, file_id))");
        if (!session.execute("SELECT * FROM landfall_files LIMIT 1")
                .getColumnDefinitions()
                .contains("file_order")) {
            session.execute("ALTER TABLE landfall_files ADD file_order text");
        }
        session.execute("CREATE TABLE IF NOT EXISTS landfall_unsettled"
                + " (dataset text, file_key text, parts text, PRIMARY KEY (dataset, file_key))");
    }

    Optional<PublishedFile> find(String fileId) {
        return Optional.ofNullable(session.execute(SELECT + " AND file_id = ?", dataset.name(), fileId)
                        .one())
                .map(this::file);
    }

    /** The files with rows that were sealed since a time, from the first to the last. */
    List<PublishedFile> since(Instant oldest) {
        return session.execute(SELECT, dataset.name()).all().stream()
                .map(this::file)
                .filter(file -> !file.parts().isEmpty() && !file.sealedAt().isBefore(oldest))
                .sorted(Comparator.comparing(PublishedFile::order))
                .toList();
    }

    /** Without {@code sameKey}, a table still has one row for each key: that of the file that was sealed last. */
    private PublishedFile file(Row row) {
        String fileId = String.valueOf(row.getString("file_id"));
        Instant sealedAt = Instant.EPOCH.plus(row.getLong("sealed"), ChronoUnit.MICROS);
        FileOrder order = dataset.rules().sameKey().isPresent()
                ? read(row, "file_order", FileOrder.class)
                : new FileOrder(sealedAt, fileId);
        return new PublishedFile(
                fileId, row.getInt("generation"), sealedAt, order, List.of(read(row, "parts", Part[].class)));
    }

    void put(LedgerEntry entry) {
        put(entry, entry.file().generation(), entry.parts(Part.Kind.CURATED));
    }

    /** Lists a refused file without rows, so that its generation can come again and older ones can't. */
    void putRefused(LedgerEntry entry) {
        put(entry, entry.file().generation() - 1, List.of());
    }

    private void put(LedgerEntry entry, int generation, List<Part> parts) {
        session.execute(
                "INSERT INTO landfall_files (dataset, file_id, generation, sealed, parts, file_order)"
                        + " VALUES (?, ?, ?, ?, ?, ?)",
                dataset.name(),
                entry.file().fileId(),
                generation,
                ChronoUnit.MICROS.between(Instant.EPOCH, entry.sealedAt()),
                Json.text(parts),
                Json.text(FileOrder.of(entry)));
    }

    /** Notes a generation before its rows are written or deleted, so that its keys are settled after a crash, too. */
    void unsettle(String key, List<Part> parts) {
        if (!parts.isEmpty()) {
            session.execute(
                    "INSERT INTO landfall_unsettled (dataset, file_key, parts) VALUES (?, ?, ?)",
                    dataset.name(),
                    key,
                    Json.text(parts));
        }
    }

    /** The parts of the generations that were noted, by {@code <fileId>-g<generation>}. */
    Map<String, List<Part>> unsettled() {
        Map<String, List<Part>> parts = new HashMap<>();
        for (Row row :
                session.execute("SELECT file_key, parts FROM landfall_unsettled WHERE dataset = ?", dataset.name())) {
            parts.put(String.valueOf(row.getString("file_key")), List.of(read(row, "parts", Part[].class)));
        }
        return parts;
    }

    void markSettled() {
        session.execute("DELETE FROM landfall_unsettled WHERE dataset = ?", dataset.name());
    }

    private static <T> T read(Row row, String column, Class<T> type) {
        return Json.read(String.valueOf(row.getString(column)), type);
    }
}
