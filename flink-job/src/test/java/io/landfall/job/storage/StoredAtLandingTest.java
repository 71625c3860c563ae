package io.landfall.job.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.text.Sha256;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.claim.ClaimFiles;
import io.landfall.job.landing.unit.LandUnit;
import io.landfall.job.parsing.LandedFiles;
import io.landfall.job.upgrade.HistoriesInForce;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.BatchReader;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.storage.WriteBehind;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One pass gives the manifests, results and bytes that two passes give. */
class StoredAtLandingTest {
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final String HEADER = "ticket,gate,lorry,tons\n";
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: scales
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: ticket, logicalType: string, unique: true}
                  - {name: gate, logicalType: string}
                  - {name: lorry, logicalType: string}
                  - {name: tons, logicalType: integer, logicalTypeOptions: {minimum: 1}}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: additions}
            """;

    /** More than a megabyte, in several batches. */
    private static final String LARGE = rows("A", 5_000);

    /** 135 times 0 to 36, and 1 to 5. */
    private static final String TOTAL = "Total,,,89925\n";

    @TempDir
    private Path folder;

    private String document = CONTRACT;
    private int rangeBytes = 32 << 20;

    @Test
    void eachSplitOfAUnitIsPublishedOrDiscardedByItself() throws IOException {
        rangeBytes = 1_500_000;
        Outcome outcome = compare(LARGE, rows("B", 9), rows("C", 5_000) + TOTAL, rows("D", 5_000), rows("E", 9));

        assertThat(outcome.manifest().splits()).hasSize(3);
        assertThat(outcome.storedAtLanding()).isEqualTo(2);
    }

    @Test
    void sqlGetsTheSameTypedRows() throws IOException {
        document = CONTRACT.replace("name: gate,", "name: gate, transformLogic: upper(gate),");
        Outcome outcome = compare(LARGE);

        assertThat(outcome.storedAtLanding()).isEqualTo(1);
        assertThat(outcome.parts().keySet()).anyMatch(part -> part.endsWith(".typed.tmp"));
    }

    @Test
    void aPlainFileIsNotReadAgain() throws IOException {
        assertThat(compare(LARGE).storedAtLanding()).isEqualTo(1);
    }

    @Test
    void aFileOfSeveralRangesIsNotReadAgainAndHandsOnItsKeys() throws IOException {
        rangeBytes = 1 << 20;

        Outcome outcome = compare(rows("A", 11_000) + "A-7,east,again,5\n");

        assertThat(outcome.manifest().splits()).hasSize(3);
        assertThat(outcome.storedAtLanding()).isEqualTo(3);
        assertThat(outcome.results()).allMatch(result -> result.contains("\"keys\":{"));
    }

    @Test
    void aLongerFileWithATitleAndATotalIsNotReadAgain() throws IOException {
        int[] tons = new Random(7).ints(20_000, 50_000, 90_000).toArray();
        String text = IntStream.range(0, tons.length)
                .mapToObj(n -> "A-" + n + ",east," + "x".repeat(220) + n + "," + tons[n] + "\n")
                .collect(Collectors.joining(
                        "",
                        "Weights of March\n\n" + HEADER,
                        "Total,,," + IntStream.of(tons).sum() + "\n"));

        assertThat(compare(text).storedAtLanding()).isEqualTo(1);
    }

    @Test
    void aSecondHeaderInALaterRangeIsFound() throws IOException {
        rangeBytes = 1 << 20;

        Outcome outcome = compare(rows("A", 7_000) + rows("B", 4_000));

        assertThat(outcome.storedAtLanding()).isZero();
        assertThat(outcome.manifest().ranges().stream()
                        .mapToLong(range -> range.range().rows())
                        .sum())
                .isEqualTo(11_000);
    }

    @Test
    void aTotalAtTheEndDiscardsWhatWasStored() throws IOException {
        assertThat(compare(LARGE + TOTAL).storedAtLanding()).isZero();
    }

    @Test
    void smallFilesWithOtherLayoutsDoNotCostTheOthersASecondPass() throws IOException {
        Outcome outcome = compare(
                rows("B", 3) + "Total,,,6\n",
                LARGE + "A-7,east,again,5\n",
                rows("C", 9).replace(',', ';'),
                rows("D", 9),
                rows("D", 9),
                rows("E", 9) + "E-10,east,van,\"1,500\"\n",
                rows("F", 9));

        assertThat(outcome.storedAtLanding()).isEqualTo(1);
        assertThat(outcome.manifest().files())
                .anyMatch(file -> file.duplicateOf().isPresent())
                .anyMatch(file -> file.failure().flatMap(Failure::question).isPresent());
    }

    @Test
    void filesBehindAFailedProofAreStillProven() throws IOException {
        assertThat(compare(rows("B", 9), LARGE + "Total,,,99\n", rows("C", 3) + "Total,,,6\n", rows("D", 9))
                        .storedAtLanding())
                .isZero();
    }

    @Test
    void rowsAreStoredAgainIfTheContractGrows() throws IOException {
        assertThat(compare(LARGE, rows("B", 9), rows("C", 9), rows("D", 9) + "D-10,east,van,2.5\nD-11,east,van,7.25\n")
                        .storedAtLanding())
                .isZero();
    }

    /** Each 37th row is rejected. */
    private static String rows(String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(n -> prefix + "-" + n + ",east," + "x".repeat(220) + n + "," + (n % 37) + "\n")
                .collect(Collectors.joining("", HEADER, ""));
    }

    private record Outcome(Manifest manifest, List<String> results, Map<String, String> parts, int storedAtLanding) {}

    private Outcome compare(String... files) throws IOException {
        Path inbox = Files.createDirectories(folder.resolve("inbox/scales"));
        DatasetContract contract = ContractReader.read("scales", document.getBytes(StandardCharsets.UTF_8));
        List<SettledFile> settled = new ArrayList<>();
        for (String text : files) {
            String name = (char) ('a' + settled.size()) + ".csv";
            Files.setLastModifiedTime(Files.writeString(inbox.resolve(name), text), FileTime.from(NOW));
            settled.add(new SettledFile(
                    "scales", contract.sha256(), name, text.length(), NOW, NOW, Optional.empty(), List.of()));
        }
        Outcome expected = process("twice", land("twice", settled));
        JobSettings settings = land("once", settled);
        Outcome once = process("once", settings);

        assertThat(expected.parts()).isNotEmpty();
        assertThat(once.manifest()).isEqualTo(expected.manifest());
        assertThat(once.results()).isEqualTo(expected.results());
        assertThat(once.parts()).isEqualTo(expected.parts());
        assertThat(process("once", settings)).as("a replay").isEqualTo(expected);
        return once;
    }

    private JobSettings land(String store, List<SettledFile> files) throws IOException {
        String root = Hdfs.scratchRoot(Files.createDirectory(folder.resolve(store)));
        JobSettings settings =
                new JobSettings(root, folder.resolve("inbox").toString(), Duration.ZERO, Duration.ZERO, rangeBytes);
        Hdfs hdfs = Hdfs.connect(root);
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        HistoriesInForce.beginIfNew(hdfs);
        new ApplyContracts(hdfs, clock)
                .apply(
                        List.of(new ContractReader.Document(
                                "scales.odcs.yaml", document.getBytes(StandardCharsets.UTF_8))),
                        "test");
        LandUnit landing = store.equals("once")
                ? new LandUnit(settings, hdfs, clock, SplitHandOver.IN_MEMORY)
                : new LandUnit(settings, hdfs, clock);
        for (Claim claim : new ClaimFiles(hdfs).claim("scales", files)) {
            landing.land(claim);
        }
        return settings;
    }

    private Outcome process(String store, JobSettings settings) throws IOException {
        Hdfs hdfs = Hdfs.connect(settings.hdfs());
        LandedFiles landed = new LandedFiles(settings);
        LandedFiles.QueuedUnit unit = landed.units().get(0);
        assertThat(RecentManifests.read(hdfs, unit.manifest()).ranges())
                .as("the ranges that landing left in memory")
                .isEqualTo(Manifest.read(hdfs.readExisting(unit.manifest())).ranges());
        hdfs.write(Layout.queue(unit.unit()), Json.bytes(Map.of("manifest", unit.manifest())));
        assertThat(landed.units())
                .as("with the pointer that release 1.2 writes")
                .contains(unit);
        List<String> results = new ArrayList<>();
        int storedAtLanding = 0;
        try (WriteBehind writes = WriteBehind.start(hdfs, () -> {})) {
            StoreSplits splits = new StoreSplits(writes, new FlinkParquetWriters());
            Validation validation = new Validation();
            for (int split = 0; split < unit.splits(); split++) {
                try (BatchReader batches = landed.open(unit.unit(), unit.manifest(), split, SplitHandOver.IN_MEMORY)) {
                    while (results.size() == split) {
                        SliceBatch batch = batches.next();
                        storedAtLanding += batch.context().stored().isPresent() ? 1 : 0;
                        splits.write(validation.validate(batch)).map(Json::text).ifPresent(results::add);
                    }
                }
            }
            writes.await();
        }
        return new Outcome(
                Manifest.read(hdfs.readExisting(unit.manifest())),
                results,
                parts(folder.resolve(store)),
                storedAtLanding);
    }

    /** Their hashes by path, temporary ones included. */
    private static Map<String, String> parts(Path store) throws IOException {
        Map<String, String> parts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path path = store.relativize(file);
                if (path.startsWith("curated") || path.startsWith("quarantine")) {
                    parts.put(path.toString(), Sha256.hex(Files.readAllBytes(file)));
                }
            }
        }
        return parts;
    }
}
