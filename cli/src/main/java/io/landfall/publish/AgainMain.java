package io.landfall.publish;

import io.landfall.cli.context.Login;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.data.PublishCommand;

/** Starts {@link PublishCommand} with a login from system properties. */
public final class AgainMain {
    private AgainMain() {}

    public static void main(String[] arguments) {
        System.exit(VerbLine.literal(new PublishCommand(() -> Login.ofProperties("landfall.database")))
                .execute(arguments));
    }
}
