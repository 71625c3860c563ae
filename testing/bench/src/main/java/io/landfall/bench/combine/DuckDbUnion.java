package io.landfall.bench.combine;

import io.landfall.bench.measure.Stopwatch;
import io.landfall.contract.internal.disk.FolderTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * DuckDB writes all CSV files of a folder to one Parquet file, with each row's file. It gets the dialect and the types, and
 * one reader for each header: with {@code union_by_name} it would guess them anew for every file.
 */
final class DuckDbUnion {

    private DuckDbUnion() {}

    /** Returns its seconds. It runs in this process, so they do not include starting Java and unpacking DuckDB's library. */
    static double write(Path folder, Map<String, String> types, Path result) throws SQLException, IOException {
        return Stopwatch.seconds(() -> {
            try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                    Statement statement = connection.createStatement()) {
                statement.execute("SET preserve_insertion_order = false");
                statement.execute("COPY (%s) TO %s (FORMAT parquet, COMPRESSION snappy)"
                        .formatted(union(folder, types), literal(result.toString())));
            }
        });
    }

    private static String union(Path folder, Map<String, String> types) throws IOException {
        Map<String, List<String>> byHeader = new TreeMap<>();
        for (Path file : FolderTree.children(folder)) {
            try (BufferedReader lines = Files.newBufferedReader(file)) {
                byHeader.computeIfAbsent(lines.readLine(), header -> new ArrayList<>())
                        .add(literal(file.toString()));
            }
        }
        return byHeader.entrySet().stream()
                .map(group -> reader(group.getValue(), group.getKey(), types))
                .collect(Collectors.joining(" UNION ALL BY NAME "));
    }

    private static String reader(List<String> files, String header, Map<String, String> types) {
        String columns = Stream.of(header.split(",", -1))
                .map(name -> literal(name) + ": '" + types.get(name) + "'")
                .collect(Collectors.joining(", "));
        return "FROM read_csv(%s, auto_detect = false, header = true, delim = ',', quote = '\"', escape = '\"', columns = {%s}, filename = '_file')"
                .formatted(files, columns);
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
