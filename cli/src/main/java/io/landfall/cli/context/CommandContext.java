package io.landfall.cli.context;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;

/**
 * What a command works with.
 *
 * @param terminal where it writes
 * @param source describes the Landfall that it is for; called when the command runs, so that help needs no settings
 */
public record CommandContext(Terminal terminal, IoSupplier<Installation> source) {

    public Installation installation() throws IOException {
        return source.get();
    }
}
