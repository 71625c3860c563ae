package io.landfall.job.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.format.source.BytesOriginal;
import io.landfall.job.storage.SplitDone;
import io.landfall.job.storage.StoreSplits;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.SplitReader;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.storage.QuarantinePart;
import io.landfall.rows.storage.WriteBehind;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RejectRepeatedKeysTest {
    private static final DatasetContract CONTRACT = ContractReader.read("tickets.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: tickets
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: code, logicalType: string, unique: true}
                  - {name: weight, logicalType: number, unique: true}
                  - {name: trip, logicalType: integer, primaryKey: true}
                  - {name: seat, logicalType: integer, primaryKey: true, logicalTypeOptions: {minimum: 0}}
            """.getBytes(UTF_8));
    private static final List<String> COLUMNS = List.of("code", "weight", "trip", "seat");
    private static final int ROWS = 400;

    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final Random random = new Random(5);
    private final Path root;
    private final Hdfs hdfs;

    RejectRepeatedKeysTest(@TempDir Path root) throws IOException {
        this.root = root;
        this.hdfs = Hdfs.connect(Hdfs.scratchRoot(root));
    }

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void sealsSortedSplitsWithoutReadingThemAgain() throws Exception {
        Sent file = new Sent(n -> "T-" + n + "," + (90.5 - n) + "," + n / 7 + "," + n % 7);
        List<SplitDone> stored = file.store();
        hdfs.delete("raw/original");

        assertThat(file.check(stored)).isEqualTo(stored);
        assertThat(stored.stream().flatMap(split -> split.keys().orElseThrow().files().stream()))
                .allMatch(keys -> keys.keys() <= 14);
    }

    @Test
    void sealsShuffledSplitsWithoutReadingThemAgain() throws Exception {
        Sent file = new Sent(n -> "T-" + n * 173 % 401 + ",," + n * 151 % 401 + ",1");
        List<SplitDone> stored = file.store();
        hdfs.delete("raw/original");

        assertThat(file.check(stored)).isEqualTo(stored);
    }

    @Test
    void rejectsRepeatsAtTheEndsOfSortedSplits() throws Exception {
        Sent file = new Sent(n -> "T-" + n + ",," + n / 23 + "," + n % 5);
        List<SplitDone> stored = file.store();

        assertThat(file.check(stored)).isNotEqualTo(stored);
    }

    @Test
    void storesOnlyTheSplitWithAStrayRepeatAgain() throws Exception {
        Sent file = new Sent(n -> "T-" + (n == 333 ? 17 : n) + ",," + n + ",1");
        List<SplitDone> stored = file.store();

        assertThat(parts(file.check(stored)))
                .filteredOn(part -> !parts(stored).contains(part))
                .hasSize(2);
    }

    @Test
    @Tag("heavy")
    void rejectsARepeatBehindManyBatchesOfAscendingKeys() throws Exception {
        Sent file = new Sent(
                n -> "T-" + (n == 30_000 ? 17 : n) + ",," + (n == 90_000 ? 20_000 : n) + ",1", 120_000, 500_000);

        assertThat(parts(file.check(file.store())))
                .filteredOn(part -> part.startsWith("quarantine/"))
                .hasSize(2);
    }

    @Test
    void rejectsASecondCopyOfSortedRows() throws Exception {
        Sent file = new Sent(n -> "T-" + n % 190 + ",," + n % 190 + ",1");

        assertThat(parts(file.check(file.store()))).anyMatch(part -> part.startsWith("quarantine/"));
    }

    @Test
    void givesTheSamePartsAfterEachKindOfRestart() throws Exception {
        Sent file = new Sent(n -> (n % 9 == 4 ? "" : "T-" + random.nextInt(500)) + "," + random.nextInt(300) + ".5,"
                + random.nextInt(12) + "," + (random.nextInt(15) - 1));
        List<SplitDone> stored = file.store();
        List<String> parts = parts(file.check(stored));
        List<SplitDone> withoutKeys = stored.stream()
                .map(split -> split.with(split.files(), Optional.empty()))
                .map(split -> Json.read(Json.bytes(split), SplitDone.class))
                .toList();

        assertThat(parts(file.check(stored))).as("from a checkpoint").isEqualTo(parts);
        assertThat(parts(file.check(withoutKeys))).as("from another release").isEqualTo(parts);
        List<SplitDone> again = file.store();
        assertThat(outcomes(parts)).as("beside a late task").isEqualTo(file.expected());
        assertThat(parts(file.check(again))).as("without state").isEqualTo(parts);
    }

    /** A landed file with a split for each range. */
    private final class Sent {
        private final List<String> lines;
        private final Manifest manifest;

        Sent(IntFunction<String> line) throws IOException {
            this(line, ROWS, 1_024);
        }

        Sent(IntFunction<String> line, int rows, int rangeBytes) throws IOException {
            lines = IntStream.range(0, rows).mapToObj(line).toList();
            byte[] text = (String.join(",", COLUMNS) + "\n" + String.join("\n", lines) + "\n").getBytes(UTF_8);
            hdfs.write("raw/original", text);
            Inspection found =
                    new InspectContent(CONTRACT, rangeBytes).again(new BytesOriginal(text), Optional.empty());
            LandedFile file = new LandedFile(
                    new FileRef("tickets", FileRef.idOf("tickets", "a.csv"), 1, "a.csv"),
                    text.length,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    "",
                    Optional.of(RawCopy.single("raw")),
                    Optional.empty(),
                    Optional.empty(),
                    found.charset(),
                    found.header(),
                    found.entries(),
                    found.ranges(),
                    List.of(),
                    List.of(),
                    Map.of());
            List<Manifest.Split> splits = IntStream.range(0, found.ranges().size())
                    .mapToObj(range -> new Manifest.Split(range, range + 1))
                    .toList();
            assertThat(splits).hasSizeGreaterThan(3);
            manifest = new Manifest(
                    UnitRef.of(file.file()),
                    LocalDate.EPOCH,
                    "",
                    "",
                    Instant.EPOCH,
                    List.of(file),
                    splits,
                    Optional.empty());
        }

        /** One task stores all splits, the last one first. Their results go through JSON, as in the job's state. */
        List<SplitDone> store() throws IOException {
            List<SplitDone> stored = new ArrayList<>();
            Validation validation = new Validation();
            int count = manifest.splits().size();
            try (WriteBehind writes = WriteBehind.start(hdfs, () -> {})) {
                StoreSplits store = new StoreSplits(writes, QuarantinePart.Writers.PLAIN);
                for (int index = count - 1; index >= 0; index--) {
                    UnitSplit split = new UnitSplit(manifest.unit(), manifest.date(), index, count, false, false);
                    List<Manifest.FileRange> ranges = manifest.ranges().subList(index, index + 1);
                    try (SplitReader batches = new SplitReader(hdfs, new BatchPool(), split, ranges, CONTRACT)) {
                        Optional<SplitDone> done = Optional.empty();
                        while (done.isEmpty()) {
                            done = store.write(validation.validate(batches.next()));
                        }
                        stored.add(0, Json.read(Json.bytes(done.get()), SplitDone.class));
                    }
                }
                writes.await();
            }
            return stored;
        }

        /** Compares the splits; asserts the outcome of each row, and that no other file is left. */
        List<SplitDone> check(List<SplitDone> stored) throws Exception {
            List<SplitDone> checked = new RejectRepeatedKeys(hdfs, manifest, CONTRACT, threads, stored).run();
            assertThat(outcomes(parts(checked))).isEqualTo(expected());
            try (Stream<Path> files = Files.walk(root)) {
                assertThat(files.filter(Files::isRegularFile)
                                .map(file -> root.relativize(file).toString())
                                .filter(file -> !file.startsWith("raw/")))
                        .containsExactlyInAnyOrderElementsOf(parts(checked));
            }
            return checked;
        }

        /** Row by row, with the values themselves. */
        List<String> expected() {
            Map<String, Integer> seen = new HashMap<>();
            List<String> outcomes = new ArrayList<>();
            for (String text : lines) {
                String[] fields = text.split(",", -1);
                int line = outcomes.size() + 2;
                String outcome = fields[3].startsWith("-") ? " seat" : "";
                for (List<String> key : CONTRACT.fileRules().keys()) {
                    List<String> values = key.stream()
                            .map(name -> fields[COLUMNS.indexOf(name)])
                            .toList();
                    if (outcome.isEmpty() && !values.contains("")) {
                        Integer first = seen.putIfAbsent(key + "=" + values, line);
                        outcome = first == null ? "" : " " + key.get(0) + " line " + first;
                    }
                }
                outcomes.add(line + outcome);
            }
            return outcomes;
        }
    }

    private static List<String> parts(List<SplitDone> splits) {
        return splits.stream().flatMap(SplitDone::parts).toList();
    }

    /** The line of each row; of a rejected one also its column, and the line that its reason names. */
    private List<String> outcomes(List<String> parts) throws SQLException {
        String good = "SELECT _row, (_row + 1)::VARCHAR";
        String bad = "SELECT _row, trim(concat_ws(' ', line, \"column\", regexp_extract(reason, 'line \\d+')))";
        String sql = parts.stream()
                .map(part -> (part.startsWith("curated/") ? good : bad) + " FROM '" + root.resolve(part) + "'")
                .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1"));
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            List<String> rows = new ArrayList<>();
            while (result.next()) {
                rows.add(result.getString(2));
            }
            return rows;
        }
    }
}
