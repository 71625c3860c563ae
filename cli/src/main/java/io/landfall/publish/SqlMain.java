package io.landfall.publish;

import io.landfall.cli.context.Login;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.data.SqlCommand;

/** Starts {@link SqlCommand} with a login from system properties. */
public final class SqlMain {
    private SqlMain() {}

    public static void main(String[] arguments) {
        System.exit(VerbLine.literal(new SqlCommand(() -> Login.ofProperties("landfall.database")))
                .execute(arguments));
    }
}
