package io.landfall.cli.combine;

import io.landfall.cli.table.QueryFile;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.jdbc.Queries;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.Part;
import io.landfall.engine.check.UnstoredRows.Held;
import io.landfall.engine.history.rows.Figure;
import io.landfall.engine.history.rows.MonthTotals;
import io.landfall.engine.storage.CountingFile;
import io.landfall.engine.storage.JoinParts;
import io.landfall.engine.storage.JoinedColumn;
import io.landfall.job.direct.DirectJob;
import io.landfall.publish.table.AnswerFile;
import io.landfall.publish.table.RowsWorkbook.Line;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;

/**
 * Writes the rows that count in a dataset, and its rejected rows beside them. The engine joins the parts to one Parquet file; only
 * other formats and rejected rows need DuckDB, which takes long to start.
 */
final class WriteTable {
    static final List<String> KINDS = List.of("xlsx", "csv", "parquet");

    private static final int BUFFER_BYTES = 1 << 20;

    private final DirectJob job;
    private final Scratch scratch;
    private final DatasetContract contract;
    private final List<CountingFile> counting;
    private final JoinParts parts;
    private final Table table;

    /** Adds up the rows, and writes nothing yet. */
    WriteTable(
            DirectJob job,
            Scratch scratch,
            DatasetContract contract,
            History history,
            Path file,
            Set<String> otherFiles)
            throws IOException {
        this.job = job;
        this.scratch = scratch;
        this.contract = contract;
        this.counting = job.counting(history);
        this.parts = new JoinParts(job.store(), contract, counting);
        MonthTotals totals = new MonthTotals(job.store(), contract);
        for (CountingFile each : counting) {
            totals.add(each.version(), each.entry(), each.ended(), each.summary());
        }
        List<Figure> figures = Figure.of(TotalRules.of(contract), totals.totals());
        this.table = new Table(
                contract,
                file,
                counting.size(),
                counting.stream()
                        .map(each -> each.version().sender())
                        .filter(sender -> !sender.isEmpty())
                        .distinct()
                        .sorted()
                        .toList(),
                parts.columns(),
                totals.rows(),
                figures,
                counting.stream()
                        .mapToLong(each -> each.entry().rows().quarantined())
                        .sum(),
                held(figures),
                beside(file, "rejected"),
                otherFiles);
    }

    /** Nothing is added across units, the lines of a form, or the dates of snapshots. */
    private Map<String, Held> held(List<Figure> figures) {
        TotalRules rules = TotalRules.of(contract);
        Map<String, Held> held = new LinkedHashMap<>();
        for (Measure measure : rules.measures()) {
            if (measure.summary() == Measure.Summary.SUM
                    && !rules.isSnapshots()
                    && rules.form().isEmpty()
                    && Table.hasOneUnit(figures, measure)) {
                ColumnType type = contract.columns()
                        .get(contract.indexOf(measure.column()))
                        .type();
                BigDecimal zero = BigDecimal.valueOf(0, type instanceof ColumnType.Decimal exact ? exact.scale() : 0);
                held.put(
                        measure.column(),
                        counting.stream()
                                .map(file -> job.unstored(file).rejected().getOrDefault(measure.column(), Held.NOTHING))
                                .reduce(new Held(0, zero), Held::plus));
            }
        }
        return held;
    }

    Table table() {
        return table;
    }

    /** The file beside one that has a further word before its ending. */
    static Path beside(Path file, String word) {
        String name = String.valueOf(file.getFileName());
        int ending = name.lastIndexOf('.');
        return file.resolveSibling(name.substring(0, ending) + "." + word + name.substring(ending));
    }

    void write(Result result) throws IOException, SQLException {
        Path file = table.file();
        if (AnswerFile.kind(file).equals("parquet")) {
            scratch.replace(file, part -> join(parts, table, part));
        } else {
            Path joined = scratch.folder().resolve(contract.dataset() + ".parquet");
            join(parts, table, joined);
            Map<String, ZoneId> zones = parts.columns().stream()
                    .collect(Collectors.toMap(
                            JoinedColumn::header,
                            column -> TotalRules.of(contract).zoneOf(column.name())));
            convert(
                    file,
                    "Rows",
                    zones,
                    AnswerFile.kind(file).equals("xlsx") ? lastSheet(result) : List.of(),
                    duckdb -> inOrder(duckdb, joined, counting, parts.isInOrder()));
        }
        if (table.rejected() > 0) {
            convert(table.rejectedFile(), "Rejected", Map.of(), List.of(), duckdb -> rejected(duckdb, counting));
        } else if (EarlierResults.is(table.rejectedFile())) {
            Files.delete(table.rejectedFile());
        }
    }

    private List<Line> lastSheet(Result result) throws IOException {
        TotalsSheet sheet = new TotalsSheet(table, result);
        MonthTotals totals = new MonthTotals(job.store(), contract);
        for (CountingFile file : counting) {
            totals.clear();
            totals.add(file.version(), file.entry(), file.ended(), file.summary());
            sheet.add(file, totals);
        }
        return sheet.finish();
    }

    private static void join(JoinParts parts, Table table, Path file) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            long rows = parts.write(out);
            if (rows != table.rows()) {
                throw new IllegalStateException(rows + " rows were written, but " + table.rows() + " count");
            }
        }
    }

    private static String inOrder(Connection duckdb, Path joined, List<CountingFile> files, boolean isInOrder)
            throws SQLException {
        String rows = "read_parquet(" + QueryFile.literal(joined) + ", hive_partitioning = false)";
        if (isInOrder) {
            return "FROM " + rows;
        }
        listFiles(duckdb, files);
        return "SELECT rows.* EXCLUDE (_place) FROM (SELECT *, row_number() OVER () AS _place FROM " + rows
                + ") AS rows JOIN files ON rows._file = files.name ORDER BY files.place, rows._place";
    }

    private String rejected(Connection duckdb, List<CountingFile> files) throws SQLException {
        listFiles(duckdb, files);
        Queries queries = new Queries(duckdb);
        queries.update("CREATE TABLE titles (name VARCHAR, title VARCHAR)");
        queries.updateEach(
                "INSERT INTO titles VALUES (?, ?)",
                contract.columns().stream()
                        .<List<?>>map(column -> List.of(column.name(), column.title()))
                        .toList());
        String parts = files.stream()
                .flatMap(file -> file.entry().parts(Part.Kind.QUARANTINE).stream())
                .map(part -> QueryFile.literal(job.file(part)))
                .distinct()
                .collect(Collectors.joining(", "));
        return """
                SELECT files.name AS _file, line AS _line, coalesce(title, "column") AS "Column", value AS "Value", reason AS "Reason", raw AS "Record"
                FROM read_parquet([%s], hive_partitioning = false) JOIN files ON key = _file_id || '-g' || _generation LEFT JOIN titles ON titles.name = "column"
                ORDER BY place, _row""".formatted(parts);
    }

    private static void listFiles(Connection duckdb, List<CountingFile> files) throws SQLException {
        new Queries(duckdb).update("CREATE TABLE files (place INTEGER, key VARCHAR, name VARCHAR)");
        try (DuckDBAppender rows = duckdb.unwrap(DuckDBConnection.class).createAppender("files")) {
            for (int place = 0; place < files.size(); place++) {
                CountingFile file = files.get(place);
                rows.beginRow()
                        .append(place)
                        .append(file.entry().file().key())
                        .append(file.version().name())
                        .endRow();
            }
        }
    }

    /** Prepares a query. */
    private interface Rows {
        String query(Connection duckdb) throws SQLException;
    }

    private void convert(Path file, String sheet, Map<String, ZoneId> zones, List<Line> totals, Rows rows)
            throws IOException, SQLException {
        try (Connection duckdb = QueryFile.duckdb(scratch.folder().resolve("spill"))) {
            String query = rows.query(duckdb);
            scratch.replace(
                    file, part -> QueryFile.write(duckdb, query, part, AnswerFile.kind(file), sheet, zones, totals));
        }
    }
}
