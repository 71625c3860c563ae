package io.landfall.bench.result;

import io.landfall.bench.contestant.RuleSql;
import io.landfall.bench.data.CaseData;
import io.landfall.contract.dataset.Column;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads results with DuckDB: the number of rows, and a digest of the contract's columns that depends on every value but
 * not on the order of the rows.
 */
public final class ParquetDigest {
    private ParquetDigest() {}

    /**
     * Number and digest of good rows.
     *
     * @param rows how many
     * @param digest sum of the rows' hashes
     */
    public record Rows(long rows, String digest) {}

    /** Counts and digests the contract's columns in some files or globs. */
    public static Rows ofRows(List<String> files, CaseData data) throws IOException, SQLException {
        if (files.isEmpty()) {
            return new Rows(0, "0");
        }
        String columns =
                data.contract().columns().stream().map(ParquetDigest::canonical).collect(Collectors.joining(", "));
        String sql = "SELECT count(*), coalesce(sum(hash(" + columns + ")), 0)::VARCHAR FROM " + source(files, data);
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            Queries queries = new Queries(connection);
            queries.update("SET memory_limit='2GB'");
            return queries.rows(sql, row -> new Rows(row.getLong(1), row.getString(2)))
                    .get(0);
        }
    }

    /** A hundred times the sum of each column whose true sum is known. */
    static Map<String, Long> ofSums(List<String> files, CaseData data) throws IOException, SQLException {
        Map<String, Long> sums = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            for (String column : data.contents().hundredths().keySet()) {
                String sql = "SELECT round(100 * sum(%s))::BIGINT FROM %s"
                        .formatted(Queries.quoted(column), source(files, data));
                sums.put(column, new Queries(connection).number(sql));
            }
        }
        return sums;
    }

    /** Counts bad rows by {@code <column>:<rule>}. */
    public static Map<String, Long> ofRejects(List<String> files) throws SQLException {
        if (files.isEmpty()) {
            return Map.of();
        }
        String sql = "SELECT \"column\" || ':' || \"rule\", count(*) FROM " + source(files) + " GROUP BY 1";
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            return Collections.unmodifiableMap(
                    new TreeMap<>(new Queries(connection).byFirstColumn(sql, row -> row.getLong(2))));
        }
    }

    /** A draft chooses the names of its columns, so they are named by their position. */
    private static String source(List<String> files, CaseData data) throws IOException {
        if (!data.benchCase().isDrafted()) {
            return source(files);
        }
        return data.contract().columns().stream()
                .map(column -> Queries.quoted(column.name()))
                .collect(Collectors.joining(", ", source(files) + " AS stored(", ")"));
    }

    private static String source(List<String> files) {
        String names =
                files.stream().map(file -> "'" + file.replace("'", "''") + "'").collect(Collectors.joining(", "));
        return "read_parquet([" + names + "], hive_partitioning=false)";
    }

    /** One type for each declared one, so that equal values have equal hashes. */
    private static String canonical(Column column) {
        return "\"" + column.name() + "\"::" + RuleSql.type(column.type());
    }
}
