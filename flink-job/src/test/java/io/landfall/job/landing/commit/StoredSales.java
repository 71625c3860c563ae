package io.landfall.job.landing.commit;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.rows.RowSummary;
import io.landfall.engine.history.rows.StoredTables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A dataset on a root of its own, whose files are stored but not yet sealed. */
final class StoredSales {
    static final String DATASET = "sales";
    private static final byte[] CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.senders, value: [{name: North}, {name: South, column: id, startsWith: S}]}
            schema:
              - name: rows
                properties:
                  - {name: id, logicalType: string, required: true, primaryKey: true}
                  - {name: amount, logicalType: integer}
            """.getBytes(StandardCharsets.UTF_8);

    final Hdfs hdfs;
    private final StoredTables tables;
    private final DatasetContract contract = ContractReader.read("sales.odcs.yaml", CONTRACT);

    StoredSales(String root, Path folder) throws IOException {
        hdfs = Hdfs.connect(root + "/" + folder.getFileName());
        tables = new StoredTables(folder);
        CatchUp.beginIfNew(hdfs);
        hdfs.write("raw/copy/original", new byte[0]);
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(List.of(new ContractReader.Document("sales.odcs.yaml", CONTRACT)), "test");
    }

    static FileRef file(String name, int generation) {
        return new FileRef(DATASET, FileRef.idOf(DATASET, name), generation, name);
    }

    LedgerEntry.Builder entry(String name, int generation, String rows) throws IOException {
        LedgerEntry.Builder entry = tables.store(contract, file(name, generation), "id,amount\n" + rows);
        upload(entry.build());
        return entry.content(
                        Optional.of(RawCopy.single("raw/copy")), entry.build().sha256())
                .sender(contract.senders().ofPath(name))
                .time(LedgerEntry.SEALED, Instant.now());
    }

    ClosedUnit unit(String name, int generation, String rows) throws IOException {
        return closed(List.of(entry(name, generation, rows).build()));
    }

    /** Files of five rows each, with keys that no other unit has. */
    ClosedUnit many(int number, int files) throws IOException {
        Map<FileRef, Stream<String>> lines = new LinkedHashMap<>();
        for (int n = 0; n < files; n++) {
            String name = n + "-" + number;
            lines.put(
                    file(name, 1),
                    Stream.concat(
                            Stream.of("id,amount"), IntStream.range(0, 5).mapToObj(row -> row + "-" + name + ",1")));
        }
        List<LedgerEntry> entries =
                tables.store(contract, new UnitRef(DATASET, "u%016x".formatted(number)), lines).stream()
                        .map(entry ->
                                entry.time(LedgerEntry.SEALED, Instant.now()).build())
                        .toList();
        upload(entries.get(0));
        return closed(entries);
    }

    private ClosedUnit closed(List<LedgerEntry> entries) {
        Map<String, RowSummary> summaries = new HashMap<>();
        entries.forEach(entry -> tables.summary(entry.file())
                .ifPresent(found -> summaries.put(entry.file().fileId(), found)));
        return new ClosedUnit(new UnitRef(DATASET, entries.get(0).unit()), entries, summaries, Instant.now());
    }

    private void upload(LedgerEntry entry) throws IOException {
        for (Part part : entry.parts(Part.Kind.CURATED)) {
            hdfs.write(part.path(), tables.hdfs().readExisting(part.path()));
        }
    }

    /** Writes an entry without a change, as release 1.1 does. */
    LedgerEntry writeAsBefore(LedgerEntry.Builder made) throws IOException {
        LedgerEntry entry = made.build();
        hdfs.write(entry.path(), Ledger.lines(List.of(entry)));
        return entry;
    }

    /** A writer that knows only what is on HDFS. */
    Commits process() {
        return new Commits(hdfs);
    }

    DatasetState state() throws IOException {
        return History.read(hdfs, DATASET).state();
    }

    List<String> counting() throws IOException {
        return state().counting().stream().map(Version::name).sorted().toList();
    }
}
