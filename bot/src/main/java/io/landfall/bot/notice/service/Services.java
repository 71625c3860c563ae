package io.landfall.bot.notice.service;

import io.landfall.bot.state.database.MessageColumns;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The newest known state of each service; a service without events is running. */
public final class Services {
    private static final int LONGEST_NAME = 200;

    /** A service and its state. */
    public record Service(String name, ServiceState state, Message detail, Instant changedAt) {}

    /** All that are down or keep failing, by name. */
    public List<Service> troubled(Transaction transaction) {
        return transaction.query(
                "select name, state, detail, coded, changed_at from service where state <> 'RUNNING' order by name",
                Services::read);
    }

    Optional<Service> find(Transaction transaction, String name) {
        return transaction.first(
                "select name, state, detail, coded, changed_at from service where name = ?", Services::read, key(name));
    }

    void keep(Transaction transaction, Service service) {
        transaction.update("delete from service where name = ?", key(service.name()));
        transaction.update(
                "insert into service (name, state, detail, coded, changed_at) values (?, ?, ?, ?, ?)",
                key(service.name()),
                service.state().name(),
                service.detail().english(),
                MessageColumns.coded(service.detail()),
                service.changedAt());
    }

    private static String key(String name) {
        return name.length() <= LONGEST_NAME ? name : name.substring(0, LONGEST_NAME);
    }

    private static Service read(ResultSet row) throws SQLException {
        return new Service(
                row.getString("name"),
                ServiceState.valueOf(row.getString("state")),
                MessageColumns.read(row, "detail"),
                Transaction.instant(row, "changed_at").orElse(Instant.EPOCH));
    }
}
