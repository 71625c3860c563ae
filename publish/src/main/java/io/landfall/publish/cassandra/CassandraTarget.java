package io.landfall.publish.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.codec.CodecNotFoundException;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.KeyTable;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.publish.cassandra.CassandraFiles.PublishedFile;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tables in Cassandra, with a row for each primary key. Files overwrite and delete their keys as they come, and then
 * {@link CassandraKeys} restores the current rows. It connects when a contract asks for the first table.
 */
public final class CassandraTarget implements Target {
    public static final TargetType TYPE =
            new TargetType("cassandra", Message.text("Cassandra"), CassandraTarget::opener);

    /** The most that Cassandra takes: 20 years. */
    private static final long LONGEST_LIFE_SECONDS = 630_720_000;

    private final CassandraAddress address;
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
            open.execute(
                    "CREATE TABLE IF NOT EXISTS landfall_units (dataset text, unit text, PRIMARY KEY (dataset, unit))");
            CassandraFiles.prepare(open);
        }
        return open;
    }

    @Override
    public Message title() {
        return TYPE.title();
    }

    @Override
    public Wanted wants(Dataset dataset) {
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
            session().execute("DELETE FROM landfall_units WHERE dataset = ?", dataset.name());
            session().execute("DELETE FROM landfall_files WHERE dataset = ?", dataset.name());
            session().execute("INSERT INTO landfall_datasets (dataset, rules) VALUES (?, ?)", dataset.name(), now);
            return Wanted.ALL;
        }
        return Wanted.MISSING;
    }

    @Override
    public Set<String> published(String dataset) {
        Set<String> units = new HashSet<>();
        session()
                .execute("SELECT unit FROM landfall_units WHERE dataset = ?", dataset)
                .forEach(row -> units.add(row.getString(0)));
        return units;
    }

    @Override
    public void publish(Dataset of, List<LedgerEntry> entries, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        KeyTable table = of.rules().cassandra().orElseThrow();
        write(() -> {
            CassandraRows rows = new CassandraRows(session(), table, parts);
            CassandraFiles files = new CassandraFiles(session(), of);
            List<LedgerEntry> now = new ArrayList<>();
            for (LedgerEntry entry : entries) {
                if (removeOlder(entry, files, rows)) {
                    now.add(entry);
                }
            }
            List<LedgerEntry> sealed = now.stream()
                    .filter(entry -> entry.status() == Status.SEALED)
                    .toList();
            rows.insert(sealed, of.rules().last());
            now.forEach(files::put);
        });
    }

    /** Removes the rows of the generation that an entry supersedes; returns whether the entry is newer than what is there. */
    private static boolean removeOlder(LedgerEntry entry, CassandraFiles files, CassandraRows rows)
            throws IOException, InterruptedException, SQLException {
        Optional<PublishedFile> before = files.find(entry.file().fileId());
        if (before.isPresent()) {
            PublishedFile old = before.get();
            if (old.generation() >= entry.file().generation()) {
                return false;
            }
            files.unsettle(old.key(), old.parts());
            rows.remove(old.fileId(), old.generation(), old.parts());
        }
        files.unsettle(entry.file().key(), entry.parts(Part.Kind.CURATED));
        return true;
    }

    /** Without transactions, the rows that were written before the refusal must be removed, too. */
    @Override
    public void setAside(Dataset of, LedgerEntry entry, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        write(() -> {
            CassandraRows rows =
                    new CassandraRows(session(), of.rules().cassandra().orElseThrow(), parts);
            CassandraFiles files = new CassandraFiles(session(), of);
            if (removeOlder(entry, files, rows)) {
                files.putRefused(entry);
                rows.remove(entry.file().fileId(), entry.file().generation(), entry.parts(Part.Kind.CURATED));
            }
        });
    }

    @Override
    public void markPublished(Dataset of, String unit) {
        session().execute("INSERT INTO landfall_units (dataset, unit) VALUES (?, ?)", of.name(), unit);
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

    /** Settles the keys. Rows expire by themselves: they are written with the time that they have left. */
    @Override
    public void finish(Dataset of, Instant kept, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        KeyTable table = of.rules().cassandra().orElseThrow();
        SameKey rule = of.rules().sameKey().orElse(new SameKey(table.key(), Kept.LAST));
        Optional<Duration> last = of.rules().last();
        Instant oldest = last.map(Instant.now()::minus).filter(kept::isBefore).orElse(kept);
        write(() -> {
            CassandraFiles files = new CassandraFiles(session(), of);
            Map<String, List<Part>> touched = files.unsettled();
            if (!touched.isEmpty()) {
                new CassandraKeys(rule, new CassandraRows(session(), table, parts), parts)
                        .settle(touched, files.since(oldest), last);
                files.markSettled();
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
