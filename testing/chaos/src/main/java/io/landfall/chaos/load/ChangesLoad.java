package io.landfall.chaos.load;

import io.landfall.chaos.oracle.ConstantReader;
import io.landfall.chaos.oracle.KeptConnection;
import io.landfall.chaos.oracle.PublishedRows;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.event.EventData;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Files that are corrected, repeated, spoiled, replaced, withdrawn and reprocessed. The table in PostgreSQL is compared with what it must have
 * again and again, value by value, and a reader looks all the while for files that are there half or twice, and
 * for deliveries with two files or none.
 */
public final class ChangesLoad implements Load {
    private static final String DATASET = "changes";
    private static final int MOST_ROWS = 40;
    private static final int CHANGES_A_ROUND = 30;
    private static final Duration GLANCE = Duration.ofMillis(200);

    private final ChaosSystem system;
    private final Terminal terminal;
    private final int changes;
    private final Duration patience;
    private final Random random;

    /** The version of each file whose rows count; there is none of a file that was withdrawn or never good. */
    private final Map<String, Integer> current = new TreeMap<>();

    /** What counted when the tables were compared last, and the files of that time that have not changed since then. */
    private Map<String, Integer> settled = Map.of();

    private final List<String> unchanged = new ArrayList<>();

    /** The generations that reprocessed files had. */
    private final Map<String, Integer> generations = new TreeMap<>();

    /** The delivery of each version: the number of its first one. */
    private final Map<Integer, Integer> deliveries = new ConcurrentHashMap<>();

    /** Deliveries that were seen in PostgreSQL and were not withdrawn since. */
    private final Set<String> present = ConcurrentHashMap.newKeySet();

    private final Map<Change, Integer> done = new EnumMap<>(Change.class);
    private final Map<String, ConstantReader> readers = new TreeMap<>();
    private String difference = "";
    private int changed;
    private int versions;

    /** What can happen to a file. */
    private enum Change {
        ARRIVED,
        CORRECTED,
        DUPLICATE,
        FAILED,
        REPLACED,
        WITHDRAWN,
        REPROCESSED
    }

    /**
     * Writes the contract.
     *
     * @param patience how long the system may take until a round's rows are in PostgreSQL
     */
    public ChangesLoad(ChaosSystem system, Terminal terminal, int changes, long seed, Duration patience)
            throws IOException {
        this.system = system;
        this.terminal = terminal;
        this.changes = changes;
        this.patience = patience;
        this.random = new Random(seed);
        writeContract(system, 0);
    }

    /** Writes a contract that differs in its version only. */
    public static void writeContract(ChaosSystem system, int version) throws IOException {
        String yaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: changes
                version: 1.0.%d
                status: active
                schema:
                  - name: rows
                    logicalType: object
                    properties:
                      - {name: id, logicalType: integer, required: true}
                      - {name: value, logicalType: string}
                      - {name: delivery, logicalType: integer}
                customProperties:
                  - {property: landfall.delivery, value: [delivery]}
                  - {property: landfall.report, value: {form: data-quality, onSeal: false}}
                """.formatted(version);
        system.contract(DATASET, yaml);
    }

    /** Each file changes once at most until the tables are compared. */
    @Override
    public void feed(int part, int parts) throws IOException, InterruptedException {
        if (readers.isEmpty()) {
            readers.put(
                    "PostgreSQL",
                    new ConstantReader(new KeptConnection(system.system().settings()), this::torn));
            readers.put("the ledger", new ConstantReader(this::tornInLedger));
        }
        int until = (int) ((long) changes * (part + 1) / parts);
        while (changed < until && difference.isEmpty()) {
            change();
            changed++;
            if (changed % CHANGES_A_ROUND == 0) {
                compare();
            }
        }
    }

    private void change() throws IOException, InterruptedException {
        Change change = Change.values()[random.nextInt(Change.values().length)];
        boolean needsFile = change != Change.ARRIVED && change != Change.FAILED;
        if (needsFile && unchanged.isEmpty()) {
            change = Change.ARRIVED;
        }
        String fresh = "file-" + ++versions + ".csv";
        String name = needsFile && !unchanged.isEmpty() ? unchanged.remove(unchanged.size() - 1) : fresh;
        done.merge(change, 1, Integer::sum);
        int delivery = deliveries.getOrDefault(settled.getOrDefault(name, 0), versions);
        deliveries.put(versions, delivery);
        switch (change) {
            case ARRIVED, CORRECTED -> {
                system.drop(DATASET, name, rows("id,value", versions));
                current.put(name, versions);
            }
            case DUPLICATE -> system.drop(DATASET, fresh, rows("id,value", settled.getOrDefault(name, 0)));
            case FAILED -> system.drop(DATASET, name, rows("value,other", versions));
            case REPLACED -> {
                system.drop(DATASET, fresh, rows("id,value", versions));
                current.remove(name);
                current.put(fresh, versions);
            }
            case WITHDRAWN -> {
                present.remove(String.valueOf(delivery));
                command("withdraw", name, Map.of("reason", "a failure test"));
                current.remove(name);
            }
            case REPROCESSED -> {
                generations.put(name, generation(name));
                command("reprocess", name, Map.of());
            }
        }
    }

    private void compare() throws IOException, InterruptedException {
        difference = await();
        generations.clear();
        settled = Map.copyOf(current);
        settled.values().forEach(version -> present.add(String.valueOf(deliveries.get(version))));
        unchanged.clear();
        unchanged.addAll(current.keySet());
        Collections.shuffle(unchanged, random);
        terminal.say("%d changes so far, %d files count; %s"
                .formatted(
                        changed,
                        current.size(),
                        difference.isEmpty() ? "PostgreSQL has the same rows" : "PostgreSQL has other rows"));
    }

    @Override
    public List<String> wrong() throws IOException, InterruptedException {
        if (difference.isEmpty()) {
            compare();
        }
        List<String> wrong = new ArrayList<>();
        if (!difference.isEmpty()) {
            wrong.add(difference);
        }
        readers.forEach((name, reader) -> {
            reader.torn().forEach(seen -> wrong.add("a reader of " + name + " saw that " + seen));
            terminal.say("a reader saw " + name + " " + reader.looks() + " times meanwhile");
            if (reader.looks() == 0) {
                wrong.add("no reader could see " + name);
            }
        });
        return wrong;
    }

    @Override
    public String amount() {
        return done.entrySet().stream()
                .map(change -> change.getKey().name().toLowerCase(Locale.ROOT) + "=" + change.getValue())
                .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        readers.values().forEach(ConstantReader::close);
    }

    private int generation(String name) throws IOException, InterruptedException {
        List<String> found = ask(
                "SELECT generation FROM landfall.files WHERE dataset = '" + DATASET + "' AND name = '" + name + "'");
        return Integer.parseInt(found.get(0));
    }

    /** Asks PostgreSQL, also if it was just killed. */
    private List<String> ask(String sql) throws IOException, InterruptedException {
        return new Retry(patience, GLANCE).await("PostgreSQL", () -> {
            try (PublishedRows rows = PublishedRows.of(system.system().settings())) {
                return Optional.of(rows.texts(sql));
            }
        });
    }

    /** The rows of a version, in the words of its file. */
    private static List<String> values(int version) {
        List<String> rows = new ArrayList<>();
        for (int row = 0; row <= version * 31 % MOST_ROWS; row++) {
            rows.add(row + "," + version + "-" + row);
        }
        return rows;
    }

    private String rows(String header, int version) {
        String end = "," + deliveries.get(version) + "\n";
        return header + ",delivery\n" + String.join(end, values(version)) + end;
    }

    /** What a reader must never see. */
    private List<String> torn(PublishedRows rows) throws SQLException {
        List<String> torn = new ArrayList<>(rows.torn(DATASET));
        Set<String> expected = Set.copyOf(present);
        if (!expected.isEmpty()) {
            torn.addAll(
                    notOnce(expected, rows.texts("SELECT delivery FROM landfall.changes GROUP BY delivery, _file")));
        }
        return torn;
    }

    /** Reads as reports, notebooks and commands do. A file is named after its first version. */
    private List<String> tornInLedger() throws IOException {
        Set<String> expected = Set.copyOf(present);
        return notOnce(
                expected,
                new Ledger(new WebHdfsFiles(system.system().webHdfs()))
                        .counting(DATASET).stream()
                                .map(entry ->
                                        Integer.valueOf(entry.file().name().replaceAll("\\D", "")))
                                .map(version -> String.valueOf(deliveries.get(version)))
                                .toList());
    }

    private List<String> notOnce(Set<String> expected, List<String> seen) {
        return expected.stream()
                .filter(delivery -> Collections.frequency(seen, delivery) != 1 && present.contains(delivery))
                .map(delivery -> "delivery " + delivery + " has " + Collections.frequency(seen, delivery) + " files")
                .toList();
    }

    /** Gives a command until it is done; by its id the job knows one that it has carried out already. */
    private void command(String verb, String name, Map<String, String> more) throws IOException, InterruptedException {
        Map<String, String> arguments = new TreeMap<>(more);
        arguments.putAll(Map.of("dataset", DATASET, "fileId", FileRef.idOf(DATASET, name)));
        String id = "chaos-" + verb + "-" + ++versions;
        EventData.Command command = new EventData.Command(verb, arguments, "chaos");
        Retry retry = new Retry(patience, GLANCE);
        EventData.CommandResult answer = retry.await(
                verb + " " + name, () -> system.ask(id, DATASET, command, Duration.ofSeconds(20), () -> {}));
        if (answer.outcome() != EventData.Outcome.DONE) {
            throw new IOException(verb + " " + name + ": " + answer.message());
        }
    }

    /** Waits until PostgreSQL has the rows that count; returns what is different if it never has. */
    private String await() throws IOException, InterruptedException {
        List<String> expected = new ArrayList<>();
        current.forEach((name, version) -> values(version).forEach(row -> expected.add(name + "," + row)));
        Collections.sort(expected);
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            List<String> found = new ArrayList<>(ask("SELECT name || ',' || id || ',' || value FROM landfall.changes"
                    + " JOIN landfall.files USING (_file)"));
            Collections.sort(found);
            boolean isAgain = true;
            for (Map.Entry<String, Integer> before : generations.entrySet()) {
                isAgain &= generation(before.getKey()) > before.getValue();
            }
            if (isAgain && found.equals(expected)) {
                return "";
            }
            if (System.nanoTime() > deadline) {
                List<String> missing = new ArrayList<>(expected);
                found.forEach(missing::remove);
                List<String> surplus = new ArrayList<>(found);
                expected.forEach(surplus::remove);
                return "after " + patience.toSeconds() + " s these rows are missing: " + missing + ", these too many: "
                        + surplus + (isAgain ? "" : ", and files were not processed again") + "; logs: "
                        + system.system().settings().var("logs");
            }
            TimeUnit.MILLISECONDS.sleep(GLANCE.toMillis());
        }
    }
}
