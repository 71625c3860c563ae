package io.landfall.publish.targets;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A place for the rows that count. What it has is compared with the ledger, so that it can be new, or lost, at any time. */
public interface Target extends AutoCloseable {
    /**
     * A dataset whose rows are published.
     *
     * @param rules of the contract that is in force
     * @param titles what people call the declared columns, by name
     */
    record Dataset(String name, PublishRules rules, Map<String, String> titles) {}

    /** Which units of a dataset a target wants. */
    enum Wanted {
        /** The dataset does not belong there. */
        NONE,
        /** Those that are not published yet. */
        MISSING,
        /** All of them, also those that were refused: the rules have changed, or the target has lost them. */
        ALL
    }

    /** A change of a target. */
    interface Work {
        void run() throws IOException, InterruptedException, SQLException;
    }

    /** What people call this target. */
    Message title();

    /** Takes up the rules of a dataset. If they have changed, all of it counts as not published. */
    Wanted wants(Dataset dataset) throws IOException, InterruptedException, SQLException;

    /** The units of a dataset that were published. */
    Set<String> published(String dataset) throws IOException, InterruptedException, SQLException;

    /**
     * Publishes sealed and withdrawn files of one unit, as far as no newer generation of them is there. Files can come again,
     * and in any order. A sealed file replaces its older rows; any other removes them. A part can hold rows of several files, so filter
     * {@link LocalParts#rows} by {@code _file_id} and {@code _generation}.
     *
     * @throws UnpublishableException if one of the files is refused
     * @throws IOException if HDFS or the target is down
     */
    void publish(Dataset dataset, List<LedgerEntry> entries, LocalParts parts)
            throws IOException, InterruptedException, SQLException;

    /** Removes the older generations of a refused file, whose rows no longer count. The refused one can come again. */
    void setAside(Dataset dataset, LedgerEntry entry, LocalParts parts)
            throws IOException, InterruptedException, SQLException;

    /** Records that all files of a unit are published, in the target itself, so that a lost target is filled again. */
    void markPublished(Dataset dataset, String unit) throws IOException, InterruptedException, SQLException;

    /** Removes rows that were sealed before a time. Called after all units that were due. */
    void finish(Dataset dataset, Instant kept, LocalParts parts) throws IOException, InterruptedException, SQLException;

    /** Whether {@link #finish} has postponed work that is due now. */
    default boolean isDue(String dataset) {
        return false;
    }

    @Override
    void close() throws SQLException;
}
