package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Files that wait, their answers, and corrections of files that differ from their contracts. */
class AnswersTest {
    private static final Duration SETTLE = Duration.ofMillis(200);
    private static final long RANGE_BYTES = 16 << 10;
    private static final String HEADER = "shop,day,amount\n";
    private static final String SHORT_OF_ITS_TOTAL =
            HEADER + "A,2025-01-21,10.5\nB,2025-01-32,20.25\nC,2025-01-23,300\nTotal,,330.75\n";
    private static final String CONTRACT = """
            # kept by hand
            apiVersion: v3.1.0
            kind: DataContract
            id: %s
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: shop, logicalType: string, required: true}
                  - {name: day, logicalType: date, required: true}
                  - {name: amount, logicalType: number}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.filePattern, value: ['*.csv', '*/*.csv']}
            """;

    @TempDir
    Path folder;

    private RunningJob job;
    private Hdfs hdfs;

    @BeforeEach
    void startsTheJob(TestInfo test) throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        for (String dataset : List.of("days", "twins", "office")) {
            Files.writeString(datasets.resolve(dataset + ".odcs.yaml"), CONTRACT.formatted(dataset));
        }
        Files.writeString(datasets.resolve("names.odcs.yaml"), CONTRACT.formatted("names") + """
              - {property: landfall.after, value: delete}
              - {property: landfall.companions, value: {files: [{name: plan, suffix: .yaml, required: true}]}}
            """);
        Files.writeString(
                datasets.resolve("old.odcs.yaml"), CONTRACT.formatted("old").replace("ask", "strict"));
        job = RunningJob.start(test, folder, datasets, SETTLE, RANGE_BYTES);
        hdfs = job.store();
    }

    @AfterEach
    void stopsTheJob() {
        job.close();
    }

    @Test
    void holdsAnAnswerForItsFolderUntilItIsTakenBack() throws Exception {
        LedgerEntry first = drop("days", "north/a.csv", HEADER + "A,01/02/2025,1\n");
        assertThat(answer("bad", first, "tomorrow", false).message()).contains("is no answer", "MDY");
        assertThat(answer("always", first, "MDY", true).outcome()).isEqualTo(Outcome.DONE);
        assertThat(rows(next(first))).containsExactly("A|2025-01-02|1.0");
        LedgerEntry later = drop("days", "north/b.csv", HEADER + "B,03/04/2025,1\n");
        assertThat(rows(later)).containsExactly("B|2025-03-04|1.0");
        LedgerEntry other = drop("days", "south/c.csv", HEADER + "C,05/06/2025,1\n");
        assertThat(id(other)).isEqualTo(id(first));

        send("undo", "reopen", Map.of("dataset", "days", "question", id(first)));
        assertThat(List.of(next(next(first)), next(later)))
                .allMatch(entry -> entry.question().isPresent());
        assertThat(hdfs.ledger().counting("days")).hasSize(2);
        answer("always", first, "MDY", true); // as Kafka delivers it again after a restore
        assertThat(LastingAnswers.read(hdfs, "days").answers()).isEmpty();
        assertThat(hdfs.ledger().waiting("days")).hasSize(3);

        send("all", "answer", Map.of("dataset", "days", "question", id(first), "choice", "DMY"));
        assertThat(rows(next(next(later)))).containsExactly("B|2025-04-03|1.0");
        LedgerEntry answered = next(other);
        send("again", "reprocess", file(answered));
        assertThat(rows(next(answered))).containsExactly("C|2025-06-05|1.0");
    }

    @Test
    void collectsAnswersAndKeepsCompanionsAndAnAliasThatTheFolderLacks() throws Exception {
        job.drop("names", "a.yaml", "clerk: Anna\n".getBytes(StandardCharsets.UTF_8));
        LedgerEntry renamed = drop("names", "a.csv", "shop,day,revenue\nA,01/02/2025,7\n");
        Files.delete(job.inbox().resolve("names/a.yaml"));
        answer("name", renamed, "header:revenue", true);
        LedgerEntry dated = next(renamed);
        assertThat(job.inbox().resolve("names/a.csv")).exists();
        answer("order", dated, "DMY", false);
        LedgerEntry sealed = next(dated);

        assertThat(rows(sealed)).containsExactly("A|2025-02-01|7.0");
        assertThat(sealed.answers()).containsOnlyKeys(id(renamed), id(dated));
        assertThat(sealed.companions())
                .singleElement()
                .matches(kept -> !kept.path().isEmpty());
        job.runUntil("the cleared inbox", () -> Files.notExists(job.inbox().resolve("names/a.csv")));
        apply(Files.readString(folder.resolve("datasets/names.odcs.yaml")).replace("by hand", "by Anna"));
        ContractStore store = new ContractStore(hdfs);
        assertThat(store.document(
                        "names", store.current().orElseThrow().contracts().getOrDefault("names", "")))
                .asString(StandardCharsets.UTF_8)
                .contains("# kept by Anna", "revenue");

        send("no-alias", "reopen", file(sealed));
        assertThat(id(next(sealed))).isEqualTo(id(renamed));
    }

    @Test
    @Tag("heavy")
    void countsOneOfTwoEqualFilesThatWaited() throws Exception {
        String content = HEADER + "A,01/02/2025,1\n";
        job.drop("twins", "a.csv", content.getBytes(StandardCharsets.UTF_8));
        List<LedgerEntry> waiting = List.of(drop("twins", "b.csv", content), job.closed("twins", "a.csv", 1));
        assertThat(waiting).allMatch(entry -> entry.question().isPresent());

        send("twins", "answer", Map.of("dataset", "twins", "question", id(waiting.get(0)), "choice", "DMY"));

        assertThat(List.of(next(waiting.get(0)).status(), next(waiting.get(1)).status()))
                .containsExactlyInAnyOrder(Status.SEALED, Status.DUPLICATE);
        assertThat(drop("twins", "c.csv", content).status()).isEqualTo(Status.DUPLICATE);
    }

    @Test
    void readsCorrectionsAsTheirFileIsWrittenAndDropsOneWhoseMeaningChanges() throws Exception {
        job.drop("office", "a.csv", """
                Выручка магазинов за год

                shop;day;amount
                Северный;01/02/2025;1,5
                Южный;03/04/2025;2,25
                Западный;05/06/2025;3,5
                ;07/08/2025;много
                Речной;;4,5
                """.getBytes(Charset.forName("windows-1251")));
        LedgerEntry waiting = job.closed("office", "a.csv", 1);
        answer("month", waiting, "MDY", false);
        LedgerEntry first = next(waiting);
        LedgerEntry corrected =
                correct(first, "a.csv,2,4,Лесной,07/08/2025,\"1,250\"\na.csv,2,5,Речной,09/10/2025,\"4,5\"\n");

        assertThat(rows(corrected)).endsWith("Лесной|2025-07-08|1.25", "Речной|2025-09-10|4.5");
        assertThat(corrected.layout()).isEqualTo(first.layout());
        assertThat(corrected.notes())
                .isEqualTo(Stream.concat(first.notes().stream(), Stream.of("2 rows corrected by hand"))
                        .toList());
        assertThat(send("proof", "verify", file(first)).outcome()).isEqualTo(Outcome.DONE);

        send("wrong", "reopen", file(first));
        answer("day", next(corrected), "DMY", false);
        LedgerEntry changed = next(next(corrected));
        assertThat(rows(changed)).endsWith("Лесной|2025-08-07|1.25");
        assertThat(changed.notes()).anyMatch(note -> note.contains("no longer apply: 8;"));
    }

    @Test
    void aFileIsAmberUntilTheRejectedRowsOfItsTotalAreCorrected() throws Exception {
        LedgerEntry first = drop("office", "a.csv", SHORT_OF_ITS_TOTAL);
        assertThat(first.checks().get(0).state()).isEqualTo(Check.State.FAILS);
        assertThat(Unusual.of(first)).singleElement().asString().contains("hold 20.25 of 'amount'");

        LedgerEntry corrected = correct(first, "a.csv,1,2,B,2025-01-22,20.25\n");

        assertThat(corrected.checks().get(0).state()).isEqualTo(Check.State.HOLDS);
        assertThat(Unusual.of(corrected)).isEmpty();
        assertThat(corrected.layout()).isEqualTo(first.layout());
        assertThat(send("proof", "verify", file(first)).outcome()).isEqualTo(Outcome.DONE);
    }

    @Test
    void anAnswerAboutATotalNeedsNoConfirmation() throws Exception {
        LedgerEntry first = drop("office", "a.csv", HEADER + "A,2025-01-21,10.5\nB,2025-01-22,20.25\nTotal,,99\n");

        answer("rows", first, "leave-out", false);

        assertThat(next(first).checks().get(0).state()).isEqualTo(Check.State.FAILS);
        assertThat(Unusual.of(next(first))).isEmpty();
    }

    @Test
    void aConfirmedFileIsNotAmberAndKeepsItsFailedCheck() throws Exception {
        LedgerEntry first = drop("office", "a.csv", SHORT_OF_ITS_TOTAL);

        send("fine", "confirm", file(first));

        assertThat(Unusual.of(next(first))).isEmpty();
        assertThat(next(first).checks())
                .isEqualTo(first.checks())
                .anyMatch(check -> check.state() == Check.State.FAILS);
    }

    /** A strict contract stores a file and its corrections as release 1.0 did. */
    @Test
    void keepsACorrectionWithItsRecordWhenALayoutCountsRowsOtherwise() throws Exception {
        LedgerEntry first = drop("old", "a.csv", HEADER + "A,2025-01-01,1\n" + HEADER + "B,,2\nC,2025-01-03,3\n");
        LedgerEntry corrected = correct(first, "a.csv,1,3,B,2025-01-02,2\n");
        assertThat(corrected.layout()).isEmpty();
        apply(CONTRACT.formatted("old"));

        send("new-layout", "reprocess", file(first));

        assertThat(rows(next(corrected))).containsExactly("A|2025-01-01|1.0", "B|2025-01-02|2.0", "C|2025-01-03|3.0");
        assertThat(next(corrected).notes())
                .anyMatch(note -> note.endsWith("stay with their records, in these lines: 4"));
    }

    private void apply(String contract) throws IOException {
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(
                        List.of(new ContractReader.Document("a.odcs.yaml", contract.getBytes(StandardCharsets.UTF_8))),
                        "test");
    }

    private LedgerEntry drop(String dataset, String name, String content) throws Exception {
        job.drop(dataset, name, content.getBytes(StandardCharsets.UTF_8));
        return job.closed(dataset, name, 1);
    }

    private LedgerEntry correct(LedgerEntry entry, String lines) throws Exception {
        String dataset = entry.file().dataset();
        job.drop(
                dataset,
                dataset + ".rejects.csv",
                ("_file,_generation,_row," + HEADER + lines).getBytes(StandardCharsets.UTF_8));
        return next(entry);
    }

    private LedgerEntry next(LedgerEntry entry) throws Exception {
        return job.closed(
                entry.file().dataset(), entry.file().name(), entry.file().generation() + 1);
    }

    private static String id(LedgerEntry entry) {
        assertThat(entry.question()).as("the question of %s", entry).isPresent();
        return entry.question().map(Question::id).orElseThrow();
    }

    private static Map<String, String> file(LedgerEntry entry) {
        return Map.of("dataset", entry.file().dataset(), "fileId", entry.file().fileId());
    }

    private CommandResult answer(String name, LedgerEntry entry, String choice, boolean lasting) throws Exception {
        Map<String, String> arguments = new TreeMap<>(file(entry));
        arguments.putAll(Map.of("question", id(entry), "choice", choice, "lasting", String.valueOf(lasting)));
        return send(name, "answer", arguments);
    }

    private CommandResult send(String name, String verb, Map<String, String> arguments) throws Exception {
        return job.ask("answers-" + name, verb, arguments);
    }

    private List<String> rows(LedgerEntry entry) throws Exception {
        assertThat(entry.failure()).isEmpty();
        return RunningJob.query(
                "SELECT shop, day, amount FROM " + job.parquet(entry, Part.Kind.CURATED) + " ORDER BY _row");
    }
}
