package io.landfall.publish.postgres;

import io.landfall.publish.postgres.TableColumns.StoredColumn;
import io.landfall.totals.jdbc.Queries;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The key of a dataset in the columns of its table, as pieces of SQL in which that table is called {@code row}.
 *
 * @param fields one for each column of the contract's key
 */
record TableKey(List<Field> fields) {
    /** Bytes of text that always fit an entry of a B-tree, which has 2,704 with its header and other columns. */
    static final int MAX_KEY_BYTES = 2_000;

    private static final int MAX_INDEX_COLUMNS = 32;
    private static final String NUMBER = "bigint|integer|double.*|numeric.*";

    /**
     * A column of the contract's key.
     *
     * @param columns one for each type that it has had
     */
    record Field(List<StoredColumn> columns) {
        /** Values of different types are compared as numbers or times if all are such, and otherwise as texts. */
        String value(String prefix) {
            String cast = columns.size() == 1 || isAll(NUMBER) || isAll("date|timestamp.*") ? "" : "::text";
            String values = columns.stream()
                    .map(column -> prefix + Queries.quoted(column.name()) + cast)
                    .collect(Collectors.joining(", "));
            return columns.size() == 1 ? values : "coalesce(" + values + ")";
        }

        boolean hasText() {
            return columns.stream().anyMatch(column -> column.type().equals("text"));
        }

        /** A cast of a time depends on settings, which an index does not allow. */
        boolean isIndexable() {
            return columns.size() == 1 || isAll("text|" + NUMBER);
        }

        private boolean isAll(String types) {
            return columns.stream().allMatch(column -> column.type().matches(types));
        }
    }

    /**
     * An index of the key.
     *
     * @param definition what follows a table in {@code CREATE INDEX}
     * @param canBeUnique whether it is a B-tree of the whole key
     */
    record Index(String definition, boolean canBeUnique) {}

    /** The key in a table; empty if the table lacks one of its columns. */
    static Optional<TableKey> of(List<String> names, TableColumns table) {
        List<Field> fields = names.stream().map(table::holding).map(Field::new).toList();
        return fields.stream().anyMatch(field -> field.columns().isEmpty())
                ? Optional.empty()
                : Optional.of(new TableKey(fields));
    }

    /** The values, with commas between them. */
    String values() {
        return fields.stream().map(field -> field.value("row.")).collect(Collectors.joining(", "));
    }

    /** The index for the rows of a table: a B-tree if their keys fit one, and otherwise a hash of the longest field. */
    Optional<Index> index(Queries queries, String table) throws SQLException {
        List<Field> indexed = fields.stream().filter(Field::isIndexable).toList();
        long total = 0;
        int maxBytes = 0;
        String longest = "";
        for (Field field : indexed.stream().filter(Field::hasText).toList()) {
            int bytes = queries.numbers("SELECT max(octet_length(" + field.value("") + ")) FROM " + table)
                    .get(0);
            total += bytes;
            if (bytes > maxBytes) {
                maxBytes = bytes;
                longest = field.value("");
            }
        }
        if (total > MAX_KEY_BYTES) {
            return Optional.of(new Index("USING hash (" + longest + ")", false));
        }
        List<String> values = indexed.stream()
                .limit(MAX_INDEX_COLUMNS)
                .map(field -> field.value(""))
                .toList();
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new Index("(" + String.join(", ", values) + ")", values.size() == fields.size()));
    }
}
