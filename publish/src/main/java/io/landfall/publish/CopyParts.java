package io.landfall.publish;

import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.BinaryCopy.CopiedColumn;
import io.landfall.publish.Target.Dataset;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Copies rows of parts into tables: DuckDB reads Parquet, and PostgreSQL takes the rows with {@code COPY}. */
final class CopyParts {
    private static final CopiedColumn FILE = new CopiedColumn("_file", PostgresType.INTEGER, "chosen.number");
    private static final CopiedColumn ROW = new CopiedColumn("_row", PostgresType.BIGINT, "_row");
    private static final List<CopiedColumn> REJECTED = List.of(
            ROW,
            new CopiedColumn("line", PostgresType.BIGINT, "line"),
            new CopiedColumn("column_name", PostgresType.TEXT, "\"column\""),
            new CopiedColumn("rule", PostgresType.TEXT, "rule"),
            new CopiedColumn("value", PostgresType.TEXT, "value"),
            new CopiedColumn("reason", PostgresType.TEXT, "reason"),
            new CopiedColumn("record", PostgresType.TEXT, "raw"));

    /** A character that PostgreSQL keeps in no text. */
    private static final String NUL = "22021";

    private final LocalParts parts;
    private final Connection postgres;

    /**
     * Copies the rows of some files, and leaves out all others.
     *
     * @param numbers of these files, by key
     */
    CopyParts(LocalParts parts, Connection postgres, Map<String, Integer> numbers) throws IOException, SQLException {
        this.parts = parts;
        this.postgres = postgres;
        try (Statement statement = parts.duckdb().createStatement()) {
            statement.execute("CREATE OR REPLACE TABLE chosen (file_id VARCHAR, generation INTEGER, number INTEGER)");
        }
        try (PreparedStatement insert = parts.duckdb().prepareStatement("INSERT INTO chosen VALUES (?, ?, ?)")) {
            for (Map.Entry<String, Integer> file : numbers.entrySet()) {
                String[] key = file.getKey().split("-g", 2);
                insert.setString(1, key[0]);
                insert.setInt(2, Integer.parseInt(key[1]));
                insert.setInt(3, file.getValue());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    /** Copies parts of any kind. */
    void all(Dataset of, Collection<Part> all) throws IOException, InterruptedException, SQLException {
        for (Part part : all) {
            copy(of, part);
            parts.forget();
        }
    }

    private void copy(Dataset of, Part part) throws IOException, InterruptedException, SQLException {
        String source = parts.rows(List.of(part));
        Map<String, String> columns = parts.columns(source);
        String rows = source
                + " AS part JOIN chosen ON part._file_id = chosen.file_id AND part._generation = chosen.generation";
        String table = RowTables.name(of.name());
        List<CopiedColumn> cells = new ArrayList<>(List.of(FILE));
        switch (part.kind()) {
            case CURATED -> {
                cells.add(ROW);
                cells.addAll(prepare(of, table, columns));
                if (of.rules().sameKey().isPresent()) {
                    table = entrance(of, of.rules().sameKey().get(), columns);
                }
                if (of.rules().every() > 1) {
                    rows += " AND (_row - 1) % " + of.rules().every() + " = 0";
                }
            }
            case TABLE -> {
                table += "_" + furtherTable(part);
                cells.addAll(prepare(of, table, columns));
            }
            default -> {
                table = "rejects";
                cells.add(new CopiedColumn("dataset", PostgresType.TEXT, "'" + of.name() + "'"));
                cells.addAll(REJECTED);
            }
        }
        try {
            BinaryCopy.rows(parts.duckdb(), rows, cells, postgres, table);
        } catch (SQLException e) {
            throw NUL.equals(e.getSQLState())
                    ? new UnpublishableException("has a text with the character NUL, which PostgreSQL does not keep")
                    : e;
        }
    }

    /** Prepares a table for the columns of a part. They may have any name, also one that the query has beside them. */
    private List<CopiedColumn> prepare(Dataset of, String table, Map<String, String> columns) throws SQLException {
        Map<String, String> places = new RowTables(postgres).prepare(of.name(), table, columns);
        List<CopiedColumn> cells = new ArrayList<>();
        columns.forEach((name, type) -> cells.add(new CopiedColumn(
                places.getOrDefault(name, name), PostgresType.of(type), "part." + RowTables.quoted(name))));
        return cells;
    }

    /** Where rows enter first if there is one row for each key. */
    private String entrance(Dataset of, SameKey rule, Map<String, String> columns) throws SQLException {
        KeyedRows rows = new KeyedRows(postgres, of.name());
        if (!rows.hasWaiting()) {
            rows.follow(Optional.of(rule));
        }
        if (!rows.hasWaiting()) {
            return RowTables.name(of.name()); // no file has the key yet
        }
        String table = KeyedRows.waiting(of.name());
        new RowTables(postgres).prepare(of.name(), table, columns);
        return table;
    }

    /** The name of a further table stands in the name of its part. */
    private static String furtherTable(Part part) {
        String name = part.path().substring(part.path().lastIndexOf('/') + 1);
        int start = name.indexOf('.') + 1;
        return name.substring(start, name.indexOf('.', start));
    }
}
