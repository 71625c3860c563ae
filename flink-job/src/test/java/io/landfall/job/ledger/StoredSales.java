package io.landfall.job.ledger;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.history.comparison.StoredTables;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.log.Committed;
import io.landfall.job.upgrade.HistoriesInForce;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A dataset on a root of its own, whose files are stored but not yet sealed. */
final class StoredSales {
    static final String DATASET = "sales";
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.senders, value: [{name: North}, {name: South, column: id, startsWith: S}]}
            %sschema:
              - name: rows
                properties:
                  - {name: id, logicalType: string, required: true, primaryKey: true}
                  - {name: amount, logicalType: integer}
            """;

    final Hdfs hdfs;
    private final Map<String, String> texts = new HashMap<>();
    private Instant modified = Instant.parse("2026-01-01T12:00:00Z");
    private final StoredTables tables;
    private final DatasetContract contract;

    StoredSales(String root, Path folder) throws IOException {
        this(root, folder, "");
    }

    private StoredSales(String root, Path folder, String property) throws IOException {
        byte[] yaml = CONTRACT.formatted(property.isEmpty() ? "" : "  - {property: landfall." + property + "}\n")
                .getBytes(StandardCharsets.UTF_8);
        contract = ContractReader.read("sales.odcs.yaml", yaml);
        hdfs = Hdfs.connect(root + "/" + folder.getFileName());
        tables = new StoredTables(folder);
        HistoriesInForce.beginIfNew(hdfs);
        hdfs.write("raw/copy/original", new byte[0]);
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(List.of(new ContractReader.Document("sales.odcs.yaml", yaml)), "test");
    }

    /**
     * In a local folder, and not through Hadoop's own local file system, which starts programs for each write.
     *
     * @param property one more of its contract, such as {@code series, value: additions}; may be empty
     */
    static StoredSales local(Path folder, String property) throws IOException {
        Files.createDirectories(folder.resolve("root/tables"));
        return new StoredSales(
                Hdfs.scratchRoot(folder.resolve("root")), Files.createDirectory(folder.resolve("tables")), property);
    }

    /** Puts a series in force under which all stored rows are outdated. */
    void retypeAmounts() throws IOException {
        byte[] yaml = CONTRACT.formatted("  - {property: landfall.series, value: additions}\n")
                .replace("integer", "string")
                .replace("1.0.0", "2.0.0")
                .getBytes(StandardCharsets.UTF_8);
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(List.of(new ContractReader.Document("sales.odcs.yaml", yaml)), "test");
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

    /** Stores a text as the next generation of a name, modified later than all before. */
    LedgerEntry.Builder next(String name, String rows) throws IOException {
        int generation =
                new FileHistory(hdfs).of(DATASET, file(name, 1).fileId()).next();
        LedgerEntry.Builder entry = entry(name, generation, rows);
        texts.put(entry.build().sha256(), rows);
        modified = modified.plusSeconds(86_400);
        return entry.version(rows.length(), modified)
                .supersedes(new FileHistory(hdfs).sealedBefore(file(name, generation)));
    }

    /** Seals an entry, and lets the ledger follow. */
    Change seal(Commits process, LedgerEntry.Builder entry) throws IOException {
        return follow(process, process.seal(closed(List.of(entry.build()))));
    }

    /** Processes the claims of a change, and those that follow from them. */
    Change follow(Commits process, Committed committed) throws IOException {
        for (Claim claim : committed.claims()) {
            FileRef file = claim.files().get(0).file();
            FileHistory history = new FileHistory(hdfs);
            LedgerEntry source = history.source(claim).orElseThrow();
            if (history.entry(file).isEmpty()) {
                seal(
                        process,
                        entry(file.name(), file.generation(), text(source.sha256()))
                                .version(source.bytes(), source.modified())
                                .supersedes(history.sealedBefore(file)));
            }
        }
        return committed.change();
    }

    /** Commits a step as a person's command. */
    Change command(Commits process, Step step) throws IOException, ImpossibleStepException {
        return follow(
                process, process.commit(DATASET, Committed.cause(Change.Kind.ANSWER, Instant.now()), List.of(step)));
    }

    /** Withdraws a name as the command does. */
    Change withdraw(Commits process, String name) throws IOException, ImpossibleStepException {
        FileHistory.OfFile known =
                new FileHistory(hdfs).of(DATASET, file(name, 1).fileId());
        FileRef file = file(name, known.next());
        hdfs.write(Layout.withdrawn(file), new byte[0]);
        return follow(
                process,
                process.commit(
                        DATASET,
                        Committed.cause(Change.Kind.WITHDRAWAL, Instant.now()),
                        List.of(new Step.Withdraw(file.fileId())),
                        Entries.withoutRows(known.newest().orElseThrow(), UnitRef.of(file), file)
                                .withdrawn()));
    }

    /** The rows with a hash. */
    String text(String sha256) {
        return Objects.requireNonNull(texts.get(sha256));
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
