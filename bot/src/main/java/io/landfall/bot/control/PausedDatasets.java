package io.landfall.bot.control;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import java.time.Instant;
import java.util.List;

/** The paused datasets, from the results of all pause and resume commands. */
public final class PausedDatasets {

    /** One of them. */
    public record Paused(String dataset, Instant since) {}

    /** All of them, by name. */
    public List<Paused> all(Transaction transaction) {
        return transaction.query(
                "select dataset, paused_at from paused_dataset where resumed_at is null and" + Datasets.NOT_DELETED
                        + "order by dataset",
                row -> new Paused(
                        row.getString("dataset"),
                        Transaction.instant(row, "paused_at").orElse(Instant.EPOCH)));
    }

    /** Notes a pause, unless the dataset was resumed after it. */
    void pause(Transaction transaction, String dataset, Instant at) {
        if (transaction.exists("select 1 from paused_dataset where dataset = ?", dataset)) {
            transaction.update(
                    "update paused_dataset set paused_at = ?, resumed_at = null where dataset = ? and resumed_at < ?",
                    at,
                    dataset,
                    at);
        } else {
            transaction.update("insert into paused_dataset (dataset, paused_at) values (?, ?)", dataset, at);
        }
    }

    /** Notes the end of the pause, unless it began after that. */
    void resume(Transaction transaction, String dataset, Instant at) {
        transaction.update(
                "update paused_dataset set resumed_at = ? where dataset = ? and resumed_at is null and paused_at <= ?",
                at,
                dataset,
                at);
    }
}
