package io.landfall.publish.cassandra;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.cassandra.CassandraFiles.PublishedFile;
import io.landfall.publish.cassandra.CassandraFiles.Touch;
import io.landfall.publish.targets.ChosenRows;
import io.landfall.publish.targets.LocalParts;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles the keys of rows that were written or have ended. A table has room for one row of a key: of those that count, that of the file
 * that was sealed last. Cassandra keeps only the last write, so the other rows come from the parts.
 */
final class CassandraKeys {
    private static final Logger LOG = LoggerFactory.getLogger(CassandraKeys.class);
    private static final Comparator<PublishedFile> ORDER =
            Comparator.comparing(PublishedFile::sealedAt).thenComparing(PublishedFile::key);

    private final String key;
    private final Optional<Duration> last;
    private final CassandraRows rows;
    private final LocalParts parts;

    CassandraKeys(PublishRules rules, CassandraRows rows, LocalParts parts) {
        this.key = rules.cassandra().orElseThrow().key().stream()
                .map(Queries::quoted)
                .collect(Collectors.joining(", "));
        this.last = rules.last();
        this.rows = rows;
        this.parts = parts;
    }

    /** Reads files that are older than the written ones only if the newer ones lack one of the keys. */
    void settle(List<Touch> touches, List<PublishedFile> files) throws IOException, InterruptedException, SQLException {
        Set<String> written =
                touches.stream().filter(Touch::written).map(Touch::key).collect(Collectors.toSet());
        Optional<PublishedFile> first =
                files.stream().filter(file -> written.contains(file.key())).min(ORDER);
        Predicate<PublishedFile> isNew = file -> first.isPresent() && ORDER.compare(file, first.get()) >= 0;
        List<PublishedFile> newer = files.stream().filter(isNew).toList();
        if (touches.size() == 1 && newer.size() == 1) {
            return; // the last write was the right one
        }
        Optional<String> touched = select(touches);
        if (touched.isEmpty()) {
            return;
        }
        // A key whose only touched row is the right one need not be written again.
        Queries duckdb = new Queries(parts.duckdb());
        duckdb.update("CREATE OR REPLACE TABLE unsettled AS SELECT " + key
                + ", if(count(*) = 1, min(concat_ws('/', _file_id, _generation, _row)), '') AS _only FROM "
                + touched.get() + " GROUP BY " + key);
        restore(newer);
        if (!duckdb.numbers("SELECT 1 FROM unsettled LIMIT 1").isEmpty()) {
            restore(files.stream().filter(isNew.negate()).toList());
            rows.remove("unsettled");
        }
        parts.forget();
    }

    /** Settles the keys that some files have. */
    private void restore(List<PublishedFile> files) throws IOException, InterruptedException, SQLException {
        List<PublishedFile> sorted = files.stream()
                .filter(file -> !file.counting().isEmpty())
                .sorted(ORDER)
                .toList();
        Optional<String> counting = select(sorted.stream()
                .map(file -> new Touch(file.key(), file.parts(), file.counting(), true))
                .toList());
        if (counting.isEmpty()) {
            return;
        }
        String positions = IntStream.range(0, sorted.size())
                .mapToObj(i -> "('" + sorted.get(i).key() + "', " + i + ")")
                .collect(Collectors.joining(", "));
        rows.insert(
                "(SELECT * FROM " + counting.get() + " JOIN unsettled USING (" + key + ") JOIN (VALUES " + positions
                        + ") AS _files (_key, _position) ON _file_id || '-g' || _generation = _key QUALIFY row_number() OVER (PARTITION BY "
                        + key
                        + " ORDER BY _position DESC, _row DESC) = 1 AND _only <> concat_ws('/', _file_id, _generation, _row))",
                sorted.stream().collect(Collectors.toMap(PublishedFile::key, PublishedFile::sealedAt)),
                last);
        new Queries(parts.duckdb())
                .update("CREATE OR REPLACE TABLE unsettled AS SELECT * FROM unsettled ANTI JOIN " + counting.get()
                        + " USING (" + key + ")");
    }

    /** Some rows, as far as their parts are still on HDFS and have the key of the table. Valid until the next call. */
    private Optional<String> select(List<Touch> wanted) throws IOException, InterruptedException, SQLException {
        List<Part> named =
                wanted.stream().flatMap(touch -> touch.parts().stream()).toList();
        List<Part> present = parts.present(named);
        if (present.size() < named.stream().map(Part::path).distinct().count()) {
            LOG.warn(
                    "some parts beside {} are no longer on HDFS; rows that only they had stay in Cassandra",
                    named.get(0).path());
        }
        List<Part> keyed = rows.withKey(present);
        return keyed.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChosenRows(
                                parts,
                                "settled",
                                wanted.stream().collect(Collectors.toMap(Touch::key, Touch::rows, RowSet::plus)))
                        .of(parts.rows(keyed)));
    }
}
