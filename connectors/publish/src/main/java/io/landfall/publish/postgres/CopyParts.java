package io.landfall.publish.postgres;

import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.TableWidth;
import io.landfall.publish.postgres.BinaryCopy.CopiedColumn;
import io.landfall.publish.postgres.RowTables.Place;
import io.landfall.publish.targets.ChosenRows;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target.Dataset;
import io.landfall.publish.targets.UnpublishableException;
import io.landfall.totals.jdbc.Queries;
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
import java.util.stream.Collectors;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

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

    /** The function of PostgreSQL that finds a row too large. The error's text depends on the server's language. */
    private static final String FINDS_PAGE = "RelationGetBufferForTuple";

    private final LocalParts parts;
    private final Connection postgres;
    private final Optional<ChosenRows> good;
    private final boolean haveEnded;

    /**
     * Copies the rows of some files, and leaves out all others.
     *
     * @param numbers of these files, by key
     * @param good which of their good rows, by key
     * @param haveEnded whether these go into the second table of {@code sameKey}
     */
    CopyParts(
            LocalParts parts,
            Connection postgres,
            Map<String, Integer> numbers,
            Map<String, RowSet> good,
            boolean haveEnded)
            throws IOException, SQLException {
        this.parts = parts;
        this.postgres = postgres;
        this.haveEnded = haveEnded;
        this.good = good.values().stream().allMatch(RowSet.ALL::equals)
                ? Optional.empty()
                : Optional.of(new ChosenRows(parts, "copied", good));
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
        if (good.isPresent() && part.kind() == Part.Kind.CURATED) {
            source = good.get().of(source);
        }
        if (of.rules().widen() && part.kind() == Part.Kind.CURATED) {
            source = new WidenNumbers(postgres, of.name()).fit(source, parts.columns(source));
        }
        Map<String, String> columns = parts.columns(source);
        String rows = source
                + " AS part JOIN chosen ON part._file_id = chosen.file_id AND part._generation = chosen.generation";
        if (columns.size() > TableWidth.MAX_COLUMNS) {
            throw new UnpublishableException(
                    Message.of("publish.too-many-columns")
                            .with("columns", columns.size())
                            .with("max", TableWidth.MAX_COLUMNS),
                    part);
        }
        switch (part.kind()) {
            case CURATED -> {
                int every = of.rules().every();
                copyGood(of, every > 1 ? rows + " AND (_row - 1) % " + every + " = 0" : rows, columns);
            }
            case TABLE -> {
                String fullName = RowTables.fullName(of.name()) + "_" + furtherTable(part);
                Place place = new RowTables(postgres).prepare(of.name(), fullName, columns);
                copyRows(rows, cells(place, columns, FILE), place.table());
            }
            default -> {
                List<CopiedColumn> cells = new ArrayList<>(REJECTED);
                cells.add(FILE);
                cells.add(new CopiedColumn("dataset", PostgresType.TEXT, "'" + of.name() + "'"));
                copyRows(rows, cells, "rejects");
            }
        }
    }

    private void copyGood(Dataset of, String rows, Map<String, String> columns) throws IOException, SQLException {
        if (of.rules().sameKey().isPresent()) {
            copyKeyed(of.name(), of.rules().sameKey().get(), rows, columns);
        } else {
            Place place = new RowTables(postgres).prepare(of.name(), RowTables.fullName(of.name()), columns);
            copyRows(rows, cells(place, columns, FILE, ROW), place.table());
        }
    }

    /** An index that no longer suits the key is dropped, and chosen again when the rows are there. */
    private void copyKeyed(String dataset, SameKey rule, String rows, Map<String, String> columns)
            throws IOException, SQLException {
        SameKeyTable keyed = new SameKeyTable(postgres, dataset);
        Optional<String> keyBefore = keyed.key(rule).map(TableKey::values);
        Place place = new RowTables(postgres).prepare(dataset, RowTables.fullName(dataset), columns);
        if (!keyed.key(rule).map(TableKey::values).equals(keyBefore)
                || (keyed.limitsKeyLength() && keyBytes(rule, rows, columns) > TableKey.MAX_KEY_BYTES)) {
            keyed.dropIndex();
        }
        if (haveEnded) {
            keyed.complete();
        }
        copyRows(rows, cells(place, columns, FILE, ROW), haveEnded ? keyed.name() : place.table());
    }

    /** The longest texts of the key's columns together. */
    private int keyBytes(SameKey rule, String rows, Map<String, String> columns) throws IOException, SQLException {
        String sum = rule.columns().stream()
                .filter(name -> "VARCHAR".equals(columns.get(name)))
                .map(name -> "coalesce(max(strlen(replace(part." + Queries.quoted(name) + ", chr(0), chr(65533)))), 0)")
                .collect(Collectors.joining(" + "));
        return sum.isEmpty()
                ? 0
                : new Queries(parts.duckdb())
                        .numbers("SELECT " + sum + " FROM " + rows)
                        .get(0);
    }

    /** The columns of a part may have any name, also one that the query has beside them. */
    private static List<CopiedColumn> cells(Place place, Map<String, String> columns, CopiedColumn... own) {
        List<CopiedColumn> cells = new ArrayList<>();
        columns.forEach((name, type) -> cells.add(new CopiedColumn(
                place.columns().get(cells.size()).name(), PostgresType.of(type), "part." + Queries.quoted(name))));
        cells.addAll(List.of(own));
        return cells;
    }

    private void copyRows(String rows, List<CopiedColumn> cells, String table) throws IOException, SQLException {
        try {
            BinaryCopy.rows(parts.duckdb(), rows, cells, postgres, table);
        } catch (PSQLException e) {
            ServerErrorMessage error = e.getServerErrorMessage();
            throw error != null && FINDS_PAGE.equals(error.getRoutine())
                    ? new UnpublishableException(Message.of("publish.row-too-large"), e)
                    : e;
        }
    }

    /** The name of a further table stands in the name of its part. */
    private static String furtherTable(Part part) {
        String name = part.path().substring(part.path().lastIndexOf('/') + 1);
        int start = name.indexOf('.') + 1;
        return name.substring(start, name.indexOf('.', start));
    }
}
