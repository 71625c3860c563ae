package io.landfall.bot.upgrade;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The tables of the bot of Landfall 0.1, whose schema history does not lead to today's. They hold nothing that people
 * have set up, and the list of files is filled again when the files are migrated.
 */
public final class LegacyTables {
    /** Only 0.1 had the table {@code heard}. An empty history lets Flyway begin beside tables of other programs. */
    private static final String ARCHIVE = """
            do $$
            declare
                old_table text;
            begin
                if to_regclass('heard') is null or to_regclass('flyway_schema_history') is null
                        or to_regclass('refused_user') is not null then
                    return;
                end if;
                create schema bot_0_1;
                foreach old_table in array array[
                    'flyway_schema_history', 'incoming_update', 'stranger', 'closed_chat', 'seen_event', 'heard',
                    'outgoing_message', 'outgoing_event', 'landed_file', 'mount', 'report_request', 'report_delivery',
                    'job_order', 'paused_dataset', 'deployment']
                loop
                    execute format('alter table if exists %I set schema bot_0_1', old_table);
                end loop;
                create table flyway_schema_history (like bot_0_1.flyway_schema_history including all);
            end $$""";

    private LegacyTables() {}

    /** Moves them to the schema {@code bot_0_1} in one transaction, if they are there. */
    public static void archive(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(ARCHIVE);
        }
        connection.commit();
    }
}
