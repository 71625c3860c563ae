package io.landfall.publish.cassandra;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.cassandra.CassandraFiles.PublishedFile;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Queries;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Restores the current row of keys that files have overwritten or deleted. Cassandra keeps only the last write of a key, so
 * the other rows come from the parts.
 */
final class CassandraKeys {
    private final SameKey rule;
    private final CassandraRows rows;
    private final LocalParts parts;

    CassandraKeys(SameKey rule, CassandraRows rows, LocalParts parts) {
        this.rule = rule;
        this.rows = rows;
        this.parts = parts;
    }

    /**
     * Writes the current rows of the keys that some generations have.
     *
     * @param touched the parts of generations whose rows were written or deleted, by {@code <fileId>-g<generation>}
     * @param files all whose rows count, sorted
     * @param last how long rows stay after their file was sealed
     */
    void settle(Map<String, List<Part>> touched, List<PublishedFile> files, Optional<Duration> last)
            throws IOException, InterruptedException, SQLException {
        boolean onlyAdded =
                files.stream().filter(file -> touched.containsKey(file.key())).count() == touched.size();
        List<PublishedFile> contenders =
                onlyAdded ? new KeyRule(rule).contenders(files, file -> touched.containsKey(file.key())) : files;
        if (onlyAdded && contenders.size() == 1 && rule.kept() == Kept.LAST) {
            return; // the last write was the right one
        }
        Optional<String> all =
                keyed(contenders.stream().flatMap(file -> file.parts().stream()).toList());
        Optional<String> changed =
                keyed(touched.values().stream().flatMap(List::stream).toList());
        if (all.isPresent() && changed.isPresent()) {
            String marked = new KeyRule(rule)
                    .mark(all.get(), contenders.stream().map(PublishedFile::key).toList());
            Map<String, Instant> sealed =
                    contenders.stream().collect(Collectors.toMap(PublishedFile::key, PublishedFile::sealedAt));
            rows.insert(displaced(marked, changed.get()), sealed, last);
        }
        parts.forget();
    }

    /** The current rows whose key another row among the changed ones has. */
    private String displaced(String marked, String changed) {
        // As texts, since a file that Cassandra refused may have other types.
        String sameKey = rule.columns().stream()
                .map(Queries::quoted)
                .map(name -> "_own." + name + "::VARCHAR = _other." + name + "::VARCHAR")
                .collect(Collectors.joining(" AND "));
        return "(SELECT * FROM (" + marked + ") AS _own SEMI JOIN " + changed + " AS _other ON " + sameKey
                + " AND (_own._file_id, _own._generation, _own._row) <> (_other._file_id, _other._generation, _other._row)"
                + " WHERE _is_current)";
    }

    /** The rows of those parts that are still on HDFS, if they have the key. */
    private Optional<String> keyed(List<Part> named) throws IOException, InterruptedException, SQLException {
        List<Part> present = new ArrayList<>();
        for (Part part : named) {
            if (parts.isThere(part)) {
                present.add(part);
            }
        }
        if (present.isEmpty()) {
            return Optional.empty();
        }
        String table = parts.rows(present);
        return parts.columns(table).keySet().containsAll(rule.columns()) ? Optional.of(table) : Optional.empty();
    }
}
