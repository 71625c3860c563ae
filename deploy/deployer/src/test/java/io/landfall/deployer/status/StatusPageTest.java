package io.landfall.deployer.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusPageTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    private final Terminal terminal = new Terminal(System.out, System.err, false, false);

    @Test
    void showsProcessesJobFilesAndReports() {
        assertThat(new StatusPage(terminal, NOW).lines(status()))
                .contains(
                        "  kafka        running  pid 7           1.5 MB  up 2 min    9092",
                        "  bot          died",
                        "    it ended by itself",
                        "  RUNNING for 1 min, 1 restart, last checkpoint 3 s ago",
                        "    restarted 3 times",
                        "  the upgrade is unfinished: the job has not completed a checkpoint yet",
                        "  weather/a.csv  sealed  2,922 rows read, 2,920 stored, 2 quarantined",
                        "  weather/b.csv  failed  column a is missing (generation 2)",
                        "  paused weather since 2026-01-01T11:00:00Z by cli:\uFFFDann; ./landfall resume weather",
                        "  rivers                           proposed, accepts 2,990 of 3,000 rows; ./landfall accept rivers",
                        "  2.0 KB    weather/a.pdf");
    }

    @Test
    void showsDuplicatesAndFilesThatNoDatasetTakes() {
        FileStatus duplicate = LedgerReader.status(entry("weather")
                .duplicateOf("0123456789abcdef-g2")
                .notes(List.of("the same content counts as b.csv"))
                .build());
        FileStatus stray = new FileStatus(
                Layout.NO_DATASET, "00", 1, "a.csv", "waiting", Optional.empty(), Optional.of("another place"));

        assertThat(new StatusPage(terminal, NOW).files(List.of(duplicate, stray)))
                .containsExactly(
                        "  weather/a.csv       duplicate  the same content counts as b.csv",
                        "  a.csv (no dataset)  waiting  for another place");
    }

    private static LedgerEntry.Builder entry(String dataset) {
        FileRef file = new FileRef(dataset, FileRef.idOf(dataset, "a.csv"), 1, "a.csv");
        return LedgerEntry.of(UnitRef.of(file), file).version(3, NOW);
    }

    @Test
    void aFileWithoutAStoredRowDoesNotLookSuccessful() {
        Map<String, Long> rejects = Map.of("wind:type", 9L, ":columns", 1L);
        LedgerEntry entry = entry("weather")
                .ranges(List.of(new RangeResult(0, 0, 3, new RowCounts(10, 0, 10, 0), rejects, List.of())))
                .build();

        assertThat(new StatusPage(terminal, NOW).files(List.of(LedgerReader.status(entry))))
                .containsExactly("  weather/a.csv  sealed  none of its rows is stored; most broke the rule wind:type:"
                        + " 10 rows read, 0 stored, 10 quarantined");
    }

    @Test
    void keepsAnExternalNameOnOneLine() {
        FileStatus evil =
                new FileStatus("weather", "00", 1, "a\n\u001b[2Jb", "landed", Optional.empty(), Optional.empty());

        assertThat(new StatusPage(terminal, NOW).files(List.of(evil)))
                .containsExactly("  weather/a\uFFFD\uFFFD[2Jb  landed");
    }

    @Test
    void givesScriptsStableKeys() throws IOException {
        JsonNode json = Json.mapper().readTree(Json.pretty(status()));

        assertThat(json.path("healthy").asBoolean(true)).isFalse();
        assertThat(json.at("/processes/0/name").asText()).isEqualTo("kafka");
        assertThat(json.at("/processes/0/state").asText()).isEqualTo("RUNNING");
        assertThat(json.at("/processes/0/pid").asLong()).isEqualTo(7);
        assertThat(json.at("/processes/1/problem").asText()).isEqualTo("it ended by itself");
        assertThat(json.at("/job/problem").asText()).isEqualTo("restarted 3 times");
        assertThat(json.at("/job/state").asText()).isEqualTo("RUNNING");
        assertThat(json.at("/files/0/rows/stored").asLong()).isEqualTo(2920);
        assertThat(json.at("/files/1/stage").asText()).isEqualTo("failed");
        assertThat(json.at("/reports/0/path").asText()).isEqualTo("weather/a.pdf");
    }

    private static SystemStatus status() {
        return new SystemStatus(
                false,
                List.of(
                        new ProcessStatus(
                                "kafka",
                                "Kafka broker",
                                ProcessStatus.State.RUNNING,
                                Optional.of(7L),
                                List.of(9092),
                                Optional.of(1024L * 1536),
                                Optional.of(NOW.minusSeconds(125)),
                                "/logs/kafka.log",
                                Optional.empty(),
                                Optional.empty()),
                        new ProcessStatus(
                                "bot",
                                "Telegram bot",
                                ProcessStatus.State.DIED,
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                "/logs/bot.log",
                                Optional.of("it ended by itself"),
                                Optional.empty())),
                new JobStatus(
                        "RUNNING",
                        Optional.of("ab"),
                        Optional.of(NOW.minusSeconds(60)),
                        1,
                        Optional.of(NOW.minusSeconds(3)),
                        Optional.empty(),
                        Optional.of("restarted 3 times")),
                List.of(
                        new FileStatus(
                                "weather",
                                "00",
                                1,
                                "a.csv",
                                "sealed",
                                Optional.of(new RowCounts(2922, 2920, 2, 0)),
                                Optional.empty()),
                        new FileStatus(
                                "weather",
                                "01",
                                2,
                                "b.csv",
                                "failed",
                                Optional.empty(),
                                Optional.of("column a is missing"))),
                List.of(new ReportFile("weather/a.pdf", 2048, NOW)),
                List.of(new PausedDataset("weather", "2026-01-01T11:00:00Z", "cli:\u001bann")),
                List.of(new ProposedDataset("rivers", 3000, 2990)),
                List.of(),
                List.of(),
                List.of(),
                Optional.of("the job has not completed a checkpoint yet"),
                List.of());
    }
}
