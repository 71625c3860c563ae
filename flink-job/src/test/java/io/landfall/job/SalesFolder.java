package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.text.Sha256;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A dataset of sales in a running job. Each step returns when the job has nothing left to do for it. */
final class SalesFolder {

    final String dataset = "sales-" + UUID.randomUUID();
    final Hdfs hdfs;
    private final RunningJob job;
    private String contract;

    /** Takes properties such as {@code series: additions}. */
    SalesFolder(RunningJob job, String... properties) throws Exception {
        this.job = job;
        this.hdfs = job.store();
        this.contract = Stream.of(properties)
                .map(property -> "  - {property: landfall." + property.replaceFirst(":", ", value:") + "}\n")
                .collect(Collectors.joining("", """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: id, logicalType: integer, required: true, primaryKey: true}
                      - {name: day, logicalType: date}
                      - {name: amount, logicalType: number, physicalType: "decimal(18,2)"}
                customProperties:
                  - {property: landfall.reading, value: ask}
                  - {property: landfall.unusual, value: ignore}
                """.formatted(dataset), ""));
    }

    /** Changes the contract that the next step applies. */
    SalesFolder edit(String from, String to) {
        assertThat(contract).contains(from);
        contract = contract.replace(from, to);
        return this;
    }

    private void apply() throws Exception {
        byte[] document = contract.getBytes(StandardCharsets.UTF_8);
        ContractStore store = new ContractStore(hdfs);
        if (!store.current().map(set -> set.contracts().get(dataset)).equals(Optional.of(Sha256.hex(document)))) {
            new ApplyContracts(hdfs, Clock.systemUTC())
                    .apply(List.of(new ContractReader.Document(dataset + ".odcs.yaml", document)), "test");
            ContractSet set = store.current().orElseThrow();
            job.runUntil(
                    "the contract",
                    () -> CollectedEvents.all().stream()
                            .anyMatch(event -> event.id().equals("datasets-" + set.number())
                                    && event.time().equals(set.at())));
        }
    }

    /** Rows with ids from {@code 100 * month + from}, one a day. */
    static String rows(int month, int from, int to, int amount) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(day -> "%d,2026-%02d-%02d,%d\n".formatted(100 * month + day, month, day, amount))
                .collect(Collectors.joining());
    }

    LedgerEntry send(String name, String rows) throws Exception {
        return next(name, () -> {
            job.drop(dataset, name, ("id,day,amount\n" + rows).getBytes(StandardCharsets.UTF_8));
            return name;
        });
    }

    void rename(String name, String other) throws Exception {
        Path folder = job.inbox().resolve(dataset);
        next(other, () -> Files.move(folder.resolve(name), folder.resolve(other)));
    }

    private LedgerEntry next(String name, Callable<?> action) throws Exception {
        apply();
        int generation =
                1 + newest(name).map(entry -> entry.file().generation()).orElse(0);
        action.call();
        job.runUntil(
                "the entry of " + name,
                () -> job.entry(dataset, name, generation).isPresent());
        awaitIdle();
        return job.entry(dataset, name, generation).orElseThrow();
    }

    Optional<LedgerEntry> newest(String name) throws IOException {
        return hdfs.ledger().newest(dataset, FileRef.idOf(dataset, name));
    }

    void awaitIdle() throws Exception {
        job.runUntil("the ledger to follow", () -> {
            long number = Commits.of(hdfs).read(dataset, DatasetState::number);
            return hdfs.names(Layout.queue(dataset)).isEmpty()
                    && hdfs.names("history/" + dataset + "/unsettled").isEmpty()
                    && Commits.of(hdfs).read(dataset, DatasetState::number) == number;
        });
    }

    void command(String verb, String name, Map<String, String> more) throws Exception {
        Map<String, String> arguments = new TreeMap<>(more);
        arguments.put("dataset", dataset);
        if (!name.isEmpty()) {
            arguments.put("fileId", FileRef.idOf(dataset, name));
        }
        CommandResult result = job.ask(UUID.randomUUID().toString(), verb, arguments);
        assertThat(result.outcome()).as(result.message()).isEqualTo(Outcome.DONE);
        awaitIdle();
    }

    Doubt doubt(String name) throws IOException {
        return state().doubted().stream()
                .filter(version -> version.name().equals(name))
                .findFirst()
                .flatMap(version -> version.decision().doubt())
                .orElseThrow(() -> new AssertionError(name + " neither waits nor is amber"));
    }

    void answer(String name, String choice) throws Exception {
        command("answer", name, Map.of("question", doubt(name).question().id(), "choice", choice));
    }

    DatasetState state() throws IOException {
        return History.read(hdfs, dataset).state();
    }

    FileStatus status(String name) throws IOException {
        DatasetState state = state();
        return state.status(state.place(FileRef.idOf(dataset, name)).orElseThrow());
    }

    /** The sum of the amounts that count. */
    int total() throws Exception {
        return counting("amount::INT").stream()
                .mapToInt(row -> Integer.parseInt(row.substring(0, row.indexOf('|'))))
                .sum();
    }

    /** Some columns and the file's name for each row that counts, as DuckDB reads them from the parts. */
    List<String> counting(String columns) throws Exception {
        History history = History.read(hdfs, dataset);
        List<String> rows = new ArrayList<>();
        for (Map.Entry<String, LedgerEntry> each :
                history.entries(history.state().counting()).entrySet()) {
            for (String row : RunningJob.query(
                    "SELECT _row, " + columns + " FROM " + job.parquet(each.getValue(), Part.Kind.CURATED))) {
                String[] cells = row.split("\\|", 2);
                if (!history.state().ended(each.getKey()).contains(Long.parseLong(cells[0]))) {
                    rows.add(cells[1] + "|" + each.getValue().file().name());
                }
            }
        }
        return rows;
    }

    /** Processes the same folder under the same contract as {@code combine} does. */
    DirectRun direct(Path scratch) throws Exception {
        return new DirectRun(job.inbox().resolve(dataset), contract.getBytes(StandardCharsets.UTF_8), scratch);
    }

    /** Checks the total, that nothing is in doubt, and which files count for a program that reads only the ledger's files. */
    void hasSettledAt(int total, String... files) throws Exception {
        assertThat(total()).isEqualTo(total);
        assertThat(state().doubted()).isEmpty();
        Map<String, LedgerEntry> deciding = new HashMap<>();
        ReadLedger.all(job.store(), dataset).stream()
                .filter(entry -> entry.status().decides())
                .sorted(Comparator.comparingInt(entry -> entry.file().generation()))
                .forEach(entry -> deciding.put(entry.file().name(), entry));
        deciding.values().removeIf(entry -> entry.status() != LedgerEntry.Status.SEALED);
        assertThat(deciding).containsOnlyKeys(files);
        assertThat(hdfs.ledger().waiting(dataset)).isEmpty();
        assertThat(hdfs.ledger().unusual(dataset)).isEmpty();
    }
}
