package io.landfall.publish.folder;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.Kind;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.StoredReason;
import io.landfall.publish.table.RowsText;
import io.landfall.publish.targets.ChosenRows;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.table.Heading;
import io.landfall.totals.table.ResultRows;
import io.landfall.totals.table.RowWriter;
import io.landfall.totals.table.RowsCsv;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes rows as people want them, in the language and with the numbers of its readers. */
final class RowsFile {
    private static final String RUSSIAN = "ru";

    /** So many cells fit the memory at once: in a row group of Parquet, or as a whole file. */
    private static final int MAX_CELLS_IN_MEMORY = 2_000_000;

    /** DuckDB's default. */
    private static final int MAX_GROUP_ROWS = 122_880;

    private final String language;
    private final LocalParts parts;
    private final String good;
    private final Map<String, String> columns;
    private final String rejected;
    private final String order;
    private final boolean isOfMany;
    private final boolean isJoined;

    /**
     * Where the rows of a file are.
     *
     * @param key of the file
     * @param instants whether its {@link MonthColumn} has instants
     */
    record Source(String key, String name, List<Part> good, List<Part> rejected, boolean instants) {
        static Source of(FileParts entry) {
            return new Source(
                    entry.file().key(),
                    entry.file().name(),
                    entry.parts(Part.Kind.CURATED),
                    entry.parts(Part.Kind.QUARANTINE),
                    false);
        }

        Source with(String otherName, boolean hasInstants) {
            return new Source(key, otherName, good, rejected, hasInstants);
        }
    }

    /** Copies some good rows of a file from HDFS, and its rejected rows. */
    RowsFile(String language, LocalParts parts, Source file, RowSet counting)
            throws IOException, InterruptedException, SQLException {
        this.language = language;
        this.parts = parts;
        String all = rows(List.of(file), Source::good);
        this.columns = parts.columns(all);
        this.isJoined = !counting.equals(RowSet.ALL);
        this.good = isJoined ? new ChosenRows(parts, "counting", Map.of(file.key(), counting)).of(all) : all;
        this.rejected = rejected(List.of(file), Optional.empty());
        this.order = "_row";
        this.isOfMany = false;
    }

    /** Copies the rows of a month from HDFS, without the ended rows of each file; and all rejected rows of these files. */
    RowsFile(String language, LocalParts parts, Target.Dataset dataset, Map<Source, RowSet> ended, String month)
            throws IOException, InterruptedException, SQLException {
        this.language = language;
        this.parts = parts;
        List<Source> files = List.copyOf(ended.keySet());
        String all = rows(files, Source::good);
        this.columns = parts.columns(all);
        MonthColumn column = MonthColumn.of(dataset);
        String inMonth = " WHERE " + column.term(columns, files) + " = '" + month.replace("'", "''") + "'";
        boolean hasEnded = !ended.values().stream().allMatch(RowSet::isEmpty);
        this.good = (hasEnded ? choose("counting", ended, RowSet.ALL::minus).of(all) : all) + inMonth;
        Optional<SameKey> rule = dataset.rules()
                .sameKey()
                .filter(key -> hasEnded
                        && key.kept() == Kept.REJECT
                        && columns.keySet().containsAll(key.columns()));
        this.rejected = rejected(
                files,
                rule.isPresent()
                        ? rejectedForKey(
                                rule.get(), choose("ended", ended, rows -> rows).of(all) + inMonth)
                        : Optional.empty());
        this.order = columns.containsKey(column.name()) ? Queries.quoted(column.name()) + ", _row" : "_row";
        this.isOfMany = true;
        this.isJoined = true;
    }

    private ChosenRows choose(String name, Map<Source, RowSet> files, UnaryOperator<RowSet> rows)
            throws IOException, SQLException {
        return new ChosenRows(
                parts,
                name,
                files.entrySet().stream()
                        .collect(Collectors.toMap(file -> file.getKey().key(), file -> rows.apply(file.getValue()))));
    }

    /** Ended rows as a table of rejected rows, if there are any. */
    private Optional<String> rejectedForKey(SameKey rule, String ended) throws IOException, SQLException {
        if (new Queries(parts.duckdb())
                .numbers("SELECT 1 FROM " + ended + " LIMIT 1")
                .isEmpty()) {
            return Optional.empty();
        }
        String key = rule.columns().stream().map(Queries::quoted).collect(Collectors.joining(", "));
        return Optional.of("(SELECT _file_id, _generation, _row, NULL::BIGINT AS line, '"
                + String.join(", ", rule.columns()) + "' AS \"column\", concat_ws(', ', " + key + ") AS value, '"
                + KeyRule.REASON + "' AS reason, '" + Json.text(KeyRule.CODED_REASON)
                + "' AS coded, NULL::VARCHAR AS raw FROM " + ended + ")");
    }

    /** The table of rejected rows; an empty text if there are none. */
    private String rejected(List<Source> files, Optional<String> forTheirKey)
            throws IOException, InterruptedException, SQLException {
        List<String> tables = new ArrayList<>();
        if (files.stream().anyMatch(file -> !file.rejected().isEmpty())) {
            tables.add(rows(files, Source::rejected));
        }
        forTheirKey.ifPresent(rows -> tables.add(named(files, rows)));
        return tables.isEmpty() ? "" : "(" + String.join(" UNION ALL BY NAME ", tables) + ")";
    }

    private String rows(List<Source> files, Function<Source, List<Part>> kind)
            throws IOException, InterruptedException, SQLException {
        List<Part> its =
                files.stream().flatMap(file -> kind.apply(file).stream()).toList();
        if (its.isEmpty()) {
            return "(SELECT NULL AS \"–\", 0 AS _row WHERE false)";
        }
        return named(files, parts.rows(its));
    }

    /** The rows of a table that belong to the files, each with the name of its file. */
    private static String named(List<Source> files, String rows) {
        if (files.size() == 1) { // unlike a join, a filter keeps the order of the rows
            return "(SELECT *, '" + files.get(0).name().replace("'", "''") + "' AS _name FROM " + rows
                    + " WHERE _file_id || '-g' || _generation = '"
                    + files.get(0).key() + "')";
        }
        String names = files.stream()
                .map(file -> "('" + file.key() + "', '" + file.name().replace("'", "''") + "')")
                .collect(Collectors.joining(", "));
        return "(SELECT part.*, _of.name AS _name FROM " + rows
                + " AS part JOIN (VALUES " + names
                + ") AS _of (key, name) ON part._file_id || '-g' || part._generation = _of.key)";
    }

    /** Whether there are neither good nor rejected rows. */
    boolean isEmpty() throws IOException, SQLException {
        return rejected.isEmpty() && count() == 0;
    }

    /** How many good rows there are. */
    long count() throws IOException, SQLException {
        return new Queries(parts.duckdb()).number("SELECT count(*) FROM " + good);
    }

    /** Writes a file on this machine, as the rules of its dataset ask. */
    Path write(Kind kind, Target.Dataset dataset) throws IOException, SQLException {
        Path file = parts.file("rows" + kind.suffix());
        // DuckDB reserves up to half a megabyte for each column, of which few rows use little.
        parts.allowExtraMemory(count() * columns.size() <= MAX_CELLS_IN_MEMORY ? columns.size() / 2 : 0);
        switch (kind) {
            case XLSX -> workbook(file, dataset);
            case CSV -> csv(file, dataset.rules().exactCsv());
            case PARQUET -> parquet(file);
        }
        return file;
    }

    private void workbook(Path file, Target.Dataset dataset) throws IOException, SQLException {
        boolean isRussian = language.equals(RUSSIAN);
        Map<String, String> titles = dataset.rules().titles() ? dataset.titles() : Map.of();
        UnaryOperator<String> title = name -> titles.getOrDefault(name, name);
        UnaryOperator<String> titlesOfKey =
                names -> Stream.of(names.split(", ", -1)).map(title).collect(Collectors.joining(", "));
        try (RowsWorkbook workbook = new RowsWorkbook(
                        Files.newOutputStream(file), language, dataset.rules().titles());
                Statement select = parts.duckdb().createStatement()) {
            ResultSet rows = select.executeQuery(selectGood(LocalParts.forJava(columns.keySet(), columns)));
            List<String> names = columns.keySet().stream().map(title).toList();
            ResultRows.copy(
                    rows,
                    workbook.table(isRussian ? "Строки" : "Rows", ResultRows.headings(names, rows, dataset::zoneOf)));
            if (!rejected.isEmpty()) {
                addRejected(workbook, select, titlesOfKey);
            }
        }
    }

    private void addRejected(RowsWorkbook workbook, Statement select, UnaryOperator<String> titles)
            throws IOException, SQLException {
        boolean isRussian = language.equals(RUSSIAN);
        List<String> names = isRussian
                ? List.of("Файл", "Строка файла", "Столбец", "Значение", "Причина", "Запись")
                : List.of("File", "Line", "Column", "Value", "Reason", "Record");
        int first = isOfMany ? 0 : 1;
        RowWriter sheet = workbook.table(
                isRussian ? "Отклонённые" : "Rejected",
                names.stream()
                        .skip(first)
                        .map(name -> new Heading(name, Heading.Kind.TEXT))
                        .toList());
        String coded = parts.columns(rejected).containsKey("coded") ? "concat(coded)" : "''"; // parts of 1.0 lack it
        String cells = "_name, line, \"column\", value, concat(reason), raw, " + coded;
        ResultRows.copy(select.executeQuery(select(cells, rejected, "_name, _row")), row -> {
            row[2] = row[2] instanceof String column ? titles.apply(column) : null;
            row[4] = StoredReason.read((String) row[4], (String) row[6]).in(language);
            sheet.add(Arrays.copyOfRange(row, first, names.size()));
        });
    }

    private void csv(Path file, boolean isExact) throws IOException, SQLException {
        RowsCsv.Dialect dialect = language.equals(RUSSIAN) ? RowsCsv.Dialect.RUSSIAN_FILE : RowsCsv.Dialect.FILE;
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write('\uFEFF'); // spreadsheets know the charset by it
            RowsText.csvFile(parts.duckdb(), selectGood(names()), columns, dialect, isExact, out);
        }
    }

    private void parquet(Path file) throws IOException, SQLException {
        try (Statement statement = parts.duckdb().createStatement()) {
            statement.execute("COPY (" + selectGood(names()) + ") TO '" + file
                    + "' (FORMAT parquet, COMPRESSION zstd, ROW_GROUP_SIZE "
                    + Math.min(MAX_GROUP_ROWS, MAX_CELLS_IN_MEMORY / columns.size()) + ")");
        }
    }

    private String names() {
        return columns.keySet().stream().map(Queries::quoted).collect(Collectors.joining(", "));
    }

    /** Sorts only if needed, because sorting many wide rows exceeds the memory. */
    private String selectGood(String cells) throws IOException, SQLException {
        boolean isSorted = !isJoined
                && new Queries(parts.duckdb())
                        .numbers("SELECT 1 FROM " + good + " QUALIFY _row < lag(_row) OVER () LIMIT 1")
                        .isEmpty();
        return isSorted ? "SELECT " + cells + " FROM " + good : select(cells, good, order);
    }

    private static String select(String cells, String from, String order) {
        return "SELECT " + cells + " FROM " + from + " ORDER BY " + order;
    }
}
