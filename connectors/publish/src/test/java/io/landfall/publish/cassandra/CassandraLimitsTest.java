package io.landfall.publish.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.publish.ChangesFixture;
import io.landfall.publish.ledger.PublishLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Values and files that a real Cassandra can't take as they are. */
@Tag("long")
class CassandraLimitsTest extends ChangesFixture {
    private static CassandraServer cassandra;
    private static CassandraTarget target;
    private static CqlSession session;

    @BeforeAll
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    static void startCassandra(@TempDir Path folder) throws IOException {
        cassandra = new CassandraServer(folder);
        cassandra.awaitStart();
        session = cassandra.address("limits").connect();
        target = new CassandraTarget(cassandra.address("limits"));
    }

    @AfterAll
    static void stopCassandra() {
        try {
            target.close();
            session.close();
        } finally {
            cassandra.close();
        }
    }

    /** Each test has a ledger of its own. */
    @AfterEach
    void forgetVersions() {
        session.execute("DELETE FROM landfall_versions WHERE dataset = 'wells-north'");
    }

    private void add(String name, String select) throws Exception {
        FileRef file = file(name, 1);
        seal(file, rows(file, select));
    }

    private List<String> problems() throws Exception {
        PublishLedger ledger = new PublishLedger(files.client());
        ledger.round(target);
        return Message.inEnglish(ledger.problems());
    }

    private static List<String> select(String query) {
        return session.execute(query).map(row -> row.getFormattedContents()).all();
    }

    @Test
    void followsRowsThatEndAndCountAgain() throws Exception {
        publish(1, "{cassandra: {table: changed}}");
        PublishLedger ledger = new PublishLedger(files.client());
        for (int step = 0; step < 25; step++) {
            changeAtRandom();
            ledger.round(target);
            assertThat(ledger.problems()).isEmpty();
            assertThat(session.execute("SELECT n FROM changed")
                            .map(row -> Long.toString(row.getLong(0)))
                            .all())
                    .as("step %d", step)
                    .containsExactlyInAnyOrderElementsOf(counting());
        }
    }

    @Test
    void refusesTheTableOfAnotherDataset() throws Exception {
        publish(1, "{cassandra: {table: taken}}");
        add("a.csv", "1::BIGINT AS n");
        assertThat(problems()).isEmpty();
        for (Row own : session.execute("SELECT rules FROM landfall_datasets WHERE dataset = 'wells-north'")) {
            session.execute("INSERT INTO landfall_datasets (dataset, rules) VALUES ('zinc', ?)", own.getString(0));
        }
        session.execute("DELETE FROM landfall_datasets WHERE dataset = 'wells-north'");
        add("b.csv", "2::BIGINT AS n");

        assertThat(problems()).singleElement().asString().contains("taken belongs to the dataset zinc");
        assertThat(select("SELECT n FROM taken")).hasSize(1);
    }

    @Test
    void adaptsKeysAndTypes() throws Exception {
        publish(1, "{cassandra: {table: adapted}}");
        add("a.csv", """
                unnest(['', repeat('x', 65535), repeat('x', 70000), repeat('x', 70001)]) AS n, unnest([1, 2, 3, 4]) AS v,
                'NaN'::DOUBLE AS "Доля, %", TIME '24:00:00' AS clock, DATE 'infinity' AS day, TIMESTAMP '-infinity' AS since,
                chr(0) AS nul""");
        assertThat(problems()).isEmpty();
        assertThat(select("SELECT v FROM adapted")).containsExactlyInAnyOrder("[v:1]", "[v:2]", "[v:3]", "[v:4]");

        withdraw(file("a.csv", 2));
        add("b.csv", "'b' AS n, 'five' AS v");
        assertThat(problems()).isEmpty();
        assertThat(select("SELECT v, v_text FROM adapted")).containsExactly("[v:NULL, v_text:'five']");
    }

    @Test
    void keepsNoRowOfARefusedFileAndRestoresWhatItReplaced() throws Exception {
        publish(1, "{cassandra: {table: refused}}");
        add("first.csv", "1 AS n, 'first' AS v");
        assertThat(problems()).isEmpty();
        add("a.csv", "unnest([1, 2, NULL]) AS n, 'no key' AS v");
        add("b.csv", "'x' AS n, 'other type' AS v");
        add("c.csv", "3 AS n, repeat('x', 17000000) AS v");
        add("last.csv", "4 AS n, 'last' AS v");
        assertThat(problems())
                .satisfiesExactly(
                        a -> assertThat(a).contains("a.csv: a row lacks a value of the key"),
                        b -> assertThat(b).contains("b.csv: the key of the table refused has other columns or types"),
                        c -> assertThat(c).contains("c.csv: writing fails"));
        assertThat(select("SELECT n, v FROM refused")).containsExactlyInAnyOrder("[n:1, v:'first']", "[n:4, v:'last']");

        for (String name : List.of("a.csv", "b.csv", "c.csv")) {
            withdraw(file(name, 2));
        }
        assertThat(problems()).isEmpty();
        assertThat(select("SELECT n, v FROM refused")).containsExactlyInAnyOrder("[n:1, v:'first']", "[n:4, v:'last']");
    }

    @Test
    void readsAPartitionWith125000EmptyValuesAndKeepsNoValueThatWasEmptied() throws Exception {
        publish(
                1,
                "{cassandra: {table: sparse}}",
                "{name: p, logicalType: integer, required: true, primaryKey: true},"
                        + " {name: n, logicalType: integer, required: true, primaryKey: true}");
        String empty =
                IntStream.range(0, 25).mapToObj(i -> ", NULL::INT AS e" + i).collect(Collectors.joining());
        // Both are sealed at the same time, so the greater file id is the later one.
        add("b.csv", "1 AS p, unnest(range(5000)) AS n, 'old' AS v" + empty);
        assertThat(problems()).isEmpty();
        add("a.csv", "1 AS p, 7::BIGINT AS n, NULL::VARCHAR AS v" + empty);
        assertThat(problems()).isEmpty();

        com.datastax.oss.driver.api.core.cql.ResultSet all = session.execute("SELECT * FROM sparse WHERE p = 1");
        assertThat(all.getExecutionInfo().getWarnings()).isEmpty();
        assertThat(all.all()).hasSize(5000);
        assertThat(select("SELECT v FROM sparse WHERE p = 1 AND n IN (6, 7)")).containsExactly("[v:'old']", "[v:NULL]");
    }
}
