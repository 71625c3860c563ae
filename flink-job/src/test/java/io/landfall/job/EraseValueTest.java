package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.deletion.ValueSearch;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** {@code erase} through the whole job. What is left is found by the bytes of all files, and by DuckDB in the parts. */
class EraseValueTest {
    private static final String OVERLAPPING = "{property: landfall.series, value: overlapping}";
    private static final AtomicLong IDS = new AtomicLong();
    private static final List<String> SMALL_FILES = List.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j");

    @TempDir
    Path folder;

    private RunningJob job;
    private Hdfs hdfs;

    @BeforeEach
    void startsTheJob(TestInfo test) throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(datasets.resolve("small.odcs.yaml"), OfficeDataset.contract("small", ""));
        job = RunningJob.start(test, folder, datasets, Duration.ofMillis(100), 1 << 20);
        hdfs = job.store();
        job.runUntil("the history", () -> Upgrade.isFinished(hdfs));
    }

    @AfterEach
    void stopsTheJob() {
        job.close();
    }

    /** Needs HDFS: in a local folder, Hadoop leaves checksum files beside the parts that it writes anew. */
    @Test
    @Tag("heavy")
    void erasesAnOldVersionFromWhatItSharesWithAnotherFile() throws Exception {
        Path small = Files.createDirectories(folder.resolve("prepared"));
        for (String each : SMALL_FILES) {
            String more = "Okafor-%1$s,2026-03-02,2\n%1$s,Okafor-%1$s,3\n".formatted(each);
            Files.writeString(small.resolve(each + ".csv"), twentyRows(each) + more);
        }
        job.dropAsOneUnit("small", "", small);
        OfficeDataset sales = new OfficeDataset(job, hdfs, "small");
        String name = "";
        for (String each : SMALL_FILES) {
            if (UnitRef.isOfMany(job.closed("small", each + ".csv", 1).unit())) {
                name = each;
            }
        }
        assertThat(name).as("a file that shares its unit").isNotEmpty();
        String file = name + ".csv";
        String value = "Okafor-" + name;
        sales.awaitIdle();
        assertThat(hits(erase(sales, "OKAFOR-" + name, false)))
                .containsExactly(file + " 1 COUNTS [ORIGINAL, ROWS, REJECTED_ROWS]");
        sales.put(file, twentyRows(name));
        long edit = sales.last(Change.Kind.ARRIVAL).number();

        assertThat(hits(erase(sales, "okafor-" + name, true)))
                .containsExactly(file + " 1 OLD [ORIGINAL, ROWS, REJECTED_ROWS]");
        assertThat(filesWith(value)).hasSizeGreaterThanOrEqualTo(4);
        ValueSearch done = erase(sales, value, false);

        assertThat(done.others()).isEmpty();
        assertThat(done.unsearched()).isEmpty();
        assertThat(filesWith(value)).isEmpty();
        sales.done("verify", "verify", "from", "2000-01-01", "to", "2100-01-01");
        assertThat(sales.ask("undo", "undo", "change", edit).message()).contains("no longer kept");
        assertThat(sales.done("back", "reinstate", "fileId", file, "generation", 1))
                .contains("are erased");
        assertThat(sales.state().counting())
                .extracting(sales.state()::rows)
                .hasSameSizeAs(SMALL_FILES)
                .containsOnly(20L, 21L)
                .containsOnlyOnce(20L);
        assertThat(erase(sales, value, false).hits()).isEmpty();
    }

    @Test
    void erasesADisplacedExportOnlyWhenNoneOfItsRowsCount() throws Exception {
        OfficeDataset sales = dataset("displaced", OVERLAPPING);
        sales.put("a.csv", "id,day,amount,clerk\nA,2026-03-01,1,Brandvold\nB,2026-03-02,2,\n");
        sales.send("b.csv", "A,03-01,3", "C,03-03,4");
        assertThat(hits(erase(sales, "Brandvold", false))).containsExactly("a.csv 1 COUNTS [ORIGINAL, ROWS]");
        sales.send("c.csv", "B,03-02,5", "D,03-04,6");

        assertThat(hits(erase(sales, "Brandvold", false))).containsExactly("a.csv 1 OLD [ORIGINAL, ROWS]");
        assertThat(filesWith("Brandvold")).isEmpty();
        assertThat(sales.rows()).isEqualTo("A=3 B=5 C=4 D=6");
        assertThat(sales.last(Change.Kind.ERASURE).effect().slices()).isEmpty();
    }

    @Test
    void erasesCorrectionsAndTheQuotesInTheQuestionOfAnotherFile() throws Exception {
        OfficeDataset sales = dataset("quoted", OfficeDataset.ADDITIONS);
        sales.send("a.csv", "A,03-01,1", "B,03-02,2", "Quennell,03-03,3", "C,03-04,4", "D,03-04,many");
        sales.done("fix", "substitute", "fileId", "a.csv", "column", "amount", "value", "many", "by", "7654321");
        assertThat(hits(erase(sales, "7654321", true))).containsExactly("a.csv 1 COUNTS [ROWS, CORRECTIONS]");
        sales.send("a.csv", "A,03-01,1", "B,03-02,2", "C,03-04,4", "D,03-04,many");
        sales.done("yes", "answer", "question", sales.question("a.csv"), "choice", "replace");
        String rows = sales.rows();

        assertThat(hits(erase(sales, "Quennell", false))).containsExactly("a.csv 1 OLD [ORIGINAL, ROWS]");
        assertThat(filesWith("Quennell")).isEmpty();
        sales.done("again", "reprocess", "fileId", "a.csv");
        sales.done("verify", "verify", "fileId", "a.csv");
        assertThat(sales.rows()).isEqualTo(rows).startsWith("A=1 B=2 C=4");
    }

    @Test
    void keepsWhatAClosedPeriodNeedsAndAFailedFileUntilItIsWithdrawn() throws Exception {
        OfficeDataset sales = dataset("closed", OfficeDataset.ADDITIONS);
        sales.put("a.csv", "Made by Thistlewood\nid,day,amount\nA,2026-03-01,1\n");
        sales.done("close", "close", "period", "2026-03");
        sales.send("a.csv", "A,03-01,1");
        sales.put("b.csv", "%PDF-1.4 Thistlewood\n");
        sales.put("c.csv", "%PDF-1.4 packed\n");
        ValueSearch kept = erase(sales, "Thistlewood", false);
        assertThat(hits(kept)).containsExactly("a.csv 1 CLOSED [ORIGINAL]", "b.csv 1 FAILED [ORIGINAL]");
        assertThat(kept.unsearched()).singleElement().asString().startsWith("c.csv, version 1");

        sales.done("reopen", "reopen", "period", "2026-03");
        sales.done("close-again", "close", "period", "2026-03");
        sales.done("out", "withdraw", "fileId", "b.csv", "reason", "erasure");
        erase(sales, "Thistlewood", false);
        assertThat(filesWith("Thistlewood")).isEmpty();
        assertThat(sales.rows()).isEqualTo("A=1");
    }

    @Test
    void theJanitorFinishesWhatWasCommittedAndNothingElse() throws Exception {
        OfficeDataset sales = dataset("crashed", OfficeDataset.ADDITIONS);
        sales.put("a.csv", "Made by Valdemar\nid,day,amount\nA,2026-03-01,1\n");
        Version old = sales.state().counting().get(0);
        sales.send("a.csv", "A,03-01,1");
        byte[] begun = Json.bytes(
                Map.of("at", Instant.now(), "hashes", List.of(old.stored().sha256())));
        hdfs.write("history/crashed/erasing/1.json", begun);
        sales.done("before", "janitor");
        assertThat(sales.keeps("Valdemar")).isTrue();

        hdfs.write("history/crashed/erasing/2.json", begun);
        Commits.of(hdfs)
                .commit(
                        "crashed",
                        new Change.Cause(Change.Kind.ERASURE, "", Instant.now(), "", Message.NONE, 0),
                        List.of(new Step.Erase(old.id(), Decision.Status.EDITED)));
        sales.done("after", "janitor");
        assertThat(filesWith("Valdemar")).isEmpty();
        assertThat(sales.rows()).isEqualTo("A=1");
    }

    private static String twentyRows(String prefix) {
        return IntStream.rangeClosed(1, 20)
                .mapToObj(day -> prefix + day + "," + LocalDate.of(2026, 3, day) + "," + day + "\n")
                .collect(Collectors.joining("", "id,day,amount\n", ""));
    }

    private OfficeDataset dataset(String name, String properties) throws IOException {
        return new OfficeDataset(job, hdfs, name).apply(OfficeDataset.contract(name, properties));
    }

    private ValueSearch erase(OfficeDataset dataset, String value, boolean dryRun) throws Exception {
        String id = HexFormat.of().toHexDigits(IDS.incrementAndGet());
        hdfs.write(ValueSearch.valuePath(id), value.getBytes(StandardCharsets.UTF_8));
        assertThat(dataset.done(id, "erase", "list", id, "dryRun", dryRun)).doesNotContain(value);
        return Json.read(hdfs.readExisting(ValueSearch.resultPath(id)), ValueSearch.class);
    }

    private static List<String> hits(ValueSearch search) {
        return search.hits().stream()
                .map(hit -> hit.file().name() + " " + hit.file().generation() + " " + hit.fate() + " " + hit.places())
                .toList();
    }

    private List<String> filesWith(String value) throws Exception {
        List<String> found = new ArrayList<>();
        Deque<Hdfs.Child> open = new ArrayDeque<>();
        for (String top : List.of("raw", "curated", "quarantine", "ledger", "history", "index", "control")) {
            open.addAll(hdfs.list(top));
        }
        while (!open.isEmpty()) {
            Hdfs.Child next = open.remove();
            if (next.folder()) {
                open.addAll(hdfs.list(next.path()));
                continue;
            }
            byte[] bytes = hdfs.read(next.path()).orElse(new byte[0]);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            if (next.name().endsWith(".parquet")) {
                text += RunningJob.query(
                        "FROM '" + Files.write(Files.createTempFile(folder, "", ".parquet"), bytes) + "'");
            }
            if (text.contains(value)) {
                found.add(next.path());
            }
        }
        return found;
    }
}
