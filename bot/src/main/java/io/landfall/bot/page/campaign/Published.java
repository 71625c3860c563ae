package io.landfall.bot.page.campaign;

import io.landfall.bot.page.picture.ShownRows;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFiles;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * What PostgreSQL has about runs or figures.
 *
 * @param problem why there is nothing, for people
 * @param isAwaited whether the publisher has yet to make the table
 */
public record Published<T>(Optional<T> value, Readings readings, String problem, boolean isAwaited) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String UNDEFINED_TABLE = "42P01";

    /** Asks within one snapshot. */
    public interface Reader<T> {
        T read(ShownRows rows) throws SQLException, IOException;
    }

    /** Reads of one generation, or else of the dataset. */
    public static <T> Published<T> read(
            RowsDatabase database, DatasetContract contract, Optional<FileRef> file, Texts texts, Reader<T> reader) {
        if (!database.isThere() || !contract.arrival().publish().database()) {
            return none(contract, texts, texts.get("campaign.no-database"));
        }
        Published<T> awaited = new Published<>(
                Optional.empty(),
                new Readings(contract, Field.Kind.NUMBER, texts),
                texts.get("campaign.awaited"),
                true);
        try (Connection connection = database.connect(TIMEOUT)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            Queries queries = new Queries(connection);
            PublishedFiles files = PublishedFiles.read(queries, contract.dataset(), file);
            Optional<ShownRows> rows = ShownRows.find(queries, contract, files);
            if (rows.isEmpty() || files.sealed() == 0) {
                return files.missing() + files.sealed() == 0
                        ? awaited
                        : none(contract, texts, texts.get("campaign.unpublished"));
            }
            Field.Kind axis = rows.get().axis().map(Field::kind).orElse(Field.Kind.NUMBER);
            return new Published<>(
                    Optional.of(reader.read(rows.get())), new Readings(contract, axis, texts), "", false);
        } catch (SQLException | IOException | DatabaseException e) {
            return e instanceof SQLException refusal && UNDEFINED_TABLE.equals(refusal.getSQLState())
                    ? awaited
                    : none(
                            contract,
                            texts,
                            texts.get("campaign.failed", UntrustedText.message(String.valueOf(e.getMessage()))));
        }
    }

    /** Nothing, with the reason. */
    public static <T> Published<T> none(DatasetContract contract, Texts texts, String problem) {
        return new Published<>(Optional.empty(), new Readings(contract, Field.Kind.NUMBER, texts), problem, false);
    }
}
