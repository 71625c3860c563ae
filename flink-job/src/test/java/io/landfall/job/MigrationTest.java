package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.CatchUp;
import io.landfall.job.upgrade.migration.Migration;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.Hdfs.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.util.TestStreamEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's job on what Landfall 0.1 stored. {@code release-0.1/make} made the data, and has the expected rows. */
class MigrationTest {
    private static final Duration SETTLE = Duration.ofMillis(100);
    private static final long RANGE_BYTES = 1 << 20;

    @TempDir
    private Path folder;

    private final Map<String, byte[]> stored = new TreeMap<>();
    private Hdfs hdfs;
    private JobSettings settings;

    @BeforeEach
    void unpackTheDataOfTheFirstRelease() throws IOException {
        CollectedEvents.clear();
        hdfs = Hdfs.connect(RealHdfs.shared().root());
        settings = new JobSettings(hdfs.root(), folder.resolve("inbox").toString(), SETTLE, SETTLE, RANGE_BYTES);
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new GZIPInputStream(getClass().getResourceAsStream("/release-0.1/data.tar.gz")), "UTF-8")) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path local = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(local);
                } else if (entry.getName().startsWith("hdfs/")) {
                    stored.put(entry.getName().substring("hdfs/".length()), tar.readAllBytes());
                } else {
                    Files.setLastModifiedTime(Files.write(local, tar.readAllBytes()), entry.getLastModifiedTime());
                }
            }
        }
        for (Map.Entry<String, byte[]> file : stored.entrySet()) {
            hdfs.write(file.getKey(), file.getValue());
        }
    }

    @Test
    @Tag("heavy")
    void keepsEveryGenerationAndEveryOldByteThroughInterruptions() throws Exception {
        interruptAt(EventType.FILE_FAILED);
        interruptAt(EventType.FILE_LANDED);
        StreamExecutionEnvironment env = new TestStreamEnvironment(SharedFlink.cluster(), 2);
        Migration.define(env, settings, new CollectedEvents());
        env.execute();

        assertThat(summary()).contains("sales: 11 of 11 files migrated", "runs: 2 of 2", "queued was paused");
        for (Map.Entry<String, byte[]> old : stored.entrySet()) {
            String place = old.getKey().matches("(contracts|control)/.*") ? "" : LegacyLayout.ARCHIVE + "/";
            assertThat(hdfs.readExisting(place + old.getKey())).as(old.getKey()).isEqualTo(old.getValue());
        }

        processAll("new.csv");

        assertThat(generations("sales"))
                .containsExactly(
                        "changed.csv 1 SEALED 2026-03-03",
                        "changed.csv 2 SEALED 2026-03-03",
                        "copy.csv 1 DUPLICATE 2026-03-08",
                        "new.csv 1 SEALED 1970-01-01",
                        "shop-1.csv 1 SEALED 2026-03-01",
                        "shop-1.csv 2 SEALED 2026-03-06",
                        "shop-2.csv 1 SEALED 2026-03-01",
                        "shop-2.csv 2 SEALED 2026-03-01",
                        "shop-3.csv 1 SEALED 2026-03-01",
                        "shop-4.csv 1 SEALED 2026-03-01",
                        "shop-5.csv 1 SEALED 2026-03-01",
                        "shop-6.csv 1 DUPLICATE 2026-03-01",
                        "shop-7.csv 1 FAILED 2026-03-01",
                        "spoiled.csv 1 SEALED 2026-03-04",
                        "spoiled.csv 2 FAILED 2026-03-07",
                        "март.csv 1 SEALED 2026-03-02");
        assertThat(amounts("sales")).containsExactly(0, 2, 3, 4, 5, 10, 100, 500, 1500, 30000);
        assertThat(amounts("queued")).containsExactly(1, 2, 3, 4, 100);
        assertThat(amounts("runs")).containsExactly(71);
        checkThatTheHistoriesCountTheSameRows();
        LedgerEntry run = newest("runs", "run-1.csv");
        assertThat(run.parameters()).containsEntry("plan.rig", "R1");
        assertThat(run.timings().get(LedgerEntry.ARRIVED))
                .isEqualTo(Json.mapper()
                        .readTree(stored.get("ledger/runs/" + run.file().key() + ".json"))
                        .at("/timings/arrived")
                        .asText());
        LedgerEntry unwanted = newest("queued", "unwanted.csv");
        assertThat(unwanted.failure().orElseThrow().message()).contains("sent by mistake");
        assertThat(hdfs.open(unwanted.raw().orElseThrow(), unwanted.bytes())).hasContent("item,amount\ntea,1000\n");
    }

    /** Without the migration, today's job does what 1.0 did: it processes the inbox again, and fails the old queue. */
    @Test
    @Tag("long")
    void addsWhatIsMissingAfterALaterReleaseHasRun() throws Exception {
        Files.writeString(folder.resolve("inbox/sales/shop-4.csv"), "item,amount\ntea,44\n");
        processAll("before.csv");
        assertThat(amounts("sales")).containsExactly(0, 5, 10, 44, 100, 500, 1500);

        interruptAt(EventType.FILE_LANDED);
        Migration.run(settings, event -> {});
        processAll("after.csv");

        assertThat(amounts("sales")).containsExactly(0, 0, 2, 3, 5, 10, 44, 100, 500, 1500, 30000);
        assertThat(amounts("queued")).containsExactly(1, 2, 3, 4, 100);
        assertThat(amounts("runs")).containsExactly(71);
    }

    @Test
    @Tag("long")
    void namesWhatIsDamagedAndMigratesTheRest() throws Exception {
        String entry = "ledger/sales/" + FileRef.idOf("sales", "changed.csv") + "-g1.json";
        hdfs.write(entry, new byte[] {'{'});
        hdfs.write(
                "raw/runs/2026-03-05/" + FileRef.idOf("runs", "run-1.csv") + "-g1/original",
                "item,amount\nspeed,99\n".getBytes(StandardCharsets.UTF_8));

        Migration.run(settings, event -> {});

        assertThat(summary()).contains(entry + " is damaged");
        assertThat(new FileHistory(hdfs)
                        .of("sales", FileRef.idOf("sales", "changed.csv"))
                        .open())
                .containsExactly(2);
        assertThat(newest("runs", "run-1.csv").failure().orElseThrow().message())
                .contains("is missing or has changed");
    }

    private void checkThatTheHistoriesCountTheSameRows() throws IOException {
        Map<String, List<String>> before = new TreeMap<>();
        for (String dataset : List.of("sales", "queued", "runs")) {
            before.put(
                    dataset,
                    hdfs.ledger().counting(dataset).stream()
                            .map(entry ->
                                    entry.file().key() + " " + entry.rows().stored())
                            .toList());
        }
        assertThat(hdfs.writeNew(Upgrade.marker(), new byte[0])).isTrue();
        CatchUp.all(hdfs);
        for (Map.Entry<String, List<String>> dataset : before.entrySet()) {
            DatasetState state = History.read(hdfs, dataset.getKey()).state();
            assertThat(state.number()).isPositive();
            assertThat(state.counting())
                    .map(version -> version.stored().file().key() + " " + state.rows(version))
                    .containsExactlyInAnyOrderElementsOf(dataset.getValue());
        }
    }

    private void interruptAt(EventType type) {
        assertThatThrownBy(() -> Migration.run(settings, event -> {
                    if (event.type() == type) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
    }

    /** Runs the streaming job until it has closed every table of the inbox, one new file among them, and the queue. */
    private void processAll(String newFile) throws Exception {
        hdfs.delete(Layout.pause("queued"));
        Path added = Files.writeString(folder.resolve("inbox/sales/" + newFile), "item,amount\n" + newFile + ",0\n");
        Files.setLastModifiedTime(added, FileTime.from(Instant.EPOCH));
        List<String> inInbox;
        try (Stream<Path> files = Files.list(added.getParent())) {
            inInbox = files.map(file -> FileRef.idOf("sales", file.getFileName().toString()))
                    .toList();
        }
        int before = CollectedEvents.all().size();
        AppliedContracts.apply(hdfs, folder.resolve("datasets"));
        FlinkDriver job = new FlinkDriver(SharedFlink.cluster(), settings);
        try {
            job.runUntil(
                    "the claims of the inbox",
                    () -> CollectedEvents.all().stream()
                            .skip(before)
                            .filter(event -> event.type() == EventType.FILE_ARRIVED)
                            .map(StageEvent::key)
                            .toList()
                            .containsAll(inInbox));
            job.runUntil("an empty queue", this::isQueueEmpty);
            verifySales(job, "verify-migrated-" + newFile);
        } finally {
            job.stop();
        }
    }

    private static void verifySales(FlinkDriver job, String id) throws Exception {
        job.send(id, "verify", Map.of("dataset", "sales", "from", "2026-03-01", "to", "2026-03-31"));
        job.runUntil("the result of verify", () -> result(id).isPresent());
        CommandResult result = result(id).orElseThrow();
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.DONE);
    }

    private static Optional<CommandResult> result(String id) {
        return CollectedEvents.all().stream()
                .filter(event -> event.id().equals(id + "-result"))
                .map(event -> (CommandResult) event.data())
                .findFirst();
    }

    private boolean isQueueEmpty() throws IOException {
        List<Child> queued = new ArrayList<>();
        for (String dataset : hdfs.names(Layout.QUEUE)) {
            queued.addAll(hdfs.list(Layout.queue(dataset)));
            queued.addAll(hdfs.list(Layout.queueOfMany(dataset)));
        }
        return queued.stream().allMatch(child -> child.folder() || child.name().startsWith("."));
    }

    private String summary() throws IOException {
        return new String(hdfs.readExisting(LegacyLayout.SUMMARY), StandardCharsets.UTF_8);
    }

    private LedgerEntry newest(String dataset, String name) throws IOException {
        return hdfs.ledger().newest(dataset, FileRef.idOf(dataset, name)).orElseThrow();
    }

    private List<String> generations(String dataset) throws IOException {
        return ReadLedger.all(hdfs, dataset).stream()
                .map(entry -> "%s %d %s %s"
                        .formatted(
                                entry.file().name(),
                                entry.file().generation(),
                                entry.status(),
                                LocalDate.ofInstant(entry.modified(), ZoneOffset.UTC)))
                .sorted()
                .toList();
    }

    /** Of the current rows, as DuckDB reads them from the parts. */
    private List<Integer> amounts(String dataset) throws Exception {
        List<String> selects = new ArrayList<>();
        for (LedgerEntry entry : hdfs.ledger().counting(dataset)) {
            for (Part part : entry.parts(Part.Kind.CURATED)) {
                Path copy = Files.write(Files.createTempFile(folder, "", ".parquet"), hdfs.readExisting(part.path()));
                selects.add("SELECT amount FROM '%s' WHERE _file_id = '%s'"
                        .formatted(copy, entry.file().fileId()));
            }
        }
        return RunningJob.query(String.join(" UNION ALL ", selects)).stream()
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }
}
