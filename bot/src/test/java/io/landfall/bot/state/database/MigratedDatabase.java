package io.landfall.bot.state.database;

/** Gives tests of other packages a database without Flyway, whose checks take longer than most tests do. */
public final class MigratedDatabase {
    private MigratedDatabase() {}

    /** It connects at its first transaction. */
    public static Database at(String url, String password) {
        return new Database(url, password);
    }
}
