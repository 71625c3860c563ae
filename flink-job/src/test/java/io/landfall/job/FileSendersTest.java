package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ApplyContracts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Whose files are, in the whole job. */
class FileSendersTest {

    private static final String CONTRACT = """
        apiVersion: v3.1.0
        kind: DataContract
        id: %s
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties:
              - {name: invoice, logicalType: string, required: true}
              - {name: day, logicalType: date, required: true}
              %s
        customProperties:
          - {property: landfall.reading, value: ask}
        """;
    private static final String COLUMN =
            "- {name: office, logicalType: string, required: true, customProperties: [{property: landfall.fromSender, value: true}]}";
    private static final String SENDERS = """
          - property: landfall.senders
            value:
              - {name: Север, folder: north, column: invoice, startsWith: N-}
              - {name: South, files: '*south*', column: invoice, startsWith: S-}
        """;

    private RunningJob job;

    @BeforeEach
    void startsTheJob(TestInfo test, @TempDir Path folder) throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(datasets.resolve("sales.odcs.yaml"), CONTRACT.formatted("sales", COLUMN) + SENDERS);
        Files.writeString(datasets.resolve("later.odcs.yaml"), CONTRACT.formatted("later", ""));
        for (String dataset : List.of("keyed", "racing")) {
            Files.writeString(
                    datasets.resolve(dataset + ".odcs.yaml"),
                    CONTRACT.formatted(dataset, "").replace("string, required", "string, primaryKey: true, required")
                            + SENDERS
                            + "  - {property: landfall.publish, value: {sameKey: last}}\n  - {property: landfall.filePattern, value: ['*.csv', '*.zip']}\n");
        }
        Files.writeString(
                datasets.resolve("apart.odcs.yaml"),
                CONTRACT.formatted("apart", "") + SENDERS + "  - {property: landfall.delivery, value: [day]}\n");
        job = RunningJob.start(test, folder, datasets, Duration.ofMillis(200), 16 << 10);
    }

    @AfterEach
    void stopsTheJob() {
        job.close();
    }

    @Test
    void goesByFolderNameOrValueAndFillsTheColumnInAnyCharset() throws Exception {
        put("sales", "north/a.csv", "X-1,2026-01-01");
        put("sales", "from South.csv", "N-2,2026-01-02");
        put("sales", "c.csv", "N-3,2026-01-03");
        put("sales", "d.csv", "X-4,2026-01-04");
        job.drop(
                "sales",
                "e.csv",
                "invoice,day\nN-Müller für Köln,2026-01-05\nN-Größe,2026-01-06\n"
                        .getBytes(StandardCharsets.ISO_8859_1));
        for (Map.Entry<String, String> file : Map.of(
                        "north/a.csv", "Север", "from South.csv", "South", "c.csv", "Север", "e.csv", "Север")
                .entrySet()) {
            LedgerEntry entry = job.closed("sales", file.getKey(), 1);
            assertThat(entry.sender()).as(file.getKey()).contains(file.getValue());
            assertThat(values(entry, "office")).containsOnly(file.getValue());
        }
        LedgerEntry unknown = job.closed("sales", "d.csv", 1);
        assertThat(unknown.sender()).isEmpty();

        assertThat(send("attribute", unknown, Map.of("sender", "West")).message())
                .contains("no sender West", "South");
        send("attribute", unknown, Map.of("sender", "South"));
        assertThat(values(next(unknown), "office")).containsExactly("South");
        send("reprocess", unknown, Map.of());
        assertThat(next(next(unknown)).sender()).contains("South");
        assertThat(send("verify", unknown, Map.of()).outcome()).isEqualTo(EventData.Outcome.DONE);
    }

    @Test
    void remembersAnAnswerForItsSenderOnlyAndInEveryFolder() throws Exception {
        LedgerEntry first = drop("sales", "1.csv", "N-11,01/02/2026");
        assertThat(first.sender()).contains("Север");
        send(
                "answer",
                first,
                Map.of("question", first.question().orElseThrow().id(), "choice", "MDY", "lasting", "true"));

        LedgerEntry second = drop("sales", "2.csv", "N-12,03/04/2026");
        assertThat(values(second, "day")).containsExactly("2026-03-04");
        assertThat(values(drop("sales", "north/3.csv", "N-13,05/06/2026"), "day"))
                .containsExactly("2026-05-06");
        assertThat(drop("sales", "4.csv", "S-14,07/08/2026").question()).isPresent();

        send("reopen", second, Map.of());
        assertThat(next(second).question()).isPresent();
    }

    @Test
    void givesEarlierFilesTheirSendersUnderTheirOwnContractAndKeepsThemInCorrections() throws Exception {
        LedgerEntry first = drop("later", "a.csv", "N-1,2026-01-01\nN-2,");
        drop("later", "b.csv", "X-1,2026-01-01");
        new ApplyContracts(job.store(), Clock.systemUTC())
                .apply(
                        List.of(new ContractReader.Document(
                                "later.odcs.yaml",
                                (CONTRACT.formatted("later", "") + SENDERS).getBytes(StandardCharsets.UTF_8))),
                        "test");

        assertThat(job.ask("senders-all", "attribute", Map.of("dataset", "later"))
                        .message())
                .isEqualTo("files that get another sender: 1; without a known sender: 1");
        LedgerEntry attributed = next(first);
        assertThat(attributed.sender()).contains("Север");
        assertThat(attributed.contractSha256()).isEqualTo(first.contractSha256());
        assertThat(attributed.answers()).isEmpty();
        assertThat(job.ask("senders-again", "attribute", Map.of("dataset", "later"))
                        .message())
                .contains("another sender: 0");

        job.drop(
                "later",
                "later.rejects.csv",
                "_file,_generation,_row,invoice,day\na.csv,1,2,N-2,2026-01-02\n".getBytes(StandardCharsets.UTF_8));
        assertThat(values(next(attributed), "day")).containsExactly("2026-01-01", "2026-01-02");
        assertThat(next(attributed).sender()).contains("Север");
    }

    @Test
    void holdsAFileInASendersFolderThatHasRowsWithTheMarkOfAnother() throws Exception {
        LedgerEntry held = drop("sales", "north/marked.csv", "N-21,2026-01-01\nS-22,2026-01-02\nS-23,");
        assertThat(held.question().orElseThrow().text().english())
                .isEqualTo("This file has 1 row of other senders. What shall count?");

        LedgerEntry stored = answer(held, "store");
        assertThat(values(stored, "office")).containsExactly("Север", "Север");

        send("correct", stored, Map.of("cells", "[{\"line\": 4, \"column\": \"day\", \"text\": \"2026-01-03\"}]"));
        assertThat(next(stored).question().map(Question::kind))
                .as("the answer was not about this row")
                .contains(Question.Kind.FOREIGN_ROWS);
    }

    @Test
    void letsNoKeyTakeThePlaceOfAnotherSendersRowByAFileAZipOrACorrection() throws Exception {
        LedgerEntry south = drop("keyed", "South/a.csv", "K1,2026-01-01\nK2,2026-01-02\nK3,2026-01-03");
        put("keyed", "north/a.csv", "K2,2026-01-11\nK4,2026-01-12\nK5,2026-01-13");
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("south.csv"));
            out.write("invoice,day\nK3,2026-01-21\n".getBytes(StandardCharsets.UTF_8));
        }
        job.drop("keyed", "north/south.zip", zip.toByteArray());
        LedgerEntry partly = drop("keyed", "north/b.csv", "K6,2026-01-14\n,2026-01-15");
        send("correct", partly, Map.of("cells", "[{\"line\": 3, \"column\": \"invoice\", \"text\": \"K1\"}]"));

        LedgerEntry plain = job.closed("keyed", "north/a.csv", 1);
        for (LedgerEntry held : List.of(plain, job.closed("keyed", "north/south.zip", 1), next(partly))) {
            assertThat(held.question().orElseThrow().text().english())
                    .contains("has the keys of 1 row of another sender, in \"South/a.csv\"");
        }
        assertThat(answer(next(partly), "refuse").failure().orElseThrow().reason())
                .isEqualTo("refused");
        assertThat(counting("keyed")).containsExactlyInAnyOrder(south.file(), partly.file());

        assertThat(values(answer(plain, "store"), "invoice")).containsExactly("K2", "K4", "K5");
        send("reprocess", south, Map.of());
        assertThat(next(south).failure()).as("its rows counted before").isEmpty();
    }

    @Test
    @Tag("heavy")
    void storesOneOfTwoSendersFilesThatArriveTogetherWithOneKey() throws Exception {
        for (String folder : List.of("north", "South")) {
            put(
                    "racing",
                    folder + "/a.csv",
                    IntStream.range(0, 100)
                            .mapToObj(n -> (n == 0 ? "K" : "K" + folder + n) + ",2026-01-01")
                            .collect(Collectors.joining("\n")));
        }

        assertThat(List.of(job.closed("racing", "north/a.csv", 1), job.closed("racing", "South/a.csv", 1)))
                .extracting(entry -> entry.question().map(Question::kind))
                .containsExactlyInAnyOrder(Optional.empty(), Optional.of(Question.Kind.FOREIGN_ROWS));
    }

    @Test
    void neitherSkipsNorReplacesNorCorrectsAcrossTheFoldersOfSenders() throws Exception {
        String rows = "A1,2026-01-01\nA2,2026-01-20\nA3,";
        LedgerEntry south = drop("apart", "South/jan.csv", rows);
        job.drop(
                "apart",
                "north/apart.rejects.csv",
                "_file,_generation,_row,invoice,day\nSouth/jan.csv,1,3,A3,2026-01-02\n"
                        .getBytes(StandardCharsets.UTF_8));
        LedgerEntry sameBytes = drop("apart", "north/copy.csv", rows);

        assertThat(sameBytes.question().map(Question::kind)).contains(Question.Kind.REPLACES);
        assertThat(job.closed("apart", "north/apart.rejects.csv", 1)
                        .failure()
                        .orElseThrow()
                        .message())
                .contains("no file South/jan.csv is stored");
        LedgerEntry added = answer(sameBytes, "add");
        assertThat(counting("apart")).containsExactlyInAnyOrder(south.file(), added.file());
        LedgerEntry sameDelivery = drop("apart", "north/jan.csv", "B1,2026-01-01\nB2,2026-01-20");
        assertThat(counting("apart")).containsExactlyInAnyOrder(south.file(), sameDelivery.file());
    }

    private List<FileRef> counting(String dataset) throws Exception {
        return job.store().ledger().counting(dataset).stream()
                .map(LedgerEntry::file)
                .toList();
    }

    private LedgerEntry answer(LedgerEntry asking, String choice) throws Exception {
        send(
                "answer",
                asking,
                Map.of("question", asking.question().orElseThrow().id(), "choice", choice));
        return next(asking);
    }

    private void put(String dataset, String name, String rows) throws Exception {
        job.drop(dataset, name, ("invoice,day\n" + rows + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private LedgerEntry drop(String dataset, String name, String rows) throws Exception {
        put(dataset, name, rows);
        return job.closed(dataset, name, 1);
    }

    private LedgerEntry next(LedgerEntry entry) throws Exception {
        return job.closed(
                entry.file().dataset(), entry.file().name(), entry.file().generation() + 1);
    }

    private CommandResult send(String verb, LedgerEntry entry, Map<String, String> more) throws Exception {
        Map<String, String> arguments = new TreeMap<>(more);
        arguments.putAll(
                Map.of("dataset", entry.file().dataset(), "fileId", entry.file().fileId()));
        return job.ask("senders-" + UUID.randomUUID(), verb, arguments);
    }

    private List<String> values(LedgerEntry entry, String column) throws Exception {
        assertThat(entry.failure()).isEmpty();
        return RunningJob.query("SELECT " + column + " FROM " + job.parquet(entry, Part.Kind.CURATED)
                + " WHERE _file_id = '" + entry.file().fileId() + "' ORDER BY _row");
    }
}
