package io.landfall.cli.context;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** Where a database is, and who logs in. */
public record Login(String address, String user, Path passwordFile) {
    /** From the system properties that the released main classes take. */
    public static Login ofProperties(String addressProperty) {
        return new Login(
                System.getProperty(addressProperty, ""),
                System.getProperty("landfall.user", ""),
                Path.of(System.getProperty("landfall.password.file", "")));
    }

    /** User and password, for JDBC. */
    public Properties properties() throws IOException {
        Properties login = new Properties();
        login.setProperty("user", user);
        login.setProperty(
                "password",
                Files.isRegularFile(passwordFile)
                        ? Files.readString(passwordFile).strip()
                        : "");
        return login;
    }
}
