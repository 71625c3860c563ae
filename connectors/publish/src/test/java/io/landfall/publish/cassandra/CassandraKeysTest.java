package io.landfall.publish.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.landfall.publish.RandomHistory;
import io.landfall.publish.RandomHistory.Order;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.servers.FolderAsHdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real Cassandra follows a random history of files. */
@Tag("long")
class CassandraKeysTest {
    private static final int ROUNDS = 6;

    private static CassandraServer server;

    @BeforeAll
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    static void startCassandra(@TempDir Path folder) throws IOException {
        server = new CassandraServer(folder);
        server.awaitStart();
    }

    @AfterAll
    static void stopCassandra() {
        server.close();
    }

    @Test
    void hasTheCurrentRowOfEachKeyWhateverHappensToTheFiles(@TempDir Path root) throws Exception {
        RandomHistory history = new RandomHistory(root, Long.getLong("seed", 1));
        CassandraAddress address = server.address("history");
        try (FolderAsHdfs hdfs = new FolderAsHdfs(root);
                CqlSession session = address.connect();
                CassandraTarget target = new CassandraTarget(address)) {
            session.execute("CREATE TABLE landfall_files (dataset text, file_id text, generation int, sealed bigint,"
                    + " parts text, PRIMARY KEY (dataset, file_id))"); // as 1.0 made it
            session.execute(
                    "INSERT INTO landfall_files (dataset, file_id, generation, sealed, parts) VALUES ('shop-orders', '0123456789abcdef', 2, 0, '[]')");
            for (String rule : List.of("", "last", "first")) {
                history.apply(rule);
                for (int round = 0; round < ROUNDS; round++) {
                    history.advance(1 + round % 3);
                    new PublishLedger(hdfs.client()).round(target);

                    // Without a rule, a key has several current rows, and the table one of them.
                    Map<String, List<Long>> expected = history.current().stream()
                            .collect(Collectors.groupingBy(
                                    Order::key, Collectors.mapping(Order::amount, Collectors.toList())));
                    assertThat(amounts(session))
                            .as("%s", history)
                            .containsOnlyKeys(expected.keySet())
                            .allSatisfy((key, amount) -> assertThat(expected.get(key))
                                    .as("%s", history)
                                    .contains(amount));
                }
            }
            assertThat(session.execute("SELECT * FROM landfall_files").all())
                    .as("taken over")
                    .isEmpty();
        }
    }

    private static Map<String, Long> amounts(CqlSession session) {
        return session.execute("SELECT shop, id, amount FROM orders").all().stream()
                .collect(Collectors.toMap(row -> row.getString(0) + "/" + row.getLong(1), row -> row.getLong(2)));
    }
}
