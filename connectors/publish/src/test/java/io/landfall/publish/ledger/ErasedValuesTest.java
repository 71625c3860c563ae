package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.runtime.Polling;
import io.landfall.publish.ChangesFixture;
import io.landfall.publish.postgres.PostgresTarget;
import io.landfall.publish.server.PostgresServer;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Searches the bytes of PostgreSQL's files. */
class ErasedValuesTest extends ChangesFixture {
    private Instant now = SEALED;

    @Test
    void eachErasureClearsTablesIndexesAndStatisticsOnce() throws Exception {
        Version first = publishWith("a.csv", "Quillfeather");
        Version second = publishWith("b.csv", "Marrowby");
        execute("CREATE INDEX by_person ON landfall.wells_north (person); ANALYZE landfall.wells_north");
        commit(List.of(as(first, Decision.Status.EDITED)));
        follow(publisher());
        assertThat(filesWith("Quillfeather"))
                .contains("wells_north", "by_person", "rejects", "parameters", "pg_statistic");

        commit(List.of(as(first, Decision.Status.ERASED)));
        follow(publisher());
        assertThat(filesWith("Quillfeather")).isEmpty();
        assertThat(read("SELECT n FROM landfall.wells_north ORDER BY n")).containsExactly("21", "22", "23");

        String tableFile = "SELECT pg_relation_filepath('landfall.wells_north')";
        List<String> rewritten = read(tableFile);
        follow(publisher());
        assertThat(read(tableFile)).isEqualTo(rewritten);

        commit(List.of(as(second, Decision.Status.ERASED)));
        follow(publisher());
        assertThat(filesWith("Marrowby")).isEmpty();
    }

    @Test
    void reportsAnOpenTransactionThatKeepsTheRowsAndTriesAgain() throws Exception {
        Version version = publishWith("a.csv", "Thistlewick");
        PublishLedger publisher = publisher();
        try (PostgresTarget target = postgres();
                Connection reader = connect(PostgresServer.READER);
                Statement statement = reader.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            commit(List.of(as(version, Decision.Status.ERASED)));
            publisher.round(target);
            assertThat(publisher.problems())
                    .singleElement()
                    .asString()
                    .contains("erased values of wells-north", "a transaction");

            commit(List.of(store(file("b.csv", 1))));
            assertThat(publisher.round(target)).isEqualTo(1);
        }
        follow(publisher);
        assertThat(filesWith("Thistlewick")).isEmpty();
    }

    /** The fixture's rows have only numbers, so the text is added to the published rows. */
    private Version publishWith(String name, String person) throws Exception {
        Version version = store(file(name, 1));
        commit(List.of(version));
        round();
        execute("""
                ALTER TABLE landfall.wells_north ADD IF NOT EXISTS person text;
                UPDATE landfall.wells_north SET person = '%1$s' WHERE person IS NULL;
                INSERT INTO landfall.rejects (dataset, _file, _row, record) SELECT 'wells-north', max(_file), 4, '%1$s' FROM landfall.files;
                INSERT INTO landfall.parameters SELECT max(_file), 'driver', '%1$s' FROM landfall.files
                """.formatted(person));
        return version;
    }

    private PublishLedger publisher() {
        return new PublishLedger(files.client(), () -> now);
    }

    /** A transaction of autovacuum may make a further attempt necessary. */
    private void follow(PublishLedger publisher) throws Exception {
        try (PostgresTarget target = postgres()) {
            Polling.until(Duration.ofMinutes(2), Duration.ofMillis(100), () -> {
                now = now.plus(Duration.ofHours(1));
                publisher.round(target);
                return publisher.problems().isEmpty();
            });
        }
        assertThat(publisher.problems()).isEmpty();
    }

    private static List<String> filesWith(String text) throws Exception {
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            statement.execute("CHECKPOINT");
            return values(statement, """
                    SELECT coalesce((SELECT relname::text FROM pg_class WHERE pg_relation_filenode(oid)::text = file), file)
                    FROM (SELECT 'base/' || oid || '/' AS folder FROM pg_database WHERE datname = current_database()) AS own,
                      pg_ls_dir(folder) AS file
                    WHERE position('%s'::bytea IN pg_read_binary_file(folder || file, 0, 100000000, true)) > 0
                    """.formatted(text));
        }
    }
}
