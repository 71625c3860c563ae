package io.landfall.publish.targets;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A place for the rows that count. It stores what it is given, and decides nothing. What it holds is compared with the dataset's state,
 * so that it can be new, or lost, at any time. Versions are named by their {@linkplain PublishedVersion#key keys}.
 */
public interface Target extends AutoCloseable {
    /**
     * A dataset whose rows are published.
     *
     * @param rules of the contract that is in force
     * @param titles what people call the declared columns, by name
     * @param zone of the versions' dates
     * @param monthZone in which an instant has the month of its monthly file
     * @param zones of the declared instants, by name
     * @param outboxLimit a file with more rows is not copied to the outbox
     */
    record Dataset(
            String name,
            PublishRules rules,
            Map<String, String> titles,
            Senders senders,
            ZoneId zone,
            ZoneId monthZone,
            Map<String, ZoneId> zones,
            Optional<Integer> outboxLimit) {
        /** The zone in which a workbook shows the instants of a column, which SQL may have derived. */
        public ZoneId zoneOf(String column) {
            return zones.getOrDefault(
                    column, rules.month().filter(column::equals).isPresent() ? monthZone : ZoneOffset.UTC);
        }
    }

    /** Which versions of a dataset a target wants. */
    enum Wanted {
        /** The dataset does not belong there. */
        NONE,
        /** Those that change. */
        MISSING,
        /** All of them, also those that were refused: the rules have changed, or the target has lost them. */
        ALL
    }

    /**
     * What a target has of a version.
     *
     * @param stamp {@link PublishedVersion#stamp}; empty if an earlier release published it
     * @param complete false if all of its rows must be written again
     */
    record Held(String stamp, boolean complete) {}

    /** A change of a target. */
    interface Work {
        void run() throws IOException, InterruptedException, SQLException;
    }

    /** What people call this target. */
    Message title();

    /** Takes up the rules of a dataset. If they have changed, nothing that it holds is complete. */
    Wanted wants(Dataset dataset) throws IOException, InterruptedException, SQLException;

    /** For how long after their seal it wants rows; empty if for as long as they count. */
    default Optional<Duration> lifetime(Dataset dataset) {
        return dataset.rules().last();
    }

    /** What it holds, by key. It records this in itself, so that a lost target is filled again. */
    Map<String, Held> held(Dataset dataset, DatasetState state) throws IOException, InterruptedException, SQLException;

    /** Makes several calls visible at once, if it can. One of them that is refused does not affect the others. */
    default void together(Work work) throws IOException, InterruptedException, SQLException {
        work.run();
    }

    /**
     * Removes versions that it holds.
     *
     * @param kept those that were sealed before this time have expired
     */
    void remove(Dataset dataset, Set<String> keys, Instant kept) throws IOException, InterruptedException, SQLException;

    /**
     * Adds versions, or brings their names and ended rows up to date. A part can hold rows of several files, so filter {@link
     * LocalParts#rows} by {@code _file_id} and {@code _generation}, as {@link ChosenRows} does.
     *
     * @throws UnpublishableException if one of them is refused
     * @throws IOException if HDFS or the target is down
     */
    void publish(Dataset dataset, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException;

    /** Removes all rows of a refused version, which can come again. */
    default void setAside(Dataset dataset, PublishedVersion version, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        remove(dataset, Set.of(version.key()), Instant.EPOCH);
    }

    /** Lists files that were withdrawn or replaced, if it shows those to people. They can come again. */
    default void listWithdrawn(Dataset dataset, List<Place> places, LocalParts parts)
            throws IOException, InterruptedException, SQLException {}

    /**
     * Called after all that was due.
     *
     * @param keysStay whether each row that ended since the last call is known to have a new row with its key
     */
    void finish(Dataset dataset, boolean keysStay, LocalParts parts)
            throws IOException, InterruptedException, SQLException;

    /** Removes what it has of an erased dataset; it can come again. Tables and files that people own stay. */
    default void erase(Dataset dataset) throws IOException, InterruptedException, SQLException {}

    /**
     * Clears its storage of the rows that it has removed, unless it has done so for this erasure.
     *
     * @param erased names all that is erased of the dataset, and so changes with each erasure
     */
    default void purge(String dataset, String erased) throws InterruptedException, SQLException {}

    /** Whether {@link #finish} has postponed work that is due now. */
    default boolean isDue(String dataset) {
        return false;
    }

    /** Whether a dataset without news is compared only hourly, since that costs requests to a cloud. */
    default boolean isCostlyToCheck() {
        return false;
    }

    @Override
    void close() throws SQLException;
}
