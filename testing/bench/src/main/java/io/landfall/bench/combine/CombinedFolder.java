package io.landfall.bench.combine;

import io.landfall.bench.data.BenchCase;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.Generator;
import io.landfall.bench.result.Agreement;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * CSV files to combine.
 *
 * @param types by header, a type of DuckDB that holds the column's values exactly
 * @param known the case, if the files are those of one
 */
record CombinedFolder(Path files, Map<String, String> types, Optional<CaseData> known) {

    static final String DRIFT = "drift";

    private static final int DRIFTING_FILES = 300;
    private static final long BYTES = 1_000_000_000;
    private static final Map<String, String> SALES = Map.of(
            "Order", "VARCHAR",
            "Sold", "DATE",
            "Client", "VARCHAR",
            "Goods", "VARCHAR",
            "Pieces", "BIGINT",
            "Price", "DECIMAL(18,2)",
            "Amount", "DECIMAL(18,2)");

    /** The files of a case, of so many GB. They are generated below a folder, and kept for the next time. */
    static CombinedFolder of(String name, double scale, Path root) throws IOException {
        if (!name.equals(DRIFT)) {
            CaseData data = new Generator(root).data(BenchCase.named(name).orElseThrow(), scale, 1);
            return new CombinedFolder(data.data(), SALES, Optional.of(data));
        }
        long bytes = Math.round(scale * BYTES / DRIFTING_FILES);
        Path kept = root.resolve("combine-" + DRIFTING_FILES + "x" + bytes);
        Path complete = kept.resolve("complete");
        if (!Files.exists(complete)) {
            DriftingFiles.write(kept.resolve("sales"), DRIFTING_FILES, bytes);
            Files.createFile(complete);
        }
        return new CombinedFolder(kept.resolve("sales"), DriftingFiles.TYPES, Optional.empty());
    }

    /** Checks a result against the true rows and sums. */
    void check(String contestant, Path result) throws IOException, SQLException {
        if (known.isPresent()) {
            Agreement.checkSums(contestant, known.get(), List.of(result.toString()));
        }
    }

    /** Depends on every value and on the name of each row's file, but not on the order of rows and columns. */
    String digest(Path result) throws SQLException {
        String columns = new TreeMap<>(types)
                .entrySet().stream()
                        .map(column -> Queries.quoted(column.getKey()) + "::" + column.getValue())
                        .collect(Collectors.joining(", "));
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            return new Queries(connection)
                    .texts("SELECT count(*) || ' ' || sum(hash(parse_filename(_file), " + columns
                            + ")) FROM read_parquet(" + DuckDbUnion.literal(result.toString()) + ")")
                    .get(0);
        }
    }
}
