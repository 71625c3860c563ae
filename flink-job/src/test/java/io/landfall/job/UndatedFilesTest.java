package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot whose rows should date it, and don't, must not become the latest one because its contract has rules or SQL. */
class UndatedFilesTest {
    private static final Map<String, String> RESULTS =
            Map.of("filled", "* REPLACE (DATE '2025-03-31' AS day)", "dropped", "* EXCLUDE (day)");

    @TempDir
    static Path folder;

    private static RunningJob job;

    @BeforeAll
    static void startsTheJob() throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        for (String dataset : List.of("warn", "reject", "filled", "dropped")) {
            boolean hasSql = RESULTS.containsKey(dataset);
            String yaml = """
                    apiVersion: v3.1.0
                    kind: DataContract
                    id: %s
                    version: 1.0.0
                    status: active
                    schema:
                      - name: rows
                        properties:
                          - {name: day, logicalType: date}
                          - {name: amount, logicalType: integer}
                    customProperties:
                      - {property: landfall.series, value: {kind: snapshots, date: rows}}
                      - {property: landfall.rules, value: [{formula: '[amount] >= 0', broken: %s}]}
                    """.formatted(dataset, hasSql ? "warn" : dataset);
            Files.writeString(datasets.resolve(dataset + ".odcs.yaml"), yaml);
            if (hasSql) {
                Files.writeString(
                        datasets.resolve(dataset + ".sql"),
                        "CREATE VIEW result AS SELECT " + RESULTS.get(dataset) + " FROM input;");
            }
        }
        job = RunningJob.direct(folder, datasets, Duration.ofMillis(200), 1 << 20);
    }

    @AfterAll
    static void stopsTheJob() {
        job.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"warn", "reject"})
    void refusesAFileWithoutDatesUnderARule(String dataset) throws Exception {
        send(dataset, "dated.csv", ",7\n2025-03-31,8\n");

        LedgerEntry undated = send(dataset, "undated.csv", ",5\n,6\n");

        assertThat(counting(dataset)).containsExactly("dated.csv");
        assertThat(undated.failure().map(LedgerEntry.Failure::reason)).contains("no-date");
    }

    @ParameterizedTest
    @ValueSource(strings = {"filled", "dropped"})
    void storesItIfSqlFillsOrDropsTheColumn(String dataset) throws Exception {
        send(dataset, "undated.csv", ",5\n,6\n");

        assertThat(counting(dataset)).containsExactly("undated.csv");
    }

    private static List<String> counting(String dataset) throws IOException {
        return History.read(job.store(), dataset).state().counting().stream()
                .map(Version::name)
                .toList();
    }

    private static LedgerEntry send(String dataset, String name, String rows) throws Exception {
        job.drop(dataset, name, ("day,amount\n" + rows).getBytes(StandardCharsets.UTF_8));
        return job.closed(dataset, name, 1);
    }
}
