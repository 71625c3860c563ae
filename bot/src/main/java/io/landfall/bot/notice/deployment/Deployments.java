package io.landfall.bot.notice.deployment;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventData.RedeployStep;
import io.landfall.contract.json.Json;
import java.time.Instant;
import java.util.List;

/** The results of redeploys, rollbacks, rescales and savepoints, as the deployer reported them. */
public final class Deployments {

    /** One of them. */
    public record Ended(Instant at, RedeployStep step) {}

    boolean hasEnded(Transaction transaction, String commandId) {
        return transaction.exists("select 1 from deployment where command_id = ?", commandId);
    }

    void keep(Transaction transaction, RedeployStep last, Instant at) {
        transaction.update(
                "insert into deployment (command_id, ended_at, body) values (?, ?, ?)",
                last.commandId(),
                at,
                Json.text(last));
    }

    /** The newest first. */
    public List<Ended> newest(Transaction transaction, int most) {
        return transaction.query(
                "select ended_at, body from deployment order by ended_at desc, command_id limit ?",
                row -> new Ended(
                        Transaction.instant(row, "ended_at").orElse(Instant.EPOCH),
                        Json.read(row.getString("body"), RedeployStep.class)),
                most);
    }
}
