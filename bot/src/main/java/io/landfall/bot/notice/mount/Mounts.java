package io.landfall.bot.notice.mount;

import io.landfall.bot.state.database.MessageColumns;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventData;
import io.landfall.contract.message.Message;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/** The newest known state of the inbox. */
public final class Mounts {
    /** A mount and its state. */
    public record Mount(String path, EventData.MountState state, Message detail, Instant changedAt) {}

    /** The inbox that the job reported last. Other rows are of folders that it watched before. */
    public Optional<Mount> current(Transaction transaction) {
        return transaction.first(
                "select path, state, detail, coded, changed_at from mount order by changed_at desc limit 1",
                Mounts::read);
    }

    void keep(Transaction transaction, Mount mount) {
        int known = transaction.update(
                "update mount set state = ?, detail = ?, coded = ?, changed_at = ? where path = ?",
                mount.state().name(),
                mount.detail().english(),
                MessageColumns.coded(mount.detail()),
                mount.changedAt(),
                mount.path());
        if (known == 0) {
            transaction.update(
                    "insert into mount (state, detail, coded, changed_at, path) values (?, ?, ?, ?, ?)",
                    mount.state().name(),
                    mount.detail().english(),
                    MessageColumns.coded(mount.detail()),
                    mount.changedAt(),
                    mount.path());
        }
    }

    private static Mount read(ResultSet row) throws SQLException {
        return new Mount(
                row.getString("path"),
                EventData.MountState.valueOf(row.getString("state")),
                MessageColumns.read(row, "detail"),
                Transaction.instant(row, "changed_at").orElse(Instant.EPOCH));
    }
}
