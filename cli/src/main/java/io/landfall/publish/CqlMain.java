package io.landfall.publish;

import io.landfall.cli.context.Login;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.data.CqlCommand;

/** Starts {@link CqlCommand} with a login from system properties. */
public final class CqlMain {
    private CqlMain() {}

    public static void main(String[] arguments) {
        System.exit(VerbLine.literal(new CqlCommand(Login.ofProperties("landfall.cassandra")))
                .execute(arguments));
    }
}
