package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.generator.HostileArchives;
import io.landfall.generator.PackedBytes;
import io.landfall.job.config.JobSettings;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.flink.api.common.JobStatus;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.RemoteIterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Names, archives and links made to do harm, through the whole graph on a real HDFS. The job has no restart: a task that
 * fails once ends it, and the test.
 */
class HostileInboxTest {
    private static final long SEED = 20260107;
    private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(5);
    private static final int NAMES = 130;
    private static final int LINKS = 20;
    private static final String BOMB_OF_ROWS = "rows.csv.zst";
    private static final String SECRET = "what no link may bring in";

    /** Of names; U+FFFD and two hex digits are a byte that is no UTF-8. */
    private static final List<String> PARTS = List.of(
            "..",
            "...",
            "%2e%2e%2f",
            "..%5c",
            "..\\..\\",
            "\\",
            "\n",
            "\r\n",
            "\t",
            "\u202E",
            "\u200B",
            "😀",
            "е́",
            "Ω",
            "-rf",
            "--help",
            "%s%n%x",
            "%00",
            "'",
            "\"",
            "`id`",
            "$(touch x)",
            "${jndi:ldap:127.0.0.1}",
            "; rm -rf ~",
            "';DROP TABLE files;--",
            "<script>alert(1)",
            "&amp;",
            "*",
            "?",
            "[a-z]",
            "{a,b}",
            "|",
            "#",
            "~",
            "@",
            "=cmd|' /C calc'!A0",
            "CON",
            "nul",
            "COM1",
            "aux.",
            " ",
            "  ",
            ".",
            ",",
            ":",
            "file:",
            "hdfs:",
            "\u0001",
            "\u007F",
            "_",
            "manifest.json",
            "queue",
            ".csv",
            ".gz",
            "g1-r0.parquet",
            "\uFFFDEF\uFFFDBF\uFFFDBD",
            "\uFFFDFF",
            "\uD83D\uDC7E");

    @TempDir
    static Path folder;

    private final Random random = new Random(SEED);
    private final Map<FileRef, String> expected = new LinkedHashMap<>();

    @Test
    @Tag("long")
    void nothingHostileLeavesItsPlaceOrEndsTheJob(@TempDir Path hdfsFolder) throws Exception {
        Path inbox = Files.createDirectories(folder.resolve("inbox"));
        Path outside = Files.createDirectories(folder.resolve("outside"));
        Files.writeString(outside.resolve("secret.csv"), "a;b\n" + SECRET + ";1\n");
        Path datasets = contracts();
        names(inbox.resolve("names"));
        archives(inbox.resolve("archives"));
        links(inbox.resolve("names"), outside);
        large(inbox.resolve("archives"));
        FileRef cells = cells(inbox.resolve("cells"));
        try (RealHdfs hdfs = RealHdfs.start(hdfsFolder)) {
            Set<String> before = tree();
            FlinkDriver job = start(hdfs, inbox, datasets);
            Map<FileRef, LedgerEntry> ledger = closed(Hdfs.connect(hdfs.root()), job);
            assertThat(job.status()).isEqualTo(JobStatus.RUNNING);
            assertThat(ledger)
                    .allSatisfy((file, entry) ->
                            assertThat(outcome(entry)).as(file.name()).isIn(allowed(file)));
            assertThat(ledger.get(cells))
                    .extracting(LedgerEntry::rows, LedgerEntry::rejectsByRule)
                    .containsExactly(new RowCounts(3, 2, 1, 0), Map.of("a:pattern", 1L));
            assertThat(tree()).isEqualTo(before);
            assertOnlyOurNames(hdfs);
            assertThat(CollectedEvents.all())
                    .allSatisfy(event ->
                            assertThat(Json.bytes(event.data())).as(event.id()).hasSizeLessThan(900_000));
            job.stop();
        }
        System.out.println(expected.size() + " files and " + LINKS + " links, seed " + SEED);
    }

    private static Path contracts() throws IOException {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        for (String id : List.of("names", "archives")) {
            Files.writeString(datasets.resolve(id + ".odcs.yaml"), """
                    apiVersion: v3.1.0
                    kind: DataContract
                    id: %s
                    name: Any
                    version: 1.0.0
                    status: active
                    schema:
                      - name: readings
                        logicalType: object
                        properties:
                          - {name: a, logicalType: string, required: true}
                          - {name: b, logicalType: string}
                    customProperties:
                      - {property: landfall.filePattern, value: '**'}
                      - {property: landfall.duplicates, value: store}
                      - {property: landfall.csv, value: {delimiter: ;}}
                    """.formatted(id));
        }
        String any = Files.readString(datasets.resolve("names.odcs.yaml"));
        Files.writeString(
                datasets.resolve("cells.odcs.yaml"),
                any.replace("id: names", "id: cells")
                        .replace("required: true", "logicalTypeOptions: {pattern: 'K\\d+(;K\\d+)*'}"));
        return datasets;
    }

    /** Cells of 100 KB under a pattern with a repeated group, a good one and a bad one, beside an ordinary row. */
    private FileRef cells(Path dataset) throws IOException {
        String cell = "K1" + ";K123".repeat(20_000);
        Files.writeString(
                Files.createDirectories(dataset).resolve("long.csv"),
                "a;b\n\"" + cell + "\";1\n\"" + cell + ";\";2\nK1;3\n");
        FileRef file = ref("cells", "long.csv");
        expected.put(file, "sealed");
        return file;
    }

    private void names(Path dataset) throws IOException {
        for (int i = 0; expected.size() < NAMES; i++) {
            StringBuilder name = new StringBuilder();
            while (name.isEmpty() || random.nextInt(4) > 0) {
                name.append(PARTS.get(random.nextInt(PARTS.size())));
            }
            String own = (random.nextInt(3) == 0 ? "-" : "") + name + i;
            if (i % 10 == 0) {
                own = shortened(own + "Ж".repeat(255));
            }
            String parent = i % 7 == 0 ? "..y/" : "";
            if (InboxNames.isIgnored(own) || !parent.isEmpty()) {
                own = "x" + own;
                parent = parent.isEmpty() ? "" : "x" + parent;
            }
            own = InboxNames.isIgnored(own) ? own + "x" : own;
            String path = parent + shortened(own);
            Path file = FileNameCodec.path(Files.createDirectories(dataset), path);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "a;b\nrow " + i + ";1\n");
            expected.put(ref("names", path), "sealed");
        }
    }

    /** Cut to 255 bytes, the most that file systems take. */
    private static String shortened(String name) {
        String cut = name;
        while (cut.getBytes(StandardCharsets.UTF_8).length > 255) {
            cut = cut.substring(0, cut.offsetByCodePoints(cut.length(), -1));
        }
        return cut;
    }

    private void archives(Path dataset) throws IOException {
        Files.createDirectories(dataset);
        int number = 0;
        for (Map.Entry<String, byte[]> archive : HostileArchives.all().entrySet()) {
            String name = "archive-" + number++ + ".zip";
            Files.write(dataset.resolve(name), archive.getValue());
            String reason = archive.getKey().substring(0, archive.getKey().indexOf(':'));
            expected.put(ref("archives", name), reason.isEmpty() ? "sealed" : "failed: " + reason);
        }
        String rows = "a;b\n" + ("x".repeat(100) + ";1\n").repeat(1_000_000);
        Files.write(dataset.resolve(BOMB_OF_ROWS), PackedBytes.zstd(rows.getBytes(StandardCharsets.UTF_8)));
        expected.put(ref("archives", BOMB_OF_ROWS), "failed: expansion");
    }

    /** What would make events larger than Kafka takes, if they quoted or listed all of it. */
    private void large(Path dataset) throws IOException {
        Files.writeString(dataset.resolve("header.csv"), "a".repeat(2_000_000) + ";b\n1;2\n");
        expected.put(ref("archives", "header.csv"), "failed: question"); // whether it is a new name of the column
        zip(dataset, "many.zip", 300, "sealed");
        zip(dataset, "too-many.zip", 10_000, "failed: too-many-entries");
    }

    private void zip(Path dataset, String name, int files, String outcome) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(dataset.resolve(name)))) {
            for (int i = 0; i < files; i++) {
                zip.putNextEntry(new ZipEntry("station-" + i + ".csv"));
                zip.write(("a;b\nrow " + i + ";1\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        expected.put(ref("archives", name), outcome);
    }

    private void links(Path dataset, Path outside) throws IOException {
        List<Path> targets = List.of(
                outside.resolve("secret.csv"),
                outside,
                Path.of("../../outside/secret.csv"),
                Path.of("/etc/passwd"),
                Path.of("/dev/zero"),
                Path.of("/"),
                Path.of("."),
                Path.of("../names"),
                Path.of("nowhere"),
                outside.resolve("secret.csv"));
        for (int i = 0; i < LINKS; i++) {
            Files.createSymbolicLink(dataset.resolve("link-" + i + ".csv"), targets.get(i % targets.size()));
        }
    }

    private static FileRef ref(String dataset, String name) {
        return new FileRef(dataset, FileRef.idOf(dataset, name), 1, name);
    }

    private static FlinkDriver start(RealHdfs hdfs, Path inbox, Path datasets) throws Exception {
        CollectedEvents.clear();
        AppliedContracts.apply(Hdfs.connect(hdfs.root()), datasets);
        JobSettings settings = new JobSettings(
                hdfs.root(),
                inbox.toString(),
                Duration.ofMillis(200),
                Duration.ofMillis(300),
                Duration.ofSeconds(2),
                "",
                1 << 20,
                Duration.ofHours(24),
                Duration.ofDays(7),
                1 << 30,
                Duration.ofMinutes(1),
                1200);
        return new FlinkDriver(SharedFlink.cluster(), settings);
    }

    /** Waits for the ledger's word on every file, as long as files get it. */
    private Map<FileRef, LedgerEntry> closed(Hdfs hdfs, FlinkDriver job) throws Exception {
        Map<FileRef, LedgerEntry> ledger = new LinkedHashMap<>();
        Instant deadline = Instant.now().plus(LONGEST_STANDSTILL);
        while (ledger.size() < expected.size()) {
            int before = ledger.size();
            for (FileRef file : expected.keySet()) {
                if (!ledger.containsKey(file)) {
                    ReadLedger.entry(hdfs, file).ifPresent(entry -> ledger.put(file, entry));
                }
            }
            if (ledger.size() > before) {
                deadline = Instant.now().plus(LONGEST_STANDSTILL);
            }
            List<FileRef> missing = new ArrayList<>(expected.keySet());
            missing.removeAll(ledger.keySet());
            List<FileRef> some = missing.subList(0, Math.min(5, missing.size()));
            assertThat(job.status().isTerminalState())
                    .as("the job ended, with %s to come", some)
                    .isFalse();
            assertThat(Instant.now())
                    .as("waiting for %s files, such as %s", missing.size(), some)
                    .isBefore(deadline);
            LockSupport.parkNanos(200_000_000);
        }
        return ledger;
    }

    /** A bomb of zeros is no text and has no end of a record, so it is often refused before it unpacks too far. */
    private List<String> allowed(FileRef file) {
        String outcome = expected.getOrDefault(file, "");
        return outcome.equals("failed: expansion") && !file.name().equals(BOMB_OF_ROWS)
                ? List.of(outcome, "failed: record-too-long", "failed: charset-unsure")
                : List.of(outcome);
    }

    private static String outcome(LedgerEntry entry) {
        assertThat(entry.failure().map(Failure::message).orElse("?"))
                .isNotBlank()
                .hasSizeLessThan(2_000);
        return entry.status() == Status.SEALED
                ? "sealed"
                : "failed: " + entry.failure().map(Failure::reason).orElse("");
    }

    /** Everything in the test's folder except commands; files with their length. */
    private static Set<String> tree() throws IOException {
        Set<String> tree = new TreeSet<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : (Iterable<Path>) paths::iterator) {
                String below = folder.relativize(path).toString();
                if (!below.startsWith("commands")) {
                    tree.add(below + (Files.isRegularFile(path) ? " " + Files.size(path) : ""));
                }
            }
        }
        return tree;
    }

    /** Paths on HDFS are made of our ids, below our root, and no file holds what only a link leads to. */
    private static void assertOnlyOurNames(RealHdfs hdfs) throws IOException {
        org.apache.hadoop.fs.Path snapshot = hdfs.snapshot();
        RemoteIterator<LocatedFileStatus> files = hdfs.files().listFiles(snapshot, true);
        byte[] secret = SECRET.getBytes(StandardCharsets.UTF_8);
        while (files.hasNext()) {
            LocatedFileStatus file = files.next();
            assertThat(file.getPath().toUri().getPath())
                    .matches(snapshot.toUri().getPath() + "/landfall(/[A-Za-z0-9=._-]+)+");
            if (file.getLen() < 10_000) {
                try (var in = hdfs.files().open(file.getPath())) {
                    assertThat(holds(in.readAllBytes(), secret))
                            .as("%s", file.getPath())
                            .isFalse();
                }
            }
        }
    }

    private static boolean holds(byte[] bytes, byte[] wanted) {
        for (int i = 0; i + wanted.length <= bytes.length; i++) {
            if (Arrays.equals(bytes, i, i + wanted.length, wanted, 0, wanted.length)) {
                return true;
            }
        }
        return false;
    }
}
