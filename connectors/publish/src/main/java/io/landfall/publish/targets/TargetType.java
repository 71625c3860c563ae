package io.landfall.publish.targets;

import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Settings;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes a kind of target to the publisher.
 *
 * @param name of its thread and of its metric, {@code landfall_publish_<name>_lag_seconds}
 * @param title what people call it
 * @param opener checks its settings; returns nothing if they turn it off
 */
public record TargetType(String name, Message title, Function<Settings, Optional<Opener>> opener) {
    /** Connects to a target, at the start and after each failure. */
    public interface Opener {
        Target open() throws IOException, SQLException;
    }
}
