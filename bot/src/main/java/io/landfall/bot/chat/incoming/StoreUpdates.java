package io.landfall.bot.chat.incoming;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.worker.Signal;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import org.telegram.telegrambots.meta.api.objects.Update;

/**
 * Commits received updates to the database. It throws if the database fails; the updates are not confirmed to Telegram
 * then and come again.
 */
public final class StoreUpdates implements Consumer<List<Update>> {
    private final Database database;
    private final IncomingUpdates updates;
    private final Signal stored;

    /**
     * Takes its parts.
     *
     * @param stored raised when there is something to answer
     */
    public StoreUpdates(Database database, Clock clock, Signal stored) {
        this.database = database;
        this.updates = new IncomingUpdates(clock);
        this.stored = stored;
    }

    @Override
    public void accept(List<Update> received) {
        if (received.isEmpty()) {
            return;
        }
        database.change(transaction -> received.forEach(
                update -> updates.keep(transaction, UpdateReader.read(update), update.hasEditedMessage())));
        stored.raise();
    }
}
