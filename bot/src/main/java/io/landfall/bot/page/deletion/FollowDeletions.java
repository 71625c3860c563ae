package io.landfall.bot.page.deletion;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Follows the marks of deleted datasets on HDFS, and removes the erased ones from the database. */
public final class FollowDeletions {
    /** All that have a column {@code dataset}. */
    public static final List<String> TABLES = List.of(
            "landed_file",
            "file_count",
            "paused_dataset",
            "report",
            "digest",
            "excuse",
            "contact",
            "reminder",
            "sender_link",
            "sender_upload",
            "form_recipients",
            "api_token",
            "api_upload",
            "unsent_return",
            "file_figures",
            "held_notice");

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Old events may come again. What they leave is hidden meanwhile. */
    private static final Duration FORGET_AGAIN = Duration.ofHours(1);

    private final Database database;
    private final Datasets datasets;
    private final ContractStore store;
    private final Runnable onChange;
    private final Clock clock;
    private int known;
    private Instant nextForgetting = Instant.MIN;

    public FollowDeletions(Database database, Datasets datasets, LedgerFiles hdfs, Runnable onChange, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.store = new ContractStore(hdfs);
        this.onChange = onChange;
        this.clock = clock;
    }

    /** Looks once; returns when to look again. */
    public synchronized Duration look() {
        try {
            store.newerThan(known).ifPresent(this::take);
        } catch (IOException e) {
            throw new UncheckedIOException("the deleted datasets can't be read", e);
        }
        if (!clock.instant().isBefore(nextForgetting)) {
            datasets.deleted().forEach((dataset, mark) -> {
                if (mark.erased()) {
                    database.change(transaction -> forget(transaction, dataset));
                }
            });
            nextForgetting = clock.instant().plus(FORGET_AGAIN);
        }
        return INTERVAL;
    }

    private void take(ContractSet set) {
        if (!set.deleted().equals(datasets.deleted())) {
            datasets.followDeleted(set.deleted());
            nextForgetting = Instant.MIN;
            onChange.run();
        }
        known = set.number();
    }

    private static void forget(Transaction transaction, String dataset) {
        String keys = " in (select file_key from landed_file where dataset = ?)";
        transaction.update("delete from outgoing_message where split_part(message_key, ':', 2)" + keys, dataset);
        transaction.update(
                "delete from receipt where file_id in (select file_id from landed_file where dataset = ?)", dataset);
        for (String table : List.of("first_seen", "asking_file", "file_days", "dismissal", "unannounced_file")) {
            transaction.update("delete from " + table + " where file_key" + keys, dataset);
        }
        for (String table : TABLES) {
            transaction.update("delete from " + table + " where dataset = ?", dataset);
        }
        // An empty list would mean all datasets. So the last name stays; it opens nothing, since no dataset gets it
        // again.
        String others = "array_to_string(array_remove(string_to_array(datasets, ','), ?::text), ',')";
        for (String table : List.of("person", "invitation", "account_link", "subscription")) {
            transaction.update(
                    "update " + table + " set datasets = " + others + " where " + others + " not in ('', datasets)",
                    dataset,
                    dataset);
        }
    }
}
