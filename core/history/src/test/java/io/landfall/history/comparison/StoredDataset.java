package io.landfall.history.comparison;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sealed files with the columns id, day, currency and amount. */
final class StoredDataset {
    static final String HEADER = "id,day,currency,amount";
    static final String INTEGER = "logicalType: integer";
    static final String TEXT = "logicalType: string";
    static final String DECIMAL = "logicalType: number, physicalType: 'decimal(18,2)'";
    static final String DOUBLE = "logicalType: number";
    static final String DATE = "logicalType: date";
    static final String KEY = ", primaryKey: true";

    final StoredTables tables;
    final Map<String, Version> versions = new LinkedHashMap<>();
    private final Path root;
    private final Map<String, LedgerEntry> entries = new HashMap<>();
    private int files;

    StoredDataset(Path root) throws IOException {
        this.root = root;
        this.tables = new StoredTables(root);
    }

    /** Takes the types of three columns, and properties such as {@code series: additions}. */
    static String yaml(String id, String day, String amount, String... properties) {
        return """
                apiVersion: v3.1.0
                kind: DataContract
                id: sales
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: id, %s}
                      - {name: day, %s}
                      - {name: currency, logicalType: string}
                      - {name: amount, %s}
                customProperties:
                  - {property: landfall.filePattern, value: '**.csv'}
                """.formatted(id, day, amount)
                + Stream.of(properties)
                        .map(each -> "  - {property: landfall." + each.replaceFirst(":", ", value:") + "}\n")
                        .collect(Collectors.joining());
    }

    static DatasetContract read(String yaml) {
        return ContractReader.read("sales.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }

    static DatasetContract contract(String id, String day, String amount, String... properties) {
        return read(yaml(id, day, amount, properties));
    }

    static List<Selection> all(Version version) {
        return List.of(new Selection(version, RowSet.ALL));
    }

    /** Stores some files as one unit. */
    List<LedgerEntry> store(DatasetContract contract, List<Stream<String>> rows) throws IOException {
        Map<FileRef, Stream<String>> lines = new LinkedHashMap<>();
        for (Stream<String> each : rows) {
            String name = "file-" + ++files + ".csv";
            lines.put(
                    new FileRef("sales", FileRef.idOf("sales", name), 1, name), Stream.concat(Stream.of(HEADER), each));
        }
        FileRef first = lines.keySet().iterator().next();
        Instant now = Instant.parse("2026-06-01T00:00:00Z").plusSeconds(files);
        List<LedgerEntry> stored = tables
                .store(
                        contract,
                        rows.size() == 1 ? UnitRef.of(first) : new UnitRef("sales", "u" + first.fileId()),
                        lines)
                .stream()
                .map(entry ->
                        entry.version(1, now).time(LedgerEntry.SEALED, now).build())
                .toList();
        tables.seal(stored);
        return stored;
    }

    Version add(DatasetContract contract, String... rows) throws IOException {
        return add(contract, List.of(Stream.of(rows))).get(0);
    }

    List<Version> add(DatasetContract contract, List<Stream<String>> rows) throws IOException {
        List<Version> added = new ArrayList<>();
        for (LedgerEntry entry : store(contract, rows)) {
            Optional<Span> span = tables.summary(entry.file())
                    .flatMap(summary -> summary.times().span());
            Version version = Version.of(entry, new Version.Facts("", span, Optional.empty(), Optional.empty()));
            entries.put(version.id(), entry);
            versions.put(version.id(), version);
            added.add(version);
        }
        return added;
    }

    Optional<Version> any(String id) {
        return Optional.ofNullable(versions.get(id));
    }

    Path part(Version version) {
        return root.resolve(Objects.requireNonNull(entries.get(version.id()))
                .parts(Part.Kind.CURATED)
                .get(0)
                .path());
    }

    void deleteParts() throws IOException {
        for (Version version : versions.values()) {
            Files.deleteIfExists(part(version));
        }
    }

    /** As after a restart. */
    StoredVersionRows cold(DatasetContract contract) {
        StoredVersionRows rows = new StoredVersionRows(tables.hdfs(), new RelationRules(contract));
        rows.know(versions.values());
        return rows;
    }

    /** With the summaries that were taken while the files were stored. */
    StoredVersionRows warm(DatasetContract contract) {
        StoredVersionRows rows = cold(contract);
        entries.values()
                .forEach(entry -> rows.arriving(
                        entry,
                        tables.summary(entry.file()).map(summary -> Json.read(Json.bytes(summary), RowSummary.class))));
        return rows;
    }
}
