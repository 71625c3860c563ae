package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dates of files, grossly unusual files and corrections, through the whole job. */
class SeriesChecksTest {
    private static final String CONTRACT = """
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
            customProperties: [%s]
            """;

    @TempDir
    static Path folder;

    private static RunningJob job;

    @BeforeAll
    static void startsTheJob() throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        for (String dataset : List.of("sizes", "lasting", "typed", "typed-old", "dated")) {
            String series = dataset.equals("dated")
                    ? "{kind: snapshots, date: file, dateColumn: day}"
                    : "{kind: additions, date: rows}";
            Files.writeString(
                    datasets.resolve(dataset + ".odcs.yaml"),
                    CONTRACT.formatted(
                            dataset,
                            dataset.endsWith("-old") ? "" : "{property: landfall.series, value: " + series + "}"));
        }
        for (String dataset : List.of("depots", "moving")) {
            Files.writeString(
                    datasets.resolve(dataset + ".odcs.yaml"),
                    CONTRACT.formatted(
                            dataset,
                            "{property: landfall.series, value: additions}, {property: landfall.reading, value: ask},"
                                    + " {property: landfall.filePattern, value: '**.csv'},"
                                    + " {property: landfall.senders, value: [{name: Hill}, {name: Lake}]}"));
        }
        job = RunningJob.direct(folder, datasets, Duration.ofMillis(200), 1 << 20);
    }

    @AfterAll
    static void stopsTheJob() {
        job.close();
    }

    @Test
    void holdsAFileInAnotherUnitOrYearAndOnlyWarnsOfLess() throws Exception {
        sendThreeMonths("sizes");
        LedgerEntry cents = month("sizes", "2025-04", 500, "");
        assertThat(cents.question().orElseThrow().text().english()).contains("about 100 ×");
        assertThat(send("sizes", "2025-06.csv", days("2024-06", 5, ""))
                        .question()
                        .map(Question::kind))
                .contains(Question.Kind.UNUSUAL);
        assertThat(Unusual.of(month("sizes", "2023-04", 5, "")))
                .as("an older file")
                .isEmpty();
        assertThat(Unusual.of(month("sizes", "2025-05", 50, ""))).hasSize(1);
        assertThat(send("sizes", "undated.csv", "day,amount\n,5\n,6\n")
                        .failure()
                        .map(LedgerEntry.Failure::reason))
                .contains("no-date");
        assertThat(rows("sizes")).isEqualTo(5 * 15);

        answer(cents, Unusual.FINE);
        assertThat(rows("sizes")).isEqualTo(6 * 15);
    }

    @Test
    void oneAnswerReleasesAllFilesOfALastingChangeOfUnit() throws Exception {
        sendThreeMonths("lasting");
        LedgerEntry april = month("lasting", "2025-04", 500, "");
        LedgerEntry may = month("lasting", "2025-05", 510, "");
        String question = april.question().orElseThrow().id();
        assertThat(may.question().map(Question::id)).contains(question);
        assertThat(rows("lasting")).isEqualTo(3 * 15);

        job.ask("both-fine", "answer", Map.of("dataset", "lasting", "question", question, "choice", Unusual.FINE));

        for (String name : List.of("2025-04.csv", "2025-05.csv")) {
            assertThat(Unusual.answer(job.closed("lasting", name, 2))).isEqualTo(Unusual.FINE);
        }
        assertThat(Unusual.of(month("lasting", "2025-06", 520, ""))).isEmpty();
        assertThat(rows("lasting")).isEqualTo(6 * 15);
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "typed-old"})
    void checksEachTypedYearLikeOneThatArrives(String dataset) throws Exception {
        sendThreeMonths(dataset);
        LedgerEntry file =
                correct(month(dataset, "2025-04", 5, "2025-04-31,5\n2025-04-32,6\n2025-04-33,7\n"), 17, "2025-04-26");
        assertThat(Unusual.of(file)).isEmpty();

        file = correct(file, 18, "2052-04-27");
        assertThat(Unusual.of(file)).singleElement().asString().contains("2052");
        assertThat(rows(dataset)).isEqualTo(dataset.equals("typed") ? 61 : 62);

        file = after(file, "confirm", Map.of());
        assertThat(Unusual.of(file)).isEmpty();
        assertThat(rows(dataset)).isEqualTo(62);
        assertThat(Unusual.of(correct(file, 19, "2205-04-28")))
                .singleElement()
                .asString()
                .contains("2205");
    }

    @Test
    void storesTheDateOfAFileOrAsksForIt() throws Exception {
        assertThat(days(send("dated", "на 16 марта 2025.csv", "amount\n4\n"))).containsExactly("2025-03-16");
        assertThat(days(send("dated", "на 17 марта 2025.csv", "amount\n4\n"))).containsExactly("2025-03-17");
        LedgerEntry undated = send("dated", "today.csv", "amount\n9\n");
        String next =
                undated.question().flatMap(Question::recommended).orElseThrow().value();
        assertThat(days(answer(undated, next))).containsExactly("2025-03-18");

        LedgerEntry answered = answer(send("dated", "03-04-2025.csv", "amount\n5\n6\n7\n8x\n9\n"), "mdy");
        assertThat(days(after(answered, "substitute", Map.of("column", "amount", "value", "8x", "by", "8"))))
                .hasSize(5)
                .containsOnly("2025-03-04");
    }

    @Test
    void asksTheOwnerAboutAFileInOneSendersFolderWithTheNameOfAnother() throws Exception {
        LedgerEntry own = send("depots", "2025/Hill/sales 2025-01.csv", days("2025-01", 5, ""));
        assertThat(own.sender()).contains("Hill");
        assertThat(own.checks()).contains(new Check(Check.Kind.DATE_AND_SENDER, Check.State.HOLDS));

        LedgerEntry doubtful = send("depots", "2025/Hill/Lake 2025-02.csv", days("2025-02", 6, ""));
        assertThat(doubtful.question().map(Question::kind)).contains(Question.Kind.FOREIGN_ROWS);
        assertThat(rows("depots")).isEqualTo(15);

        assertThat(answer(doubtful, "sender:Lake").sender()).contains("Lake");
        assertThat(rows("depots")).isEqualTo(30);
    }

    @Test
    void aSendersFolderMovesBelowThatOfAYear() throws Exception {
        send("moving", "Hill/may.csv", days("2025-05", 5, ""));
        Path dataset = job.inbox().resolve("moving");

        Files.move(
                dataset.resolve("Hill"),
                Files.createDirectory(dataset.resolve("2025")).resolve("Hill"));
        job.closed("moving", "2025/Hill/may.csv", 1);
        job.drop("moving", "2025/Hill/may.csv", days("2025-05", 6, "").getBytes(StandardCharsets.UTF_8));
        job.closed("moving", "2025/Hill/may.csv", 2);

        assertThat(History.read(job.store(), "moving").state().counting())
                .extracting(version ->
                        version.sender() + " " + version.stored().file().generation())
                .containsExactly("Hill 2");
    }

    private static List<String> days(LedgerEntry entry) throws Exception {
        return RunningJob.query("SELECT day FROM " + job.parquet(entry, Part.Kind.CURATED));
    }

    private static long rows(String dataset) throws IOException {
        DatasetState state = History.read(job.store(), dataset).state();
        return state.counting().stream().mapToLong(state::rows).sum();
    }

    private static void sendThreeMonths(String dataset) throws Exception {
        for (String month : List.of("2025-01", "2025-02", "2025-03")) {
            month(dataset, month, 5, "");
        }
    }

    private static LedgerEntry month(String dataset, String month, int amount, String more) throws Exception {
        return send(dataset, month + ".csv", days(month, amount, more));
    }

    private static String days(String month, int amount, String more) {
        return IntStream.range(10, 25)
                .mapToObj(day -> month + "-" + day + "," + amount + "\n")
                .collect(Collectors.joining("", "day,amount\n", more));
    }

    private static LedgerEntry send(String dataset, String name, String text) throws Exception {
        job.drop(dataset, name, text.getBytes(StandardCharsets.UTF_8));
        return job.closed(dataset, name, 1);
    }

    private static LedgerEntry correct(LedgerEntry file, int line, String day) throws Exception {
        return after(
                file,
                "correct",
                Map.of("cells", Json.text(List.of(Map.of("line", line, "column", "day", "text", day)))));
    }

    private static LedgerEntry answer(LedgerEntry file, String choice) throws Exception {
        return after(
                file, "answer", Map.of("question", file.question().orElseThrow().id(), "choice", choice));
    }

    private static LedgerEntry after(LedgerEntry entry, String verb, Map<String, String> more) throws Exception {
        FileRef file = entry.file();
        Map<String, String> arguments = new HashMap<>(more);
        arguments.putAll(Map.of("dataset", file.dataset(), "fileId", file.fileId()));
        EventData.CommandResult result = job.ask(UUID.randomUUID().toString(), verb, arguments);
        assertThat(result.outcome()).as(result.message()).isEqualTo(EventData.Outcome.DONE);
        return job.closed(file.dataset(), file.name(), file.generation() + 1);
    }
}
