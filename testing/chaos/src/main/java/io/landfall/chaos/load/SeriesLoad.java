package io.landfall.chaos.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.chaos.oracle.Findings;
import io.landfall.chaos.oracle.KeptConnection;
import io.landfall.chaos.oracle.PublishedEvents;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Exports that overlap by key, renames, names that are used again, and undos, in the background of a run. After each step PostgreSQL
 * must have, for each key, the row of the latest export that was not undone, under that export's present name.
 */
public final class SeriesLoad {
    private static final String DATASET = PublishedEvents.SERIES;

    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: exports
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string, required: true, primaryKey: true}
                  - {name: value, logicalType: string}
            customProperties:
              - {property: landfall.series, value: {kind: overlapping, date: modified}}
            """;
    private static final int SHARED_KEYS = 30;
    private static final int KEYS_OF_EXPORT = 10;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(20);

    private final ChaosSystem system;
    private final KeptConnection database;
    private final Retry retry;
    private final Random random;
    private final List<Export> exports = new ArrayList<>();
    private final Deque<String> freeNames = new ArrayDeque<>();
    private final FutureTask<Void> task = new FutureTask<>(this::play);
    private volatile boolean ending;
    private int steps;
    private int rounds;

    /** A file that was not undone, with the number of the change that brought it. */
    private record Export(String name, List<String> keys, String value, long change) {}

    /** Writes the contract, so it is made before the system starts. */
    public SeriesLoad(ChaosSystem system, long seed, Duration timeout) throws IOException {
        this.system = system;
        this.database = new KeptConnection(system.system().settings());
        this.retry = new Retry(timeout, POLL);
        this.random = new Random(seed);
        system.contract(DATASET, CONTRACT);
    }

    public void start() {
        Daemons.start(DATASET, task);
    }

    /** Begins no further round. */
    public void stop() {
        ending = true;
    }

    /** Waits for the last round after {@link #stop}, adds what is wrong, and returns a line about what was done. */
    public String finish(Findings findings) throws InterruptedException {
        try {
            task.get();
        } catch (ExecutionException e) {
            findings.deviation(DATASET + ", step " + steps + ": " + e.getCause());
        }
        try {
            checkRows(findings);
        } catch (IOException e) {
            findings.deviation(DATASET + " could not be read: " + e);
        }
        return "%d overlapping files, %d renames and %d undos meanwhile".formatted(2 * rounds, rounds, rounds);
    }

    /** Reads them again, since the rows of a step that took too long may have come since. */
    private void checkRows(Findings findings) throws IOException, InterruptedException {
        List<String> surplus = new ArrayList<>(retry.await("PostgreSQL", () -> Optional.of(published())));
        for (String row : expected()) {
            if (!surplus.remove(row)) {
                findings.lost(DATASET + " lacks " + row);
            }
        }
        surplus.forEach(row -> findings.doubled(DATASET + " must not have " + row));
    }

    private Void play() throws IOException, InterruptedException {
        do {
            send();
            rename();
            send();
            undo();
            rounds++;
        } while (!ending);
        return null;
    }

    /** One key is its own, so that each step shows in the table. */
    private void send() throws IOException, InterruptedException {
        String value = "export-" + ++steps;
        String name = !freeNames.isEmpty() && random.nextBoolean() ? freeNames.remove() : value + ".csv";
        List<String> keys = Stream.concat(
                        Stream.of("own-" + steps),
                        random.ints(0, SHARED_KEYS)
                                .distinct()
                                .limit(KEYS_OF_EXPORT)
                                .mapToObj(key -> "shared-" + key))
                .toList();
        long before = exports.isEmpty() ? 0 : exports.get(exports.size() - 1).change();
        system.drop(
                DATASET,
                name,
                keys.stream().map(key -> key + "," + value + "\n").collect(Collectors.joining("", "item,value\n", "")));
        exports.add(new Export(name, keys, value, 0));
        awaitTable();
        exports.set(
                exports.size() - 1,
                new Export(name, keys, value, retry.await("the change of " + name, () -> lastArrival(before))));
    }

    private void rename() throws IOException, InterruptedException {
        int index = random.nextInt(exports.size());
        Export old = exports.get(index);
        String name = "renamed-" + ++steps + ".csv";
        Path file = system.inbox().resolve(DATASET).resolve(old.name());
        Files.move(file, file.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
        exports.set(index, new Export(name, old.keys(), old.value(), old.change()));
        freeNames.add(old.name());
        awaitTable();
    }

    /** After a kill the command is sent again, under the same id. */
    private void undo() throws IOException, InterruptedException {
        Export export = exports.remove(random.nextInt(exports.size()));
        String id = "chaos-undo-" + ++steps;
        EventData.Command command = new EventData.Command(
                "undo", Map.of("dataset", DATASET, "change", Long.toString(export.change())), "chaos");
        EventData.CommandResult result =
                retry.await("the reply to " + id, () -> system.ask(id, DATASET, command, REPLY_TIMEOUT, () -> {}));
        if (result.outcome() != EventData.Outcome.DONE) {
            throw new IOException("the undo of " + export.name() + ": " + result.message());
        }
        awaitTable();
    }

    /** The number of the last change that brought a new version. */
    private Optional<Long> lastArrival(long after) throws IOException, InterruptedException {
        Optional<Long> found = Optional.empty();
        for (long number = after + 1; ; number++) {
            Optional<String> json = system.system().webHdfs().find(HistoryLayout.change(DATASET, number));
            if (json.isEmpty()) {
                return found;
            }
            JsonNode change = Json.mapper().readTree(json.get());
            if (change.path("versions").size() > change.path("before").size()) {
                found = Optional.of(number);
            }
        }
    }

    private List<String> expected() {
        Map<String, String> latest = new HashMap<>();
        exports.forEach(export ->
                export.keys().forEach(key -> latest.put(key, key + " " + export.value() + " " + export.name())));
        return latest.values().stream().sorted().toList();
    }

    private void awaitTable() throws IOException, InterruptedException {
        retry.await("the rows in PostgreSQL", () -> Optional.of(published()).filter(expected()::equals));
    }

    private List<String> published() throws IOException, SQLException {
        String query =
                "SELECT concat_ws(' ', item, value, name) FROM landfall.exports JOIN landfall.files USING (_file)";
        return database.ask(rows -> rows.texts(query)).stream().sorted().toList();
    }
}
