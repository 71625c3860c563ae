package io.landfall.publish;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.store.ContractSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Sends, corrects, withdraws and reprocesses files of a dataset at random, and writes the parts and ledger entries of that
 * into a folder. It is also the model of the current rows, for which it uses none of the product's code.
 */
public final class RandomHistory {
    public static final String DATASET = "shop-orders";

    /** The rows are of this month, the one before, the one after, or have no date. */
    public static final LocalDate MAY = LocalDate.of(2026, 5, 1);

    private static final int KEYS = 14;
    private static final int ROWS = 4;
    private static final Instant START = Instant.parse("2026-07-01T00:00:00Z");

    private final Path root;
    private final Random random;
    private final Map<String, SentFile> files = new TreeMap<>();
    private final Map<String, Integer> generations = new HashMap<>();
    private final List<Action> deck = new ArrayList<>();
    private final StringBuilder log = new StringBuilder();
    private String sameKey = "";
    private int contracts;
    private int clock;

    public RandomHistory(Path root, long seed) {
        this.root = root;
        this.random = new Random(seed);
        log.append("seed ").append(seed);
    }

    /** A row; its key is {@code shop} and {@code id}. */
    public record Order(String file, String shop, int id, Optional<LocalDate> day, long amount) {
        public String month() {
            return day.map(date -> date.toString().substring(0, 7)).orElse("undated");
        }

        public String key() {
            return shop + "/" + id;
        }
    }

    private record SentFile(String name, Instant modified, List<Order> rows) {}

    private enum Action {
        SEND,
        SEND_TOGETHER,
        SEND_AGAIN,
        OVERWRITE,
        FAIL,
        CORRECT,
        WITHDRAW,
        REPROCESS
    }

    /**
     * Puts a contract in force, and returns it.
     *
     * @param rule its {@code sameKey}; none if empty
     */
    public byte[] apply(String rule) throws IOException {
        sameKey = rule;
        log.append("\nsameKey: ").append(rule);
        byte[] contract =
                """
                apiVersion: v3.1.0
                kind: DataContract
                id: shop-orders
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: shop, logicalType: string, required: true, primaryKey: true}
                      - {name: id, logicalType: integer, required: true, primaryKey: true}
                      - {name: day, logicalType: date}
                      - {name: amount, logicalType: integer}
                customProperties:
                  - {property: landfall.publish, value: {files: [xlsx], month: day, cassandra: {table: orders}%s}}
                  - {property: landfall.report, value: {form: totals, columns: {time: day}}}
                """.formatted(rule.isEmpty() ? "" : ", sameKey: " + rule).getBytes(StandardCharsets.UTF_8);
        contracts++;
        String name = "contract-" + contracts;
        Files.write(place(Layout.contract(DATASET, name)), contract);
        Files.write(
                place(Layout.contractSet(contracts)),
                Json.bytes(new ContractSet(
                        contracts, START, "a test", List.of(), Map.of(DATASET, name), Optional.empty())));
        return contract;
    }

    /** The rows of all files that were not withdrawn, from the oldest file to the newest. */
    public List<Order> stored() {
        return files.values().stream() // in the order of their names
                .sorted(Comparator.comparing(SentFile::modified))
                .flatMap(file -> file.rows().stream())
                .toList();
    }

    /** The rows that every reader must show. */
    public List<Order> current() {
        if (sameKey.isEmpty()) {
            return stored();
        }
        Map<String, Order> byKey = new TreeMap<>();
        for (Order row : stored()) {
            byKey.merge(row.key(), row, (older, newer) -> sameKey.equals("last") ? newer : older);
        }
        return List.copyOf(byKey.values());
    }

    /** Takes some steps. The actions are shuffled like cards, so that a short history has all of them. */
    public void advance(int steps) throws IOException, SQLException {
        for (int step = 0; step < steps; step++) {
            if (deck.isEmpty()) {
                deck.addAll(List.of(Action.values()));
                Collections.shuffle(deck, random);
            }
            if (files.size() < 2) {
                seal(List.of(newFile(), newFile()));
            }
            take(deck.remove(0), List.copyOf(files.values()).get(random.nextInt(files.size())));
        }
    }

    private void take(Action action, SentFile file) throws IOException, SQLException {
        String name = file.name();
        log.append('\n').append(action);
        switch (action) {
            case SEND -> seal(List.of(newFile()));
            case SEND_TOGETHER -> seal(List.of(newFile(), newFile()));
            case SEND_AGAIN -> {
                String copy = newName();
                List<Order> rows = file.rows().stream()
                        .map(row -> order(copy, row.shop(), row.id()))
                        .toList();
                seal(List.of(new SentFile(copy, modified(), rows)));
            }
            case OVERWRITE -> seal(List.of(new SentFile(name, modified(), withMore(name, List.of(), ROWS))));
            case FAIL ->
                enter(List.of(nextEntry(name).failed(new LedgerEntry.Failure("landing", "empty", "it is empty"))));
            case CORRECT -> seal(List.of(new SentFile(name, file.modified(), withMore(name, file.rows(), 1))));
            case WITHDRAW -> {
                files.remove(name);
                enter(List.of(nextEntry(name).withdrawn()));
            }
            case REPROCESS -> seal(List.of(file));
        }
    }

    private SentFile newFile() {
        String name = newName();
        return new SentFile(name, modified(), withMore(name, List.of(), ROWS));
    }

    /** By their bytes, these letters have another order than in a dictionary. */
    private String newName() {
        return "aBя".charAt(random.nextInt(3)) + "'" + clock++ + ".csv";
    }

    /** Few different times, so that files arrive out of order and names often decide. */
    private Instant modified() {
        return START.minusSeconds(random.nextInt(4));
    }

    private List<Order> withMore(String file, List<Order> rows, int more) {
        Map<String, Order> byKey = new TreeMap<>();
        rows.forEach(row -> byKey.put(row.key(), row));
        while (byKey.size() < Math.min(KEYS, rows.size() + more)) {
            Order row = order(file, random.nextBoolean() ? "north" : "North", random.nextInt(KEYS / 2));
            byKey.putIfAbsent(row.key(), row);
        }
        return List.copyOf(byKey.values());
    }

    private Order order(String file, String shop, int id) {
        Optional<LocalDate> day =
                random.nextInt(6) == 0 ? Optional.empty() : Optional.of(MAY.plusDays(random.nextInt(-15, 46)));
        return new Order(file, shop, id, day, random.nextInt(1_000_000));
    }

    private FileRef nextGeneration(String name) {
        log.append(' ').append(name);
        return new FileRef(DATASET, FileRef.idOf(DATASET, name), generations.merge(name, 1, Integer::sum), name);
    }

    private LedgerEntry.Builder nextEntry(String name) {
        FileRef file = nextGeneration(name);
        return LedgerEntry.of(UnitRef.of(file), file);
    }

    /** Seals files as one unit with one part. */
    private void seal(List<SentFile> sent) throws IOException, SQLException {
        List<FileRef> refs =
                sent.stream().map(file -> nextGeneration(file.name())).toList();
        UnitRef unit = refs.size() == 1
                ? UnitRef.of(refs.get(0))
                : new UnitRef(DATASET, "u" + refs.get(0).fileId());
        String path = Layout.curated(unit, MAY, 0);
        List<String> values = new ArrayList<>();
        List<LedgerEntry.Builder> entries = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            SentFile file = sent.get(i);
            files.put(file.name(), file);
            int count = 0;
            for (Order row : file.rows()) {
                count++;
                values.add("('%s', %d::BIGINT, %s::DATE, %d::BIGINT, '%s', %d, %d::BIGINT)"
                        .formatted(
                                row.shop(),
                                row.id(),
                                row.day().map(day -> "'" + day + "'").orElse("NULL"),
                                row.amount(),
                                refs.get(i).fileId(),
                                refs.get(i).generation(),
                                count));
            }
            List<Part> parts = List.of(new Part(Part.Kind.CURATED, path, count, 1));
            entries.add(LedgerEntry.of(unit, refs.get(i))
                    .version(1, file.modified())
                    .ranges(List.of(new RangeResult(0, 0, 1, new RowCounts(count, count, 0, 0), Map.of(), parts))));
        }
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            statement.execute("COPY (SELECT * FROM (VALUES " + String.join(", ", values)
                    + ") AS rows (shop, id, day, amount, _file_id, _generation, _row)) TO '" + place(path) + "'");
        }
        enter(entries);
    }

    private void enter(List<LedgerEntry.Builder> unit) throws IOException {
        Instant now = START.plusSeconds(clock++);
        List<LedgerEntry> entries = unit.stream()
                .map(entry -> entry.time(LedgerEntry.SEALED, now).build())
                .toList();
        Files.write(place(entries.get(0).path()), Ledger.lines(entries));
    }

    private Path place(String path) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return file;
    }

    /** The seed and the steps so far. */
    @Override
    public String toString() {
        return log.toString();
    }
}
