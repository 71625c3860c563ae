package io.landfall.publish.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.codec.CodecNotFoundException;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.publish.cassandra.CassandraFiles.PublishedFile;
import io.landfall.publish.cassandra.CassandraFiles.Touch;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tables in Cassandra, with a row for each primary key. Rows overwrite their keys as they come, and then {@link CassandraKeys} settles
 * the keys. It connects when a contract asks for the first table.
 */
public final class CassandraTarget implements Target {
    public static final TargetType TYPE =
            new TargetType("cassandra", Message.text("Cassandra"), CassandraTarget::opener);

    /** The most that Cassandra takes: 20 years. */
    private static final long LONGEST_LIFE_SECONDS = 630_720_000;

    private final CassandraAddress address;
    private final Map<String, CassandraFiles> files = new HashMap<>();
    private @Nullable CqlSession session;

    CassandraTarget(CassandraAddress address) {
        this.address = address;
    }

    private static Optional<TargetType.Opener> opener(Settings settings) {
        return Optional.of(settings.text(Setting.CASSANDRA))
                .filter(text -> !text.isEmpty())
                .map(text -> CassandraAddress.of(text, settings.text(Setting.CASSANDRA_PASSWORD)))
                .map(address -> () -> new CassandraTarget(address));
    }

    private CqlSession session() {
        CqlSession open = session;
        if (open == null) {
            open = address.connect();
            session = open;
            open.execute("CREATE TABLE IF NOT EXISTS landfall_datasets (dataset text PRIMARY KEY, rules text)");
            CassandraFiles.prepare(open);
        }
        return open;
    }

    @Override
    public Message title() {
        return TYPE.title();
    }

    @Override
    public Wanted wants(Dataset dataset) throws UnpublishableException {
        Optional<KeyTable> table = dataset.rules().cassandra();
        if (table.isEmpty()) {
            return Wanted.NONE;
        }
        String now = table.get()
                + dataset.rules().last().map(last -> ", last " + last).orElse("")
                + dataset.rules()
                        .sameKey()
                        .map(rule -> ", sameKey " + rule.kept())
                        .orElse("");
        Row before = session()
                .execute("SELECT rules FROM landfall_datasets WHERE dataset = ?", dataset.name())
                .one();
        if (before == null || !now.equals(before.getString(0))) {
            requireOwnTable(dataset.name(), table.get().table());
            CassandraFiles listed = new CassandraFiles(session(), dataset.name());
            listed.all().forEach(file -> listed.put(file.with(false)));
            session().execute("INSERT INTO landfall_datasets (dataset, rules) VALUES (?, ?)", dataset.name(), now);
            return Wanted.ALL;
        }
        return Wanted.MISSING;
    }

    /** Two datasets would overwrite and remove each other's keys. Those that shared a table under an earlier release go on. */
    private void requireOwnTable(String dataset, String table) throws UnpublishableException {
        List<String> owners = session().execute("SELECT dataset, rules FROM landfall_datasets").all().stream()
                .filter(row -> String.valueOf(row.getString(1)).contains("[table=" + table + ","))
                .map(row -> String.valueOf(row.getString(0)))
                .toList();
        if (!owners.isEmpty() && !owners.contains(dataset)) {
            throw new UnpublishableException(
                    Message.of("publish.taken-table").with("table", table).with("dataset", owners.get(0)));
        }
    }

    @Override
    public Map<String, Held> held(Dataset dataset, DatasetState state) {
        files.remove(dataset.name());
        return files(dataset).all().stream().collect(Collectors.toMap(PublishedFile::key, PublishedFile::held));
    }

    private CassandraFiles files(Dataset dataset) {
        return files.computeIfAbsent(dataset.name(), name -> new CassandraFiles(session(), name));
    }

    private CassandraRows rows(Dataset dataset, LocalParts parts) {
        return new CassandraRows(session(), dataset.rules().cassandra().orElseThrow(), parts);
    }

    /** Rows beyond their lifetime have left by themselves: they are written with the time that they have left. */
    @Override
    public void remove(Dataset of, Set<String> keys, Instant kept)
            throws IOException, InterruptedException, SQLException {
        Instant alive = lifetime(of).map(Instant.now()::minus).orElse(Instant.MIN);
        write(() -> {
            for (String key : keys) {
                files(of)
                        .find(key)
                        .filter(file ->
                                !file.held().complete() || file.sealedAt().isAfter(alive))
                        .ifPresent(file -> files(of).touch(new Touch(key, file.parts(), file.counting(), false)));
                files(of).remove(key);
            }
        });
    }

    @Override
    public void publish(Dataset of, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        write(() -> {
            CassandraFiles listed = files(of);
            Map<PublishedFile, RowSet> due = new LinkedHashMap<>();
            for (PublishedVersion version : versions) {
                Optional<PublishedFile> before = listed.find(version.key());
                List<Part> stored = before.isPresent()
                        ? before.get().parts()
                        : parts.entry(version.version()).parts(Part.Kind.CURATED);
                RowSet there = before.map(PublishedFile::counting).orElse(RowSet.NONE);
                RowSet missing = before.filter(file -> file.held().complete()).isPresent()
                        ? version.counting().minus(there)
                        : version.counting();
                listed.touch(new Touch(version.key(), stored, there.minus(version.counting()), false));
                listed.touch(new Touch(version.key(), stored, missing, true));
                PublishedFile file = new PublishedFile(
                        version.key(),
                        new Held(version.stamp(), missing.isEmpty()),
                        version.version().stored().sealedAt(),
                        stored,
                        version.ended());
                listed.put(file);
                if (!missing.isEmpty()) {
                    due.put(file, missing);
                }
            }
            rows(of, parts).insert(due, of.rules().last());
            due.keySet().forEach(file -> listed.put(file.with(true)));
        });
    }

    /** Distinguishes rows that the table refuses from a Cassandra that is down. */
    private static void write(Work writes) throws IOException, InterruptedException, SQLException {
        try {
            writes.run();
        } catch (InvalidQueryException | CodecNotFoundException | IllegalArgumentException e) {
            throw UnpublishableException.of(e);
        } catch (DriverException e) {
            throw new IOException("Cassandra does not take rows: " + e.getMessage(), e);
        }
    }

    @Override
    public void finish(Dataset of, boolean keysStay, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        write(() -> {
            List<Touch> touches = files(of).touches();
            if (!touches.isEmpty()) {
                new CassandraKeys(of.rules(), rows(of, parts), parts)
                        .settle(
                                touches.stream()
                                        .filter(touch -> touch.written() || !keysStay)
                                        .toList(),
                                files(of).all());
                files(of).markSettled();
            }
        });
    }

    /** How many seconds a row has left; 0 if it stays. */
    static int secondsLeft(Optional<Duration> last, Instant sealedAt) {
        return last.map(span -> Duration.between(Instant.now(), sealedAt.plus(span)))
                .map(left -> (int) Math.max(1, Math.min(LONGEST_LIFE_SECONDS, left.toSeconds())))
                .orElse(0);
    }

    @Override
    public String toString() {
        return "Cassandra";
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
    }
}
