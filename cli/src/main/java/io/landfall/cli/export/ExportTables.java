package io.landfall.cli.export;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.publish.targets.ChosenRows;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Writes the tables of one dataset. Its history says which rows of the parts count. */
final class ExportTables {
    private static final String WITH_FILES = " JOIN counting ON _key = _file_id || '-g' || _generation";
    private static final List<String> ORIGIN = List.of("_sender", "_file", "_version", "_as_of", "_row");

    private final KeptData data;
    private final Connection duckdb;
    private final Queries queries;
    private final Path scratch;
    private final Path folder;
    private final String format;
    private int copies;

    ExportTables(KeptData data, Connection duckdb, Path scratch, Path folder, String format) {
        this.data = data;
        this.duckdb = duckdb;
        this.queries = new Queries(duckdb);
        this.scratch = scratch;
        this.folder = folder;
        this.format = format;
    }

    /** Writes lines whose columns are declared as in SQL. */
    void list(String name, String columns, List<List<?>> lines) throws IOException, SQLException {
        create(name, columns, lines);
        write(name, "FROM " + name, Map.of());
    }

    private void create(String name, String columns, List<List<?>> lines) throws SQLException {
        queries.update("CREATE TABLE " + name + " (" + columns + ")");
        if (!lines.isEmpty()) {
            queries.updateEach("INSERT INTO " + name + " VALUES (" + columns.replaceAll("[^,]+", "?") + ")", lines);
        }
    }

    /** Writes the rows that count, and the rejected rows and further tables of their files. Returns how many count. */
    long rows(DatasetContract contract, DatasetState state, Map<String, ? extends FileParts> entries)
            throws IOException, InterruptedException, SQLException {
        TotalRules rules = TotalRules.of(contract);
        List<List<?>> lines = new ArrayList<>();
        Map<String, Set<String>> parts = new TreeMap<>();
        for (Version version : state.counting()) {
            lines.add(List.of(
                    version.stored().file().key(),
                    contract.senders().nameOf(version.sender()),
                    version.name(),
                    version.id(),
                    rules.day(version).toString()));
            for (Part.Kind kind : List.of(Part.Kind.CURATED, Part.Kind.QUARANTINE, Part.Kind.TABLE)) {
                Objects.requireNonNull(entries.get(version.id()))
                        .parts(kind)
                        .forEach(part -> parts.computeIfAbsent(table(part), any -> new LinkedHashSet<>())
                                .add(part.path()));
            }
        }
        create("counting", "_key VARCHAR, _sender VARCHAR, _file VARCHAR, _version VARCHAR, _as_of DATE", lines);
        long count = 0;
        for (Map.Entry<String, Set<String>> table : parts.entrySet()) {
            String stored = read(table.getValue());
            switch (table.getKey()) {
                case "rows" -> {
                    String current = current(contract, state, stored);
                    count = count(current);
                    writeRows("rows", current, contract::titleOf, rules);
                }
                case "rejected" ->
                    writeRows(
                            "rejected",
                            "(SELECT line, \"column\", value, reason, raw AS record, _file_id, _generation, _row FROM "
                                    + stored + ")",
                            name -> name,
                            rules);
                default -> writeRows(table.getKey(), stored, name -> name, rules);
            }
        }
        return count;
    }

    private static String table(Part part) {
        return part.kind() == Part.Kind.TABLE
                ? part.path().replaceFirst(".*\\.([^./]+)\\.parquet", "tables/$1")
                : part.kind() == Part.Kind.CURATED ? "rows" : "rejected";
    }

    private String read(Set<String> paths) throws IOException, InterruptedException {
        List<String> files = new ArrayList<>();
        for (String path : paths) {
            files.add(QueryFile.literal(data.local(path, scratch.resolve(copies++ + ".parquet"))));
        }
        return "read_parquet([" + String.join(", ", files) + "], union_by_name = true, hive_partitioning = false)";
    }

    private String current(DatasetContract contract, DatasetState state, String stored) throws SQLException {
        Map<String, RowSet> chosen = new LinkedHashMap<>();
        state.counting().stream()
                .sorted(Comparator.comparing(version -> new FileOrder(version.modified(), version.name())))
                .forEach(version ->
                        chosen.put(version.stored().file().key(), RowSet.ALL.minus(state.ended(version.id()))));
        String rows = new ChosenRows(duckdb, "chosen", chosen).of(stored);
        long expected = state.counting().stream().mapToLong(state::rows).sum();
        long found = count(rows);
        if (found != expected) {
            throw Refusal.broken(contract.dataset() + ": " + expected + " rows count, but its parts have " + found
                    + ", so nothing is exported; export another backup, or other datasets");
        }
        // The data of 1.0 and 1.1 have no history that names the rows which a key replaces.
        Set<String> columns = QueryFile.types(duckdb, stored).keySet();
        return contract.arrival()
                .publish()
                .sameKey()
                .filter(key -> state.number() == 0 && columns.containsAll(key.columns()))
                .map(key -> "(FROM (" + new KeyRule(key).mark(stored, List.copyOf(chosen.keySet()))
                        + ") WHERE _is_current)")
                .orElse(rows);
    }

    private long count(String rows) throws SQLException {
        return queries.rows("SELECT count(*) FROM " + rows, row -> row.getLong(1))
                .get(0);
    }

    /** Writes rows with people's headers, each of them once, and the origin of each row. */
    private void writeRows(String table, String rows, UnaryOperator<String> titles, TotalRules rules)
            throws IOException, SQLException {
        Map<String, ZoneId> zones = new HashMap<>();
        Set<String> names = QueryFile.types(duckdb, rows).keySet();
        Set<String> taken = new HashSet<>(ORIGIN);
        List<String> cells = new ArrayList<>();
        for (String name : names.stream().filter(each -> !each.startsWith("_")).toList()) {
            String title =
                    titles.apply(name).replaceAll("[\\h\\v\\p{Cc}]+", " ").strip();
            String header = title.isEmpty() ? name : title;
            for (int number = 2; !taken.add(header.toLowerCase(Locale.ROOT)); number++) {
                header = title + " " + number;
            }
            zones.put(header, rules.zoneOf(name));
            cells.add("stored." + Queries.quoted(name) + " AS " + Queries.quoted(header));
        }
        boolean isNumbered = names.contains("_row");
        cells.addAll(isNumbered ? ORIGIN : ORIGIN.subList(0, ORIGIN.size() - 1));
        write(
                table,
                "SELECT " + String.join(", ", cells) + " FROM " + rows + " AS stored" + WITH_FILES
                        + " ORDER BY _as_of, _file, _version" + (isNumbered ? ", _row" : ""),
                zones);
    }

    private void write(String name, String query, Map<String, ZoneId> zones) throws IOException, SQLException {
        Path file = folder.resolve(name + "." + format);
        Files.createDirectories(file.getParent());
        QueryFile.write(duckdb, query, file, format, zones);
    }
}
